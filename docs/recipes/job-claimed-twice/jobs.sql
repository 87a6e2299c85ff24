CREATE TABLE jobs (id serial PRIMARY KEY, taken boolean NOT NULL DEFAULT false);
INSERT INTO jobs SELECT FROM generate_series(1, 100);
