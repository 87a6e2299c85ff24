// Ten features, each with one race. A route gets `q` (SQL), `cache` (Redis) and its arguments, and returns a status.
import { randomUUID } from 'node:crypto';

const count = async (q, from, ...values) =>
  Number((await q(`SELECT count(*) FROM ${from}`, ...values))[0].count);

export const features = {
  // The last piece is sold twice.
  stock: {
    async buy({ q }, { n }) {
      const [{ stock }] = await q('SELECT stock FROM products WHERE id = $1', n);
      if (stock < 1) return 409;
      await q('UPDATE products SET stock = stock - 1 WHERE id = $1', n);
      await q('INSERT INTO sales (product) VALUES ($1)', n);
    },
    async restock({ q }, { n }) {
      await q('UPDATE products SET stock = 1 WHERE id = $1 AND stock < 1', n);
    },
  },
  // A parcel is both refunded and shipped.
  parcel: {
    async refund({ q }, { n }) {
      if (await count(q, 'shipments WHERE parcel = $1', n)) return 409;
      await q('INSERT INTO refunds VALUES ($1, $2) ON CONFLICT DO NOTHING', n, randomUUID());
    },
    async ship({ q }, { n }) {
      if (await count(q, 'refunds WHERE parcel = $1', n)) return 409;
      await q('INSERT INTO shipments VALUES ($1, $2) ON CONFLICT DO NOTHING', n, randomUUID());
    },
  },
  // The last two admins leave at once.
  admins: {
    async leave({ q }, { n }) {
      if (!(await count(q, 'admins WHERE name <> $1', n))) return 409;
      await q('DELETE FROM admins WHERE name = $1', n);
    },
    async promote({ q }, { n }) {
      await q('INSERT INTO admins VALUES ($1) ON CONFLICT DO NOTHING', n);
    },
  },
  // A plan of two seats gets three.
  seats: {
    async invite({ q }, { n }) {
      if ((await count(q, 'seats WHERE name <> $1', n)) >= 2) return 409;
      await q('INSERT INTO seats VALUES ($1) ON CONFLICT DO NOTHING', n);
    },
    async dismiss({ q }, { n }) {
      await q('DELETE FROM seats WHERE name = $1', n);
    },
  },
  // An item that is added during the checkout is not paid for.
  cart: {
    async addItem({ q }, { id }) {
      await q('INSERT INTO items VALUES ($1, 7) ON CONFLICT DO NOTHING', id);
    },
    async checkOut({ q }) {
      const [{ sum }] = await q('SELECT sum(price) FROM items WHERE invoice IS NULL');
      if (sum === null) return 409;
      const [{ id }] = await q('INSERT INTO invoices (total) VALUES ($1) RETURNING id', sum);
      await q('UPDATE items SET invoice = $1 WHERE invoice IS NULL', id);
    },
  },
  // Two bookings overlap.
  room: {
    async book({ q }, { id, n }) {
      if (await count(q, 'bookings WHERE first <= $1 + 1 AND last >= $1', n)) return 409;
      await q('INSERT INTO bookings VALUES ($1, $2, $2 + 1) ON CONFLICT DO NOTHING', id, n);
    },
    async vacate({ q }, { n }) {
      await q('DELETE FROM bookings WHERE first = $1', n);
    },
  },
  // A reader puts the old name back into the cache.
  profile: {
    async rename({ q, cache }, { id, n }) {
      await q('UPDATE people SET name = $1 WHERE id = $2', id, n);
      await cache.del(`name:${n}`);
    },
    async show({ q, cache }, { n }) {
      if (await cache.get(`name:${n}`)) return;
      const [{ name }] = await q('SELECT name FROM people WHERE id = $1', n);
      await cache.set(`name:${n}`, name, 'EX', 86_400);
    },
  },
  // A file lands in a deleted folder.
  folder: {
    async upload({ q }, { id, n }) {
      if (!(await count(q, 'folders WHERE id = $1 AND deleted_at IS NULL', n))) return 404;
      await q('INSERT INTO files VALUES ($1, $2) ON CONFLICT DO NOTHING', id, n);
    },
    async removeFolder({ q }, { n }) {
      if (await count(q, 'files WHERE folder = $1', n)) return 409;
      await q('UPDATE folders SET deleted_at = now() WHERE id = $1', n);
    },
  },
  // An account is overdrawn.
  ledger: {
    async withdraw({ q }, { id }) {
      if ((await q('SELECT sum(amount) FROM ledger'))[0].sum < 10) return 409;
      await q('INSERT INTO ledger VALUES ($1, -10) ON CONFLICT DO NOTHING', id);
    },
    async deposit({ q }, { id }) {
      await q('INSERT INTO ledger VALUES ($1, 5) ON CONFLICT DO NOTHING', id);
    },
  },
  // Two nodes become each other's parent.
  tree: {
    async nest({ q }, { n }) {
      if (await count(q, 'nodes WHERE id = $1 AND parent = $2', 1 - n, n)) return 409;
      await q('UPDATE nodes SET parent = $1 WHERE id = $2', 1 - n, n);
    },
    async lift({ q }, { n }) {
      await q('UPDATE nodes SET parent = NULL WHERE id = $1', n);
    },
  },
};
