import { fateProperty } from '../../write/fate/fate-property.ts'

fateProperty({ programs: 300, seed: 2 })
