/** The end of a client, in the middle of whatever it does. */
import { setTimeout as sleep } from 'node:timers/promises';
import { writeWith, type Write } from './keys.ts';
import { lock as turn, type LockTurn } from './locks.ts';
import { clientFor, type Step } from './noted-client.ts';

interface End extends Step {
  /** A younger client goes on. */
  readonly ageMs: number;
  readonly method: 'close' | 'leave';
  readonly waitMs: number;
  /** The program begins it just before the end, and tries it again afterwards. */
  readonly write: Write;
  /** The first call of the next client, which has no session yet. */
  readonly firstTurn: Omit<LockTurn, 'number'>;
}

export async function end(step: End): Promise<void> {
  const client = clientFor(step);
  const { group } = client;
  const { waitMs, write } = step;
  if (performance.now() - client.createdAtMs < step.ageMs) return;
  void writeWith(client, write);
  void client.call('list', { prefix: '' }, () => group.list(''));
  client.isEnding = true;
  if (step.method === 'close') await client.call('close', {}, () => group.close());
  else await client.call('leave', { waitMs }, () => group.leave({ waitMs }));
  await sleep(1);
  void turn({ ...step.firstTurn, number: step.number });
  const lock = 'door';
  await Promise.all([
    writeWith(client, write),
    client.call('withLock', { lock, waitMs }, () => group.withLock(lock, async () => {}, { waitMs })),
    client.call('campaign', { lock }, () => group.campaign(lock, 'late')),
    client.call('watch', { lock }, () => group.watch({ lock }).next()),
    client.call('observe', { lock }, () => group.observe(lock).next()),
    client.call('leave', { waitMs }, () => group.leave({ waitMs })),
  ]);
}
