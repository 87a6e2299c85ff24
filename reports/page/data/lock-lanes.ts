/** Locks as the machine has them, and as clients believe: the gap between the two is the zombie. */
import { group } from 'd3-array';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { hostSpans } from '../../../properties/run/host-states.ts';
import type { EntryAskers } from '../../../properties/run/entry-askers.ts';
import { lockHistories } from '../../../properties/run/lock-history.ts';
import { notedLocks, type NotedLock } from '../../../properties/run/noted-locks.ts';
import { beliefsOf, endsSession } from './lock-beliefs.ts';
import { wholeName } from './operation-table.ts';
import type { AskedOperation } from '../../../properties/run/operations.ts';
import type { LockLane } from '../run-page.ts';
import { stringFieldOf } from '../../../properties/run/fields.ts';
import type { Transition } from '../../../properties/run/transitions.ts';

/**
 * The locks of a run, in the order of their first request.
 * @param isViolating whether the verdict is about it
 */
export function lockLanes(
  record: RunRecord,
  transitions: readonly Transition[],
  asked: readonly AskedOperation[],
  askers: EntryAskers,
  isViolating: (group: number, name: string) => boolean,
): LockLane[] {
  if (record.traits?.showsByNotes === true)
    return notedLocks(record).map((lock) => notedLane(lock, isViolating));
  const about = group(asked, (one) => `${one.group} ${lockOf(one)}`);
  const crashes = hostSpans(record).filter(({ what }) => what === 'crashed');
  const sessionEnds = asked.filter(endsSession);
  return lockHistories(record, transitions, askers).map((history) => {
    const name = wholeName(history.name);
    const beliefs = beliefsOf(record, history, {
      ofLock: about.get(`${history.group} ${history.name}`) ?? [],
      sessionEnds: sessionEnds.filter((one) => one.group === history.group),
      crashes,
    });
    return { ...history, name, beliefs, violating: isViolating(history.group, name) };
  });
}

function notedLane(lock: NotedLock, isViolating: (group: number, name: string) => boolean): LockLane {
  const name = wholeName(lock.name);
  const beliefs = lock.holdings.map(({ host, token, nth, fromUs, believedUntilUs: toUs, deadlineUs }) => {
    return { host, token, nth, fromUs, toUs, deadlineUs };
  });
  return { ...lock, name, beliefs, violating: isViolating(lock.group, name) };
}

/** The lock that an operation asks about, or names the token of; '' where there is none. */
function lockOf({ op }: AskedOperation): string {
  return stringFieldOf(op, 'lock') || stringFieldOf((op as { guard?: unknown } | null)?.guard, 'lock');
}
