/** Calls that compete for one lock. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Held } from '../../../../core/host/index.ts';
import { record } from '../../../../sim/notes.ts';
import { group } from './group.ts';

interface Work {
  readonly workMs: number;
}

type Holding = Pick<Held, 'token' | 'guard' | 'signal'>;

const lock = 'forge';
/** Most faults outlast this lease. */
const ttlMs = 1_000;
const waitMs = 3_000;
/** The last holding of this client, which has ended. */
let previous: Holding | null = null;

export function work({ workMs }: Work): Promise<void> {
  return group.withLock(lock, (held) => hold(held, workMs), { ttlMs, waitMs });
}

export async function lead({ workMs }: Work): Promise<void> {
  const leadership = await group.campaign(lock, 'smith', { ttlMs, signal: AbortSignal.timeout(waitMs) });
  try {
    await hold(leadership, workMs);
  } finally {
    await leadership.resign();
  }
}

/** It writes on after it has lost the lease, as a paused client would. */
async function hold(held: Holding, workMs: number): Promise<void> {
  const { token, signal } = held;
  const stale = previous;
  previous = held;
  assert.ok(!signal.aborted, `the lease of token ${token} was over before the work began`);
  const release = (): void => record('released', { lock });
  record('acquired', { lock, token });
  signal.addEventListener('abort', release);
  try {
    await write(held);
    if (stale !== null) await write(stale).catch(() => {});
    await sleep(workMs);
    await write(held);
  } finally {
    signal.removeEventListener('abort', release);
    if (!signal.aborted) release();
  }
}

async function write({ token, guard }: Holding): Promise<void> {
  const { version } = await group.put('anvil', token, { guard });
  record('fenced', { token, version });
}
