CREATE TABLE accounts (id text PRIMARY KEY, cents int);
INSERT INTO accounts VALUES ('user0', 100), ('user1', 200);
