// The calls of the test. They ask one coordinator after the other, until they find the one that leads.
import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Legs } from './shard.ts';

let coordinator = 1;

async function transact(legs: Legs): Promise<number[] | null> {
  try {
    const request = { method: 'POST', body: JSON.stringify(legs), signal: AbortSignal.timeout(1_000) };
    const response = await fetch(`http://coordinator-${coordinator}`, request);
    if (!response.ok) throw new Error(`status ${response.status}`);
    return (await response.json()) as number[] | null;
  } catch (error) {
    coordinator = 3 - coordinator;
    throw error;
  }
}

export async function transfer({ from, to, amount }: { from: string; to: string; amount: number }) {
  return (await transact({ [from]: -amount, [to]: amount })) === null ? 'aborted' : 'done';
}

export async function moneyIsConserved() {
  for (let tries = 0; tries < 40; tries += 1) {
    const balances = await transact({ a1: 0, a2: 0, b1: 0, b2: 0 }).catch(() => null);
    const sum = balances?.reduce((total, balance) => total + balance);
    if (sum !== undefined) return assert.equal(sum, 400, `the accounts hold ${balances}, which is not 400`);
    await sleep(500);
  }
  assert.fail('the accounts stay locked');
}
