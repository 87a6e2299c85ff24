import assert from 'node:assert';
import { ask } from './ask.mjs';

const done = [];

export async function transfer({ id, from, to, amount }) {
  const isDone = await ask('http://bank/', { id, from, to, amount });
  if (isDone) done.push(id);
  return isDone;
}

export async function moneyIsKept() {
  const { accounts, transfers } = await ask('http://bank/', undefined, 20);
  for (const { id, debtor, rest } of transfers)
    assert(rest >= 0, `transfer ${id} left ${rest} in account ${debtor}`);
  for (const { id, balance } of accounts) {
    const moved = transfers.reduce(
      (sum, { debtor, creditor, amount }) =>
        sum + (creditor === id ? amount : 0) - (debtor === id ? amount : 0),
      100,
    );
    assert.equal(balance, moved, `account ${id} has ${balance}, and its transfers say ${moved}`);
  }
  const kept = new Set(transfers.map(({ id }) => id));
  for (const id of done) assert(kept.has(id), `transfer ${id} was acknowledged, and is lost`);
}
