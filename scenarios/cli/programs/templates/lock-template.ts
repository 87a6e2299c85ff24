/**
 * `init lock` writes a lock whose release checks no owner, and the scenario of its report card.
 * docs/protocols/lock.md follows it to the fix.
 */
import type { Example } from '../../init/init-templates.ts';

const adapter = `\
// A lock on Redis, with one mistake. To test a library, call it here in place of this code.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

// In the simulation, the server has the name that the scenario gives it.
const redis = new Redis('redis://redis').on('error', () => {});

/** Takes the lock, runs the work, and gives the lock back. Stormglass calls this in several processes. */
export async function withLock(name: string, work: (held?: { token?: number }) => Promise<void>) {
  const owner = randomUUID();
  while (!(await redis.set(name, owner, 'PX', 2_000, 'NX'))) await sleep(100);
  try {
    await work();
  } finally {
    await redis.del(name);
  }
}
`;

const scenario = (node: number): string => `\
import { lockScenario, redis } from 'stormglass';

export default lockScenario({
  adapter: './lock.ts',
  servers: { redis: redis() },
  node: ${node},
  // What the lock promises: it belongs to its holder for two seconds, and is not renewed.
  ttlMs: 2_000,
  renews: false,
});
`;

const test = `\
import { expectHolds } from 'stormglass';
import { test } from 'vitest';
import myLock from './lock.scenario.js';

// Each seed tries one script or sample of the card. If these seeds are too few for all, the test says so.
test('my lock has no mistake', async () => {
  await expectHolds(myLock, { seeds: 100 });
}, 180_000);
`;

/** @param node the major version of Node that the workers see */
export const lock = (node: number): Example => ({
  files: [
    { path: 'lock.ts', about: 'a lock with one bug', text: adapter },
    { path: 'lock.scenario.ts', about: 'a scenario: what the lock promises', text: scenario(node) },
    { path: 'lock.test.ts', about: 'runs that scenario as a Vitest test', text: test },
  ],
  packages: ['ioredis'],
  scenario: 'lock.scenario.ts',
  next: [
    'The run prints a report card, which is a table of faults and checks. It will show the bug.',
    'node_modules/stormglass/docs/protocols/lock.md shows how to fix it.',
  ],
});
