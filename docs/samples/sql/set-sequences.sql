select format('select setval(%L, %s, %L);', 'outbox.events_id_seq', last_value, is_called) as statement from outbox.events_id_seq
union all
select format('select setval(%L, %s, %L);', 'outbox.audit_id_seq', last_value, is_called) from outbox.audit_id_seq;
