CREATE TABLE orders (id serial PRIMARY KEY, key text UNIQUE NOT NULL, cents int NOT NULL, charge text);
CREATE TABLE outbox (order_id int PRIMARY KEY REFERENCES orders, due timestamptz NOT NULL DEFAULT now());
