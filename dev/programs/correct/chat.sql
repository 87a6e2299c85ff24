CREATE TABLE counters (name text PRIMARY KEY, value int NOT NULL);
INSERT INTO counters VALUES ('messages', 0);
CREATE SEQUENCE numbers;
CREATE TABLE messages (number int PRIMARY KEY, key text UNIQUE, text text);
