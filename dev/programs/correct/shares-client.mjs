import assert from 'node:assert';
import { ask } from './ask.mjs';

export const add = (order) => ask('http://desk/', order);
export async function sharesAddUp() {
  for (const { id, n, added } of await ask('http://desk/', undefined, 20))
    assert.equal(n, added, `share ${id} has ${n}, but ${added} were added`);
}
