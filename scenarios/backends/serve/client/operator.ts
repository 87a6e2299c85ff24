/** What an operator does: replaces a replica, and checks the group afterwards. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { groupStatus } from '../../../../core/host/index.ts';
import { clientCount, founders, spare } from '../hosts.ts';
import { group, options } from './group.ts';
import { catchUp } from './keys.ts';
import { requireNoLeakedConnections } from './leaked-connections.ts';

/** Long enough for a dead client's session and connections to expire. */
const recoveryMs = 60_000;

/** Any client may ask for this, at any time: the same change twice is harmless. */
export async function replaceFounder(): Promise<void> {
  await group.changeMembers({ add: [spare], remove: [0] }, { withinMs: 5_000 });
  const { members } = await group.members();
  assert.deepEqual(
    members.map(({ address, role }) => `${role} ${address}`),
    [...founders.slice(1), spare].map((address) => `voter ${address}`),
  );
}

/** A majority serves the clients, so they would not notice a replica that never comes back. */
export async function groupRecovers(): Promise<void> {
  for (const endMs = performance.now() + recoveryMs; ; await sleep(1_000)) {
    try {
      return await requireHealthy();
    } catch (error) {
      // A wrong response stays wrong, even if the next one is right.
      if (error instanceof assert.AssertionError || performance.now() > endMs) throw error;
    }
  }
}

async function requireHealthy(): Promise<void> {
  await catchUp();
  await replaceFounder();
  const { health, alarms, replicas } = await groupStatus(options);
  const problems = replicas.flatMap(({ address, problem }) =>
    problem === null ? [] : `${address}: ${problem}`,
  );
  if (health !== 'healthy') throw new Error(`the group is ${health}: ${[...alarms, ...problems].join('; ')}`);
  const [left] = (await group.list('visitors/')).entries;
  if (left !== undefined) throw new Error(`${left.key} has outlived its client`);
  await requireNoLeakedConnections(options, clientCount);
}
