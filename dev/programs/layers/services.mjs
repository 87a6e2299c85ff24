// A comment at the end of a line names the finding that must be placed there.
import { randomUUID } from 'node:crypto';
import { lazy, send } from './db.mjs';

export async function invite(name) {
  if (await send('EXISTS', `invited:${name}`)) return 409;
  await send('SET', `invited:${name}`, 'yes'); // invite
}

export async function book(name) {
  if (await lazy('EXISTS', `booked:${name}`)) return 409;
  return lazy('SET', `booked:${name}`, 'yes'); // book
}

export async function count() {
  const visits = Number(await send('GET', 'visits'));
  await send('SET', 'visits', visits + 1); // count
}

export async function cancel(name) {
  if (await send('EXISTS', `cancelled:${name}`)) return 409;
  await send('SET', `cancelled:${name}`, 'yes'); // cancel
  return { cancelled: name };
}

export async function redeem(name) {
  if (await send('EXISTS', `redeemed:${name}`)) return 409;
  await send('SET', `redeemed:${name}`, 'yes'); // redeem
  return { token: randomUUID() };
}

export async function enter(name) {
  if (await send('EXISTS', `entered:${name}`)) return 409;
  await send('SET', `entered:${name}`, 'yes'); // enter
  return { token: randomUUID() };
}

export async function publish(name) {
  await send('SET', `page:${name}`, 'yes'); // publish
  await send('SADD', `index:${name}`, name);
}

export async function order(name) {
  await send('RPUSH', `orders:${name}`, name); // order
  await send('SADD', `due:${name}`, name);
}

export const look = (name) =>
  Promise.all([
    send('GET', `page:${name}`),
    send('SCARD', `index:${name}`),
    send('LLEN', `orders:${name}`),
    send('SCARD', `due:${name}`),
  ]);

export async function price(name) {
  const text = await send('GET', `price:${name}`);
  return text.trim(); // price
}

export async function label(name) {
  const [title, unit] = await send('MGET', `title:${name}`, `unit:${name}`);
  try {
    JSON.parse(name);
  } catch {
    // This error is harmless.
  }
  if (name.at(-1) % 2 === 0) return title.trim(); // title
  return unit.trim(); // unit
}

function required(value) {
  if (value === null) throw new Error('A value is missing.'); // required
  return value;
}

export async function parties(name) {
  const [owner, seller] = await send('MGET', `owner:${name}`, `seller:${name}`);
  if (name.at(-1) % 2 === 0) return required(owner);
  return required(seller);
}

function fail(message) {
  console.error(`ERROR ${message}`);
  return 500;
}

export async function stock(name) {
  return (await send('GET', `stock:${name}`)) ?? fail('no stock'); // stock
}

export async function tax(name) {
  return (await send('GET', `tax:${name}`)) ?? fail('no tax'); // tax
}

export async function rename(name) {
  await send('GET', `name:${name}`);
  await send('RENAME', `name:${name}`, 'latest'); // rename
}

export async function charge(name) {
  const post = () =>
    fetch('http://bank/charges', { method: 'POST', body: name, signal: AbortSignal.timeout(500) }); // charge
  await post().catch(post);
}
