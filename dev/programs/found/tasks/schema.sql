CREATE TABLE tasks (list text, number int, done boolean NOT NULL DEFAULT false, PRIMARY KEY (list, number));
CREATE TABLE ticks (list text, number int, PRIMARY KEY (list, number));
INSERT INTO tasks SELECT list, number FROM unnest(ARRAY['home', 'work']) AS list, generate_series(1, 20) AS number;
