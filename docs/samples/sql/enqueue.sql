with paid as (update orders set status = 'paid' where id = 'order-7' and status = 'placed' returning id)
select outbox.enqueue('orders', id::text, '{"total": 10}', 'order.paid') from paid;
