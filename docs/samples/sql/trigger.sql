create function order_changed() returns trigger language plpgsql as $$
begin
  -- Without this condition, a new address for a paid order would announce a second payment.
  if new.status is distinct from old.status then
    perform outbox.enqueue('orders', new.id::text, to_jsonb(new), 'order.' || new.status::text);
  end if;
  return new;
end $$;
create trigger order_changed after insert or update on orders for each row execute function order_changed();
