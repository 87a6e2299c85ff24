CREATE TABLE fees (id text PRIMARY KEY, cents int);
CREATE TABLE taxes (id text PRIMARY KEY, cents int);
CREATE TABLE migrations (name text);
CREATE TABLE events (kind text, about text);
CREATE TABLE accounts (id text PRIMARY KEY, cents int, visits int DEFAULT 0);
INSERT INTO accounts VALUES ('user0', 100), ('user1', 200);
CREATE TABLE sheets (id int PRIMARY KEY, duration int, budget int);
INSERT INTO sheets VALUES (1, 0, 75000000);
CREATE TABLE history (id serial PRIMARY KEY, took int, backend int DEFAULT pg_backend_pid());
CREATE SEQUENCE numbers;
CREATE TABLE invoices (
  number text PRIMARY KEY DEFAULT 'INV-' || lpad(nextval('numbers')::text, 6, '0'),
  order_id text
);
