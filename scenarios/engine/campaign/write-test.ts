/** Asks a worker for a test of a shrunk run. */
import { exactTestText } from '../replay/exact-test-text.ts';
import { unexpected } from './replies.ts';
import type { FoundRun } from './worker-messages.ts';
import type { AcquireWorker } from './worker-thread.ts';

/** A shrunk run, and what its test says of it. */
interface TestedRun extends FoundRun {
  readonly found: FoundRun['found'] & { readonly message: string };
  /** Most events of all runs that look for a simple form. */
  readonly eventsMax: number;
  /** `3 of 41 faults, 4 of 2,180 operations, 3 of 5 servers` */
  readonly share: string;
}

/**
 * Returns the text of the test, which was run and fails as the code is; null if the violation needs more than
 * a test can say.
 * @param folder the folder of the test file
 * @throws WorkerLost, also if `end` stops it
 */
export async function writeTest(
  { ref, pinned, found, eventsMax, share }: TestedRun,
  folder: string,
  watchdogMs: number,
  acquire: AcquireWorker,
  end?: AbortSignal,
): Promise<string | null> {
  const worker = acquire();
  const stop = (): void => void worker.stop();
  end?.addEventListener('abort', stop, { once: true });
  try {
    const reply = await worker.ask({ type: 'write-test', ref, pinned, found, eventsMax }, watchdogMs);
    if (reply.type !== 'test-written') throw unexpected(reply);
    worker.release();
    const { test, rule } = reply;
    const { property, message } = found;
    return test === null ? null : exactTestText(ref, test, { property, rule, message, share }, folder);
  } catch (error) {
    await worker.stop();
    throw error;
  } finally {
    end?.removeEventListener('abort', stop);
  }
}
