import { type Incident, incidents } from './incidents.ts'
import { testIncident } from './recover-by-advice.ts'

// These brokers keep their messages after a read. The table is played by two files, so that they run side by side.
for (const broker of ['redis', 'kafka'] as const)
  for (const [name, incident] of Object.entries<Incident>(incidents))
    if (incident.on.includes(broker)) testIncident(name, incident, broker)
