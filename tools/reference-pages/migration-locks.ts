export const migrationLocks = `## What a migration locks

\`npx @inorder/cli migrate status\` lists the migrations that a schema lacks. A migration blocks an outbox's writers for at most 200 ms at a time. These migrations can make a running system wait in other ways:

| Migration | Schema | While it runs |
| --- | --- | --- |
| \`0008-less-wal\` | outbox, inbox | It waits up to 5 seconds for a vacuum, while all work continues. In an outbox, it then blocks writes for at most 200 ms. It reads no events. |
| \`inbox-0003\` | inbox | Handlers wait until four indexes are built. To avoid that in a large inbox, first run the \`create index concurrently\` statements that \`npx @inorder/cli doctor --consumer billing\` prints. |
| \`inbox-0004\`, \`inbox-0006\`, \`inbox-0007-origin\` | inbox | Each waits up to 10 seconds for the running handlers, and then takes only a moment, because it reads no events. |

Citus has [a step of its own](../topics/citus.md#what-the-step-does), which you must not leave out.`
