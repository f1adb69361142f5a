-- By these a bot knows what bots wrote: HMAC-SHA256 with a key that is not in this database (see Signatures). Empty where
-- a bot without a key wrote.

alter table seal add column heard bigint not null default 0; -- the last delivery that was begun before this event
alter table seal add column mac text not null default '';
alter table delivery add column mac text not null default '';
alter table letter add column mac text not null default '';
alter table memo add column mac text not null default '';

create table signing (
    id  bigint not null primary key check (id = 1), -- there once everything in the database is signed
    mac text   not null
);
