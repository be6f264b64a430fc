import { type Incident, incidents } from './incidents.ts'
import { testIncident } from './recover-by-advice.ts'

// These brokers delete a message when it is read. The table is played by two files, so that they run side by side.
for (const broker of ['rabbitmq-classic', 'sns'] as const)
  for (const [name, incident] of Object.entries<Incident>(incidents))
    if (incident.on.includes(broker)) testIncident(name, incident, broker)
