CREATE TABLE orders (id bigint PRIMARY KEY, sent boolean NOT NULL DEFAULT false);
