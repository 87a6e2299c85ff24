/** Campaigns in an election: waits for its lock for as long as it takes, and holds it until `resign`. */
import { once } from 'node:events';
import { lockWait } from '../../errors.ts';
import type { Guard } from '../../machine/locks/operations.ts';
import { textBytes } from '../../machine/plain-data.ts';
import { LockError } from './held.ts';
import type { Held, HeldLocks, WithLockOptions } from './held.ts';
import type { LastingRefusals, RefusalOptions } from './lasting-refusals.ts';
import { badArgument } from './operation-error.ts';

/** How a candidate holds its lease, and when it gives up. */
export interface CampaignOptions extends RefusalOptions {
  /** Length of the lease, as for `withLock`. A leader that dies is replaced after this time. */
  readonly ttlMs?: number;
  /** Ends the wait with `CANCELLED`. Once the election is won, it has no effect. */
  readonly signal?: AbortSignal;
}

/** A won election. */
export interface Leadership {
  /** The fencing token. It is greater than the token of every earlier leader. */
  readonly token: number;
  /** Give this with every write that only the leader may make. */
  readonly guard: Guard;
  /** Aborted when the leadership ends, before another client can win. */
  readonly signal: AbortSignal;
  /** Lets the next candidate lead. It does nothing if the leadership has ended. */
  resign(): Promise<void>;
}

/** The name of a holder has 256 bytes, and begins with the client's name for the campaign. */
const nameBytesMax = 240;

/** The wait has run out, the group was away, or the session has ended. None of them ends a campaign. */
const passing: ReadonlySet<string> = new Set([
  'TIMEOUT',
  'UNKNOWN',
  'NOT_GRANTED',
  'STALE_TOKEN',
  'LEASE_TOO_SHORT',
]);

/** @throws LockError if the campaign is cancelled, the client is closed, or the group refuses */
export async function campaign(
  locks: HeldLocks,
  refusals: LastingRefusals,
  election: string,
  name: string,
  { signal, rejectIfRefused, ...lease }: CampaignOptions,
): Promise<Leadership> {
  if (typeof name !== 'string' || textBytes(name) > nameBytesMax) {
    throw badArgument(
      `campaign takes an election and a name of up to ${nameBytesMax} bytes; got ${JSON.stringify(name)}.`,
    );
  }
  const wait = new AbortController();
  const cancel = (): void => wait.abort(signal?.reason);
  if (signal?.aborted === true) cancel();
  signal?.addEventListener('abort', cancel);
  let refusal: LockError | undefined;
  const ended = refusals.add(`the campaign in ${election}`, { rejectIfRefused }, (message) => {
    refusal = new LockError('REFUSED', message);
    wait.abort(refusal);
  });
  try {
    const options = { ...lease, signal: wait.signal, waitMs: lockWait.maxUs / 1_000 };
    for (;;) {
      const won = await stand(locks, election, name, options).catch((error: unknown) => {
        if (refusal !== undefined) throw refusal;
        if (!(error instanceof LockError) || !passing.has(error.code) || locks.isClosed) throw error;
      });
      if (won !== undefined) return won;
    }
  } finally {
    ended();
    signal?.removeEventListener('abort', cancel);
  }
}

/** Waits for the lock once. */
function stand(
  locks: HeldLocks,
  election: string,
  name: string,
  options: WithLockOptions,
): Promise<Leadership> {
  return new Promise((won, lost) => {
    const lead = ({ token, guard, signal: lease }: Held): Promise<unknown> => {
      const ending = new AbortController();
      lease.addEventListener('abort', () => ending.abort(lease.reason));
      const resign = (): Promise<void> => {
        ending.abort(new LockError('CANCELLED', `${name} has resigned from ${election}.`));
        return ended;
      };
      won({ token, guard, signal: ending.signal, resign });
      return once(ending.signal, 'abort');
    };
    // After the election is won, `lost` does nothing: the leader hears of the end by its signal.
    const ended: Promise<void> = locks.run(election, options, lead, name).then(() => {}, lost);
  });
}
