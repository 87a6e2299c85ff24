/** Ends a client so that its successor can go on at once, and need not wait for a lease or a session. */
import { errorOf } from '../../client/answers.ts';
import type { ClientDriver } from './client-driver.ts';
import { timerMsMax } from '../clock.ts';
import { LockError } from './held.ts';
import { OperationError, requireDone } from './operation-error.ts';

declare global {
  /** A program's tsconfig may have neither the library `esnext.disposable` nor the types of Node. */
  interface SymbolConstructor {
    readonly asyncDispose: unique symbol;
  }
}

/** How long `leave` waits for the program. */
export interface LeaveOptions {
  /** How long the work under locks and the pending calls may take to end (default 10,000 ms). */
  readonly waitMs?: number;
}

/** The client is closed afterwards, whatever happens. @throws OperationError */
export async function leave(driver: ClientDriver, { waitMs = 10_000 }: LeaveOptions): Promise<void> {
  if (driver.isClosed) return;
  let timer: NodeJS.Timeout | undefined;
  const isLate = new Promise((resolve) => (timer = setTimeout(resolve, Math.min(waitMs, timerMsMax))));
  try {
    driver.streams.close();
    await Promise.all([endWork(driver, isLate, waitMs), endArrivals(driver)]);
    await Promise.race([driver.callsEnded(), isLate]);
    await endSession(driver);
  } finally {
    clearTimeout(timer);
    driver.close();
  }
}

/** Another client must not get a lock while the work under it still runs. */
async function endWork({ held }: ClientDriver, isLate: Promise<unknown>, waitMs: number): Promise<void> {
  await Promise.race([held.cancelAll(new LockError('CANCELLED', 'the client is leaving.')), isLate]);
  if (held.locksAtWork.length === 0) return;
  throw new OperationError(
    'WORK_NOT_ENDED',
    'fail',
    `the work under ${held.locksAtWork.join(', ')} has not ended ${waitMs} ms after its signal was aborted, so the client's locks and participants stay until they expire. Let the work react to its signal, or pass a longer waitMs.`,
  );
}

/** The end of the session would remove these participants, too, but leave the outcome of `arrive` unknown. */
async function endArrivals(driver: ClientDriver): Promise<void> {
  const leaving = [...driver.arrivals.values()].map(({ barrier, creation, participant }) =>
    driver.execute({ f: 'deregister', barrier, creation, participant }),
  );
  await Promise.all(leaving);
}

/** One entry of the log releases all locks, and removes all participants and ephemeral keys. */
async function endSession(driver: ClientDriver): Promise<void> {
  driver.requireOpen();
  if (!driver.usesSession) return;
  const { outcome, value } = await driver.execute({ f: 'close' });
  // A close that is sent again, because its answer was lost, finds no session.
  if (errorOf(value) !== 'SESSION_NOT_OPEN') requireDone('leave', outcome, value, driver.links.problem);
}
