CREATE TABLE customers (id text PRIMARY KEY);
CREATE TABLE cart_lines (customer text REFERENCES customers, article int, PRIMARY KEY (customer, article));
CREATE TABLE orders (customer text PRIMARY KEY REFERENCES customers, lines int NOT NULL);
