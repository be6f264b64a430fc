export const optionalMigrations = `## Optional migrations

Inorder works without these migrations, but you should run them. \`inorder migrate status\` lists the migrations that a schema lacks, and
[Upgrade Inorder](../topics/upgrade.md#upgrade-inorder) says when one is left out.

| Migration | Schema | What it gives you | While it runs |
| --- | --- | --- | --- |
| \`0008-less-wal\` | outbox, inbox | New events [cost less WAL](../topics/scale.md#the-write-ahead-log). Ids from SQL grow with time, and a compressed payload is stored outside its row. | It waits up to 5 seconds for a vacuum, while all work continues. In an outbox, it then blocks writes for at most 200 ms. It reads no events. |
| \`inbox-0003\` | inbox | Indexes that keep \`inorder status\` and the metrics fast when an inbox has very many held or failed events. | Handlers wait until the indexes are built. To avoid that in a large inbox, first run the \`create index concurrently\` statements that \`inorder doctor --consumer billing\` prints. |
| \`inbox-0004\` | inbox | A record of what the inbox has read. Without it, you cannot [recover from a restore or a loss](../manual/8-when-something-is-wrong.md#an-event-is-missing) in order. | It waits for the running handlers, and then takes only a moment, because it reads no events. |
| \`inbox-0005\` | inbox | The function \`claim_event\`, which saves the server from planning a statement for each handled event. Without it, PostgreSQL logs a few harmless errors about that function after each start of a consumer. | Handlers continue. |

Citus has [a step of its own](../topics/citus.md#what-the-step-does), which you must not leave out.`
