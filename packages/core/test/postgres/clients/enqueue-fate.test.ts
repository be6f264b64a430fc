import { fateProperty } from '../../write/fate/fate-property.ts'

fateProperty({ programs: 15, seed: 1 })
