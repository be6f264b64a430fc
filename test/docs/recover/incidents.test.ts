import { incidents } from './incidents.ts'
import { testIncident } from './recover-by-advice.ts'

// Together, these two incidents have every usual step. The release run plays the whole table.
for (const name of ['the backup is older than a topic', 'it has run on after a loss'] as const)
  testIncident(name, incidents[name], 'redis')
