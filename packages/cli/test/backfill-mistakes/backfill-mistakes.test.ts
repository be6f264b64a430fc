import { mistakesProperty } from './mistakes-property.ts'

// Few seeds draw every kind of mistake within so few stories, so a change of the shapes or the mistakes needs a new seed.
mistakesProperty({ stories: 8, seed: 7297, mistakes: 'once' })
