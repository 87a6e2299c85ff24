CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL);
INSERT INTO accounts SELECT id, 100 FROM generate_series(1, 2) AS id;
CREATE TABLE transfers (id text PRIMARY KEY, debtor int, creditor int, amount int, rest int);
