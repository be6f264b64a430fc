with paid as (update orders set status = 'paid' where id = 7 and status = 'placed' returning id)
select outbox.enqueue('orders', id::text, jsonb_build_object('id', id, 'paidAt', now()), 'order.paid') from paid;
