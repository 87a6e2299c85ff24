CREATE TABLE lists (key text PRIMARY KEY, items text[] NOT NULL);
