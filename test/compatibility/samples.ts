// What the latest release and today's sources are both asked. After a release, add its new commands and pages.

/** An event of each state, a blocked key, and a live relay. The inbox has a handled, a skipped, a held and an unreadable row. */
export const fillSql = `insert into outbox.events (topic, type, key, payload, status, attempts, last_error, failed_at, published_at, available_at) values
  ('orders', 'placed', 'done', '{}', 'published', 0, null, null, now() - interval '30 days', null),
  ('orders', 'placed', 'stopped', '{}', 'held', 10, 'refused', now(), null, null),
  ('orders', 'placed', 'stopped', '{}', 'pending', 0, null, null, null, null),
  ('orders', 'placed', 'retried', '{}', 'pending', 3, 'busy', null, null, now() + interval '1 day'),
  ('bills', 'sent', 'first', '{}', 'failed', 10, 'too large', now(), null, null),
  ('bills', 'sent', 'second', '{}', 'failed', 10, 'too large', now(), null, null),
  ('orders', 'placed', 'later', '{}', 'scheduled', 0, null, null, null, now() + interval '1 day'),
  ('orders', 'placed', 'recent', '{}', 'published', 0, null, null, now(), null);
insert into outbox.failures select id, now(), 0, 10, 'relay-1', 'rejected', last_error from outbox.events where attempts > 0;
insert into outbox.relays (id, relay_group, host, pid, version, expires_at) values ('relay-1', 'default', 'host', 1, '1.0.0', now() + interval '1 hour');
insert into outbox.group_topics values ('default', null);
insert into inbox_billing.events (event_id, topic, type, key, payload, status, published_at, failed_at)
  select event_id, topic, type, key, payload, status, now(), case when key = 'done' then now() end from outbox.events where status = 'published' order by id;
insert into inbox_billing.events (topic, key, payload, status, attempts, last_error, failed_at) values
  ('orders', 'stopped', '{}', 'held', 10, 'refused', now()),
  ('inorder.unreadable', null, '{}', 'held', 0, 'not an event', now())`

/** Enough keys that some belong to a second relay. */
export const unsentSql = `insert into outbox.events (topic, key, payload) select 'news', 'key-' || n, '{}' from generate_series(1, 40) n`

/** They run in this order, with --json. */
export const commandLines: Readonly<Record<'onEmpty' | 'onFilled', readonly string[]>> = {
  onEmpty: [
    'status --url postgres://127.0.0.1:1/closed',
    'status --unknown',
    'status --schema missing',
    'health --schema missing',
    'migrate status --schema missing',
    'migrate sql',
    'migrate up --dry-run',
    'migrate up',
    'migrate sql --missing',
    'migrate up --yes',
    'migrate up --yes --kind inbox --schema inbox_billing',
    'ordering set none --dry-run',
    'ordering set key --yes',
    'backoff',
    'init --broker kafka --dry-run',
  ],
  onFilled: [
    'pause --topic bills --reason repair --yes',
    ...['status', 'blocked', 'relays', 'events', 'event 2', 'failed groups', 'failed list', 'failed show 5'],
    ...['why 1', 'why 2', 'why 3', 'why 4', 'why 7', 'why 99', 'why stopped'],
    ...['ordering show', 'migrate status', 'health', 'health --strict', 'top --once', 'doctor --all'],
    ...['health --alive', 'why recent --consumer billing', 'why 2 --consumer billing', 'verify --consumer billing'],
    ...['status', 'blocked', 'failed list', 'why 1', 'migrate status', 'replay --skipped --dry-run'].map(
      (line) => `${line} --schema inbox_billing`,
    ),
    ...['--dry-run', '--only-in-order --dry-run', '--give-up late unknown --dry-run', '--yes'].map(
      (flag) => `repair --consumer billing ${flag}`,
    ),
    'resume --topic bills --yes',
    'resume --topic orders --yes',
    ...['failed requeue 5 --dry-run', 'failed discard 5 --dry-run', 'failed recover none --dry-run'],
    'requeue 5 --dry-run',
    'requeue 5 --yes',
    'requeue 99 --yes',
    'discard 6 --yes',
    'erase 2 --yes',
    'reschedule 7 --at now --yes',
    'replay 8 --yes',
    'purge --dry-run',
    'purge --yes',
    'audit',
    'tail --since 2020-01-01T00:00:00Z --key recent',
    'dashboard --port 0',
  ],
}

export const pages: readonly string[] = [
  ...['', 'now', 'blocked', 'failures', 'activity', 'events', 'event?id=2', 'key?topic=orders&key=stopped'],
  ...['search?q=stopped', 'action?verb=pause&topic=orders', 'style.css', 'script.js', 'icon.svg'],
  ...['now', 'failures', 'event?id=1'].map((page) => `~inbox_billing/${page}`),
]
