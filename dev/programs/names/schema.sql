CREATE TABLE fees (id text PRIMARY KEY, cents int);
CREATE TABLE tariffs (cents int);
INSERT INTO tariffs VALUES (500);
