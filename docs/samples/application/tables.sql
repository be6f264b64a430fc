-- In the database of the orders service:
create table orders (id serial primary key, total integer not null, paid boolean not null default false);

-- In the database of the billing service:
create table invoices (order_id integer primary key, total integer not null, paid boolean not null default false);
