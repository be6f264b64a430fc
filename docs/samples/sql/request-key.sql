alter table orders add request_key uuid unique, add request_contents jsonb;
