/**
 * A client hangs up while it waits for a lock. The next client must get the lock, and not wait for a lease to
 * end.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { GroupClient, LockError } from '../../core/host/index.ts';

/** The next client waits for much less than the lease, so it cannot get a lock that was kept. */
const ttlMs = 30_000;
const waitMs = 10_000;

/** @returns whether the next client got the lock */
export async function hangUpInQueue(peers: readonly string[], lock: string): Promise<boolean> {
  const [staying, leaving] = [new GroupClient({ peers }), new GroupClient({ peers })];
  const work = (): Promise<boolean> => Promise.resolve(true);
  try {
    await staying.withLock(lock, async () => {
      const waiting = leaving.withLock(lock, work, { ttlMs }).catch(() => false);
      await sleep(100);
      leaving.close();
      await waiting;
    });
    return await staying.withLock(lock, work, { waitMs });
  } catch (error) {
    if (error instanceof LockError) return false;
    throw error;
  } finally {
    staying.close();
    leaving.close();
  }
}
