CREATE TABLE orders (id serial PRIMARY KEY, code text UNIQUE, state text, carrier text);
CREATE TABLE receipts (code text PRIMARY KEY);
CREATE TABLE history (order_id integer REFERENCES orders, step text);
CREATE TABLE totals (name text, total integer);
INSERT INTO totals VALUES ('orders', 0);
