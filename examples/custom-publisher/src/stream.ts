import { connect, DiscardPolicy, nanos } from 'nats'

const weekMs = 7 * 24 * 3600 * 1000

/** Creates the stream unless it exists. */
export async function createStream(servers: string, name: string): Promise<void> {
  const nats = await connect({ servers })
  const { streams } = await nats.jetstreamManager()
  await streams.add({
    name,
    // One subject for each key.
    subjects: [`${name}.*`],
    // The stream drops duplicates within this time.
    duplicate_window: nanos(120_000),
    // A full stream refuses events, which is an outage. The other policy would drop unread ones.
    discard: DiscardPolicy.New,
    // Longer than a consumer can be down.
    max_age: nanos(weekMs),
  })
  await nats.close()
}
