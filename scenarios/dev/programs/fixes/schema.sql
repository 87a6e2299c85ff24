CREATE TABLE members (id serial PRIMARY KEY, email text, deleted_at timestamptz);
CREATE TABLE subscribers (id serial PRIMARY KEY, email text);
CREATE TABLE seats (id serial PRIMARY KEY, team int, name text);
CREATE TABLE accounts (id int PRIMARY KEY, balance int);
INSERT INTO members (email, deleted_at) VALUES ('gone', now()), ('gone', now());
INSERT INTO subscribers (email) VALUES ('twice'), ('twice');
INSERT INTO accounts VALUES (1, 1000);
