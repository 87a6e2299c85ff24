/** The list of all kinds of tests that `atomicCalls()` makes, such as races, partial writes and deadlocks. */
import assert from 'node:assert';
import { bursts } from './bursts.ts';
import { deadlocks } from './deadlocks.ts';
import { halfDone } from './half-done.ts';
import type { TrialKind } from '../search/kind.ts';
import { otherUsers } from './other-users/other-users.ts';
import { ownWork } from './own-work.ts';
import { pools } from './pools.ts';
import { race } from './race/race.ts';
import { redeliveries } from './redeliveries.ts';
import { staleReads } from './stale-reads.ts';
import { startUps } from './start-ups.ts';
import { timers } from './timers/timers.ts';

export const trialKinds: readonly TrialKind[] = [
  race,
  halfDone,
  ownWork,
  timers,
  startUps,
  staleReads,
  otherUsers,
  pools,
  bursts,
  deadlocks,
  redeliveries,
];

export function kindOf({ kind }: { readonly kind: string }): TrialKind {
  const found = trialKinds.find(({ id }) => id === kind);
  assert(found !== undefined, `the reader of repros lets no unknown kind pass, such as ${kind}`);
  return found;
}

/** The section of the counters that lists a subject. */
export function counterOf({ kind }: { readonly kind: string }): string {
  return kind === halfDone.id ? 'atomic-singles' : 'atomic-pairs';
}

export const COUNTERS = ['atomic-pairs', 'atomic-singles'];
