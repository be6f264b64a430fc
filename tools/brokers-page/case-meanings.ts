/** What goes wrong with a publisher that fails a case of the conformance suite, by the name of the case. */
export const caseMeanings: Readonly<Record<string, string>> = {
  'a publisher has valid capabilities': 'the relay computes run sizes and duplicates from wrong values',
  'the destination of an event is pure and does not depend on its attempts':
    'a retry goes to another destination, past its breaker',
  'a result names a failure exactly when it acknowledges less than the batch':
    'the relay cannot tell a short run from a bug',
  'a receipt names the destination of its event': 'a proof of order reads the wrong destination',
  'check reports unsafe settings with their fixes, and is not ok if one is an error':
    'a start-up check passes with a wrongly configured queue',
  'the largest batch arrives complete and in order': 'batches are split and sent in parallel',
  'batches published in sequence arrive in order': 'a call resolves before its events have their place',
  'keys published in parallel arrive complete, each in order': 'concurrent calls share state',
  'a refused event blocks no other key': 'one bad event is taken for an outage',
  'a refused event at the start of a batch stops it there': 'the head of a key is skipped',
  'a refused event in the middle of a batch stops it there': 'later events overtake it',
  'a refused event at the end of a batch stops it there': 'the batch is acknowledged as a whole',
  'a refused event stops its batch at every destination': 'total ordering is grouped by topic and loses its order',
  'a failure names the destination of the refused event': 'the wrong breaker opens',
  'an event above maxEventBytes fails permanently, and stops its batch there':
    'an event that is too large blocks its key forever',
  'a batch over several topics arrives complete, each topic in order':
    'total ordering sends everything to the topic of the first event',
  'an unavailable destination does not affect others, and recovers':
    'one missing queue stops the whole broker, or is never retried',
  'with total order, runs of different keys arrive in one order': 'a declared capability does not hold',
  'a broker with deduplication drops duplicates': 'the relay relies on a deduplication window that does not exist',
  'every byte of a payload arrives unchanged': 'payloads go through a text encoding',
  'text that a parser would change arrives byte for byte':
    'JSON is parsed and written again: 9007199254740993 becomes another number',
  'a payload of 1 MB arrives complete': 'payloads are cut at a buffer size',
  'a tombstone, an empty payload and the text null stay distinct': 'a deletion arrives as an empty value',
  'headers arrive unchanged': 'names change their case, empty values vanish',
  'the identity of an event arrives unchanged': 'consumers cannot drop duplicates or tell keys apart',
  'an unusual event arrives complete or fails permanently, as validate says':
    'the client throws at an odd header and the key is blocked forever',
  'events with equal content are all delivered': 'duplicates are dropped by content: on, off, on loses one',
  'a requeued event is delivered again': "an operator's requeue is dropped silently",
  'a retry after a lost acknowledgement keeps order and identity':
    'a retry has another id, and consumers cannot drop the duplicate',
  'a publish call with an aborted signal sends nothing': 'events are sent after the relay has given the key away',
  'a publish call settles soon after its signal aborts, and acknowledges only what the broker did':
    'a silent broker hangs the relay, or loses events',
  'publishing recovers automatically when the broker answers again': 'the process must be restarted after every outage',
  'a publish call that timed out does not arrive after its successors':
    'the client sends an old event when the broker is back',
  'connecting a connected publisher changes nothing': 'a second connection opens and is never closed',
  'aborting the signal of connect after it resolved has no effect': 'the connection closes when an old timeout fires',
  'connect settles when its signal aborts, and can be retried': 'a broker that is down at the start is never connected',
  'check answers without a connection, and is not ok': 'a check before the start throws, or passes',
  'connect rejects when the broker cannot be reached': 'the relay starts without a connection',
  'publish reports failures and never rejects, in any state': 'an exception makes the outcome of the whole run unknown',
  'nothing arrives once close has resolved': 'events arrive when another relay already has the key',
  'close resolves although the broker does not answer': 'a relay cannot replace a stuck publisher',
  'close can be called twice, even without a connection': 'shutdown fails half way',
  'a closed publisher can be connected again': 'only a new process can replace a stuck connection',
  'many answers each batch once, and each key arrives in order': 'an answer is counted for another key',
  'many answers the other batches when one is refused': 'one bad event costs other keys an attempt',
  'many answers a batch while another hangs, and all soon after its signal aborts':
    'one slow key delays all that began with it',
  'the signal of an answered call of many does not affect later calls':
    'the timeout of one key ends the calls of others',
}
