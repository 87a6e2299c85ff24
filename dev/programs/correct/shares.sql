CREATE TABLE shares (id int PRIMARY KEY, n int NOT NULL, version int NOT NULL DEFAULT 0, seen timestamptz);
INSERT INTO shares (id, n) VALUES (1, 0), (2, 0);
CREATE TABLE added (key text PRIMARY KEY, id int, n int);
