create table handled (event_id uuid primary key, handled_at timestamptz not null default now());

insert into handled (event_id) values ($1) on conflict do nothing;
