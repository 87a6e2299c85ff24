// Each route that reads and then writes has a race.
import { connectToPostgres, inTransaction, serve } from '../parties/serve.mjs';

const pool = connectToPostgres();
const isMember = `SELECT "m"."id" FROM "members" "m" WHERE LOWER("m"."email") = LOWER($1) AND "m"."deleted_at" IS NULL`;
const balanceOf = { name: 'balance', text: 'SELECT balance FROM accounts WHERE id = 1' };
const setBalance = (db, balance) => db.query('UPDATE accounts SET balance = $1 WHERE id = 1', [balance]);

async function signUp({ id }) {
  if ((await pool.query(isMember, [id])).rowCount > 0) return 409;
  await pool.query('INSERT INTO members (email) VALUES ($1)', [id]);
}

async function visit() {
  await pool.query(`INSERT INTO members (email) VALUES ('guest')`);
}

async function subscribe({ id }) {
  if ((await pool.query('SELECT 1 FROM subscribers WHERE email = $1', [id])).rowCount > 0) return 409;
  await pool.query('INSERT INTO subscribers (email) VALUES ($1)', [id]);
}

async function takeSeat({ id }) {
  if ((await pool.query('SELECT name FROM seats WHERE team = $1', [1])).rowCount >= 2) return 409;
  await pool.query('INSERT INTO seats (team, name) VALUES (1, $1)', [id]);
}

// A member gets one code a day. A login lasts an hour.
async function sendCode({ id, user }) {
  if (!(Date.now() < Number(user.slice('until-'.length)))) return 401;
  const { rows } = await pool.query('SELECT at FROM codes WHERE phone = $1', [id]);
  if (rows.some(({ at }) => Date.now() - at < 86_400_000)) return 409;
  await pool.query('INSERT INTO codes (phone, at) VALUES ($1, $2)', [id, new Date()]);
}
const logIn = async () => ({ token: `until-${Date.now() + 3_600_000}` });

// The program compares the owner itself.
async function addLabel({ id, user }) {
  const { rows } = await pool.query('SELECT owner FROM labels WHERE name = $1', [id]);
  if (rows.some(({ owner }) => owner === user)) return 409;
  await pool.query('INSERT INTO labels (name, owner) VALUES ($1, $2)', [id, user]);
}

// Staff may add a member who exists already.
async function importMember({ id }) {
  await pool.query('INSERT INTO members (email) VALUES ($1)', [id]);
}

async function giveGift({ id }) {
  const gifts = await pool.query('SELECT 1 FROM points WHERE member = $1 AND kind = $2', [id, 'gift']);
  if (gifts.rowCount > 0) return 409;
  await pool.query('INSERT INTO points (member, kind) VALUES ($1, $2)', [id, 'gift']);
}

async function buy({ id }) {
  await pool.query('INSERT INTO points (member, kind) VALUES ($1, $2)', [id, 'purchase']);
}

const withdraw = () =>
  inTransaction(pool, async (db) => {
    const { rows } = await db.query(balanceOf);
    await setBalance(process.env.PROGRAM === 'outside' ? pool : db, rows[0].balance - 10);
  });

const deposit = () =>
  inTransaction(pool, async (db) => {
    const { rows } = await db.query('SELECT * FROM accounts -- the only one\nWHERE id = $1;', [1]);
    await setBalance(db, rows[0].balance + 7);
  });

async function withdrawPlainly() {
  const { rows } = await pool.query(balanceOf);
  await setBalance(pool, rows[0].balance - 10);
}

// As in Express 4, nobody handles the rejection of a route.
const crashing = (route) => (given) => new Promise((resolve) => void route(given).then(resolve));

serve(
  {
    index: { add: signUp },
    crash: { add: crashing(signUp) },
    baseline: { add: signUp, change: visit },
    duplicates: { add: subscribe },
    order: { add: takeSeat },
    lock: { add: withdraw, change: deposit },
    outside: { add: withdraw },
    later: { add: sendCode, open: logIn },
    owners: { add: addLabel },
    imports: { add: signUp, change: importMember },
    gifts: { add: giveGift, change: buy },
    nothing: { add: withdrawPlainly },
  }[process.env.PROGRAM],
);
