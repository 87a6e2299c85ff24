/** The locks of a recorded run: their holders over time, their queues and their leases. */
import type { EntryAskers } from './entry-askers.ts';
import { numberOf, stringFieldOf } from './fields.ts';
import { Locks } from './locks.ts';
import { behindEnd, type RunRecord } from './run-record.ts';
import type { Transition } from './transitions.ts';

export interface LockHistory {
  readonly name: string;
  readonly group: number;
  readonly holdings: readonly Holding[];
  /** The names of the waiting clients after each change. */
  readonly queue: readonly { readonly atUs: number; readonly waiting: readonly string[] }[];
  /** Grants and renewals, with the length of the lease from then on. */
  readonly leases: readonly { readonly atUs: number; readonly token: number; readonly ttlUs: number }[];
}

export interface Holding {
  readonly token: number;
  /** Which grant of the lock it was, from 0. */
  readonly nth: number;
  readonly session: number;
  readonly holder: string;
  /** The client's host; -1: unknown. */
  readonly host: number;
  readonly fromUs: number;
  readonly toUs: number;
  /** How it ended; null: it lasted to the end of the run. */
  readonly reason: string | null;
}

type Open = { [K in keyof LockHistory]: LockHistory[K] extends readonly (infer T)[] ? T[] : LockHistory[K] };

/** The locks of a run, in the order of their first request. */
export function lockHistories(
  record: RunRecord,
  transitions: readonly Transition[],
  askers: EntryAskers,
): LockHistory[] {
  const histories = new Map<string, Open>();
  const locks = new Map<number, Locks>();
  for (const transition of transitions) {
    const { group, observation } = transition;
    const name = stringFieldOf(observation, 'lock');
    if (name === '' || !observation.kind.startsWith('lock')) continue;
    const key = `${group} ${name}`;
    const history: Open = histories.get(key) ?? { name, group, holdings: [], queue: [], leases: [] };
    histories.set(key, history);
    const ofGroup = locks.get(group) ?? new Locks();
    locks.set(group, ofGroup);
    followQueue(history, transition, record, ofGroup, askers);
    followHolding(history, transition, behindEnd(record), askers);
  }
  return [...histories.values()];
}

/** Records the queue of a lock if a transition changes it. */
function followQueue(
  history: Open,
  { atUs, step, group, observation }: Transition,
  { steps }: RunRecord,
  locks: Locks,
  askers: EntryAskers,
): void {
  const before = locks.all.get(history.name)?.waiting ?? [];
  locks.observe(observation as Parameters<Locks['observe']>[0], {
    node: steps.host[step]!,
    seq: steps.seq[step]!,
  });
  const { waiting } = locks.all.get(history.name)!;
  if (waiting === before || (waiting.length === 0 && before.length === 0)) return;
  const names = waiting.map(({ session, index }) => askers.nameOf(group, session, index));
  history.queue.push({ atUs, waiting: names });
}

/** Records the holders of a lock and their leases. */
function followHolding(
  history: Open,
  { atUs, group, index, observation }: Transition,
  lastsUs: number,
  askers: EntryAskers,
): void {
  const token = numberOf(observation, 'token');
  const session = numberOf(observation, 'session');
  switch (observation.kind) {
    case 'lockGranted': {
      const host = askers.hostOf(group, session, index);
      const nth = history.holdings.length;
      history.holdings.push({
        token,
        nth,
        session,
        holder: askers.nameOf(group, session, index),
        host,
        fromUs: atUs,
        toUs: lastsUs,
        reason: null,
      });
      history.leases.push({ atUs, token, ttlUs: numberOf(observation, 'ttlUs') });
      break;
    }
    case 'lockRenewed':
      history.leases.push({ atUs, token, ttlUs: numberOf(observation, 'ttlUs') });
      break;
    case 'lockFreed': {
      // A release has the token of its request. A faulty machine may free another client's holding with it.
      const open = history.holdings.filter((one) => one.reason === null);
      const ended = open.find((one) => one.token === token) ?? open.at(-1);
      if (ended === undefined) break;
      history.holdings[ended.nth] = { ...ended, toUs: atUs, reason: stringFieldOf(observation, 'reason') };
    }
  }
}
