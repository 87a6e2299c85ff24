-- A team with three admins.
CREATE TABLE admins (name text PRIMARY KEY);
INSERT INTO admins VALUES ('ann'), ('bob'), ('eve');
