select
  (select count(*) from outbox.events where status in ('failed', 'held')) as dead_letters,
  (select now() - min(ready_at) from outbox.events where status = 'pending') as longest_wait;
