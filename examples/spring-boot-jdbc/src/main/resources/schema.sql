create table if not exists notes (id bigserial primary key, author text not null, text text not null);
