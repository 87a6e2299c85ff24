import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import Redlock from 'redlock';

const locks = new Redlock([new Redis('redis://redis')], { retryCount: 50 });

/** `using` extends the lock while the work lasts. Redis is always there, so the lock must last. */
export function backUp({ takesMs }: { takesMs: number }): Promise<void> {
  return locks.using(['backup'], 2_000, async (signal) => {
    await sleep(takesMs);
    assert(!signal.aborted, `the backup lost its lock: ${signal.error?.message}`);
  });
}
