CREATE TABLE customers (id integer PRIMARY KEY, daily_cents integer NOT NULL);

-- A real table should also have a unique index on (customer, day). This one has none, so that the
-- example shows that the guard alone prevents a second charge.
CREATE TABLE charges (
  customer integer NOT NULL REFERENCES customers,
  day date NOT NULL,
  cents integer NOT NULL
);

INSERT INTO customers SELECT id, 100 FROM generate_series(1, 50) AS id;
