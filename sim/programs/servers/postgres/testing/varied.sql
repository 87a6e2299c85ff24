-- A database with most kinds of objects. Tests load this file, and what pg_dump makes of it.
\set ON_ERROR_STOP on
CREATE ROLE shop SUPERUSER LOGIN;
CREATE ROLE reader LOGIN;
SELECT 'CREATE SCHEMA ' || name FROM unnest(ARRAY['billing', 'audit']) name \gexec
SET ROLE shop;
CREATE EXTENSION citext;
CREATE EXTENSION pg_trgm;
CREATE TYPE mood AS ENUM ('sad', 'ok; fine');
CREATE DOMAIN cents AS bigint CHECK (VALUE >= 0);
CREATE TABLE users (
  id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  email citext UNIQUE,
  note text DEFAULT E'it\'s; \\',
  mood mood,
  data jsonb,
  picture bytea,
  size int GENERATED ALWAYS AS (length(note)) STORED
);
COMMENT ON TABLE users IS 'one; two -- three';
CREATE INDEX CONCURRENTLY ON users USING gin (note gin_trgm_ops);
CREATE TABLE billing."Orders; all" (id serial, user_id int REFERENCES users, total cents, day date)
  PARTITION BY RANGE (day);
CREATE TABLE billing.old PARTITION OF billing."Orders; all" DEFAULT;
CREATE TABLE audit.log (what text);
/* one /* two; */ three; */
CREATE FUNCTION audit.note() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN
  INSERT INTO audit.log VALUES ($$new; $$ || NEW.id);
  RETURN NEW;
END $body$;
CREATE TRIGGER note AFTER INSERT ON users FOR EACH ROW EXECUTE FUNCTION audit.note();
CREATE FUNCTION sign_of(n int) RETURNS text LANGUAGE sql
BEGIN ATOMIC
  SELECT 1;
  SELECT CASE WHEN n < 0 THEN '-' ELSE '+' END;
END;
CREATE RULE keep AS ON DELETE TO audit.log DO INSTEAD (SELECT 1; SELECT 2);
COPY users (email, note, mood, data, picture) FROM stdin;
Ann@x.org	it's a\ttab; and\n\\. é	ok; fine	{"a": [1]}	\\x00ff
bob@x.org	\N	\N	\N	\N
\.
BEGIN;
INSERT INTO billing."Orders; all" (user_id, total, day) VALUES (1, 5, '2024-01-01');
GRANT SELECT ON users TO reader;
COMMIT;
CREATE MATERIALIZED VIEW totals AS SELECT sum(total) FROM billing."Orders; all";
ALTER TABLE users ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON users TO reader USING (id = 2);
ALTER DEFAULT PRIVILEGES IN SCHEMA billing GRANT SELECT ON TABLES TO reader;
SELECT lo_from_bytea(7000, 'large');
VACUUM users
