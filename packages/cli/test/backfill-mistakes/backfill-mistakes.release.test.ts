import { mistakesProperty } from './mistakes-property.ts'

mistakesProperty({ stories: 40, seed: 2, mistakes: 'always' })
