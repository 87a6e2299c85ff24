/** Work under locks, and leaderships. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Held } from '../../../../core/host/client/held.ts';
import { WORK_THREW } from '../../../../properties/programs/client/notes.ts';
import { writeWith, type Write } from './keys.ts';
import {
  cancelling,
  clientFor,
  codeOf,
  note,
  whenAborted,
  type NotedClient,
  type Step,
} from './noted-client.ts';

interface Turn extends Step {
  readonly lock: string;
  /** `null`: the default. */
  readonly ttlMs: number | null;
  readonly cancelAfterMs: number | null;
  readonly workMs: number;
  /** It is guarded. The program makes it at the end of its work, and once more when the lock is gone. */
  readonly write: Write;
}

export interface LockTurn extends Turn {
  readonly waitMs: number;
  /** How long the work takes to react to its signal. */
  readonly stopMs: number;
  /** `stubborn` work ignores its signal. */
  readonly style: 'plain' | 'stubborn' | 'throwing' | 'reentrant' | 'silent';
}

const sleepUnlessAborted = (ms: number, signal: AbortSignal): Promise<void> =>
  sleep(ms, undefined, { signal }).catch(() => {});

const leaseOf = ({ ttlMs }: Turn): { ttlMs?: number } => (ttlMs === null ? {} : { ttlMs });

export async function lock(turn: LockTurn): Promise<void> {
  const client = clientFor(turn);
  const { lock: name, waitMs } = turn;
  let guard: Held['guard'] | undefined;
  await client.call('withLock', { lock: name, waitMs, ...leaseOf(turn) }, (call) => {
    const signal = cancelling(call, turn.cancelAfterMs);
    const run = (held: Held): Promise<string> => {
      guard = held.guard;
      return work(client, call, turn, held);
    };
    return client.group.withLock(name, run, { waitMs, signal, ...leaseOf(turn) });
  });
  if (guard !== undefined && turn.number % 3 === 0) await writeWith(clientFor(turn), turn.write, guard);
}

export async function queueUp({
  number,
  turns,
}: Step & { turns: readonly Omit<LockTurn, 'number'>[] }): Promise<void> {
  await Promise.all(turns.map((turn) => lock({ ...turn, number })));
}

async function work(client: NotedClient, call: string, turn: LockTurn, held: Held): Promise<string> {
  const { token, guard, signal } = held;
  const { style, workMs } = turn;
  note('workBegan', { call, token });
  whenAborted(signal, () => note('workAborted', { call, code: codeOf(signal.reason) }));
  const spendTime = (): Promise<void> =>
    style === 'stubborn' ? sleep(workMs) : sleepUnlessAborted(workMs, signal);
  await (style === 'reentrant' ? held.again(spendTime).catch(() => {}) : spendTime());
  // Any call would let the client notice that it was paused, so `silent` work makes none.
  const isSilent = style === 'silent';
  if (style === 'stubborn' || !(signal.aborted || isSilent)) await writeWith(client, turn.write, guard);
  else if (signal.aborted && turn.stopMs > 0) await sleep(turn.stopMs);
  note('workEnded', { call, threw: style === 'throwing', mayStart: !isSilent && held.mayStart() });
  if (style === 'throwing') throw Object.assign(new Error('The work has failed.'), { code: WORK_THREW });
  return call;
}

export async function lead(turn: Turn): Promise<void> {
  const client = clientFor(turn);
  const { lock: election } = turn;
  const won = await client.call('campaign', { lock: election, ...leaseOf(turn) }, async (call) => {
    const options = { signal: cancelling(call, turn.cancelAfterMs), ...leaseOf(turn) };
    const leadership = await client.group.campaign(election, call, options);
    note('workBegan', { call, token: leadership.token });
    whenAborted(leadership.signal, () => {
      note('workAborted', { call, code: codeOf(leadership.signal.reason) });
      note('workEnded', { call });
    });
    return { leadership, call };
  });
  if (won === undefined) return;
  const { leadership, call: campaign } = won.result;
  const asker = clientFor(turn);
  await asker.call('leader', { lock: election }, () => asker.group.leader(election));
  await sleepUnlessAborted(turn.workMs, leadership.signal);
  // If the leadership has ended with its client, the successor makes the write, and the guard must stop it.
  void writeWith(clientFor(turn), turn.write, leadership.guard);
  await client.call('resign', { lock: election, campaign }, () => leadership.resign());
}
