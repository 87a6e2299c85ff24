/**
 * Finds two responses that contradict each other, whatever else has happened. Most bugs show as such a pair,
 * which needs no search, and is the shortest proof that there is.
 */
import { countWhile } from '../../../../../core/text/count-while.ts';
import { addAt } from '../../../../map-entries.ts';
import { describeCall, describeKey } from './describe.ts';
import {
  createsRevision,
  hasRevision,
  revisionBefore,
  revisionRead,
  shownKeysOf,
  stepsOf,
} from './requests.ts';
import type { AtRevision, EtcdOperation } from './requests.ts';

export interface Conflict {
  readonly failed: AtRevision;
  readonly other: AtRevision;
  /** The reason why `failed` is wrong, in words that follow a colon. */
  readonly sentence: string;
}

export function firstConflict(operations: readonly EtcdOperation[]): Conflict | null {
  const returned = operations
    .filter(hasRevision)
    .sort((a, b) => a.completedAt - b.completedAt || a.id - b.id);
  return conflictOfRevisions(returned) ?? conflictOfKeys(returned);
}

/**
 * The first response whose revision is lower than that of a response before it, or that a write already has.
 */
function conflictOfRevisions(returned: readonly AtRevision[]): Conflict | null {
  /** At index i: the operation with the highest revision among `returned[0..i]`. */
  const highest: AtRevision[] = [];
  const writers = new Map<number, AtRevision>();
  for (const failed of returned) {
    const { revision } = failed.value;
    const earlier =
      highest[countWhile(highest.length, (i) => returned[i]!.completedAt < failed.invokedAt) - 1];
    if (earlier !== undefined && earlier.value.revision > revisionBefore(failed.op, failed.value)) {
      const change =
        earlier.value.revision > revision
          ? `the revision went back from ${earlier.value.revision} to ${revision}`
          : `the write did not raise the revision above ${revision}`;
      return {
        other: earlier,
        failed,
        sentence: `${change}. ${returnedAt(earlier)} before this request began`,
      };
    }
    if (createsRevision(failed.op, failed.value) === 'yes') {
      const rival = writers.get(revision);
      if (rival !== undefined) {
        return {
          other: rival,
          failed,
          sentence: `two writes got the same revision. ${returnedAt(rival)}, too`,
        };
      }
      writers.set(revision, failed);
    }
    const last = highest.at(-1);
    highest.push(last === undefined || revision > last.value.revision ? failed : last);
  }
  return null;
}

function returnedAt(operation: AtRevision): string {
  return `Process ${describeCall(operation)} had returned revision ${operation.value.revision}`;
}

/** The first response that shows a key otherwise than a write with a response has left it. */
function conflictOfKeys(returned: readonly AtRevision[]): Conflict | null {
  const writes = returned
    .filter(({ op, value }) => createsRevision(op, value) === 'yes')
    .sort((a, b) => a.value.revision - b.value.revision);
  const writeAt = new Map(writes.map((write) => [write.value.revision, write]));
  const writesOfKey = new Map<string, AtRevision[]>();
  for (const write of writes) {
    for (const { f, key } of stepsOf(write.op, write.value)) if (f === 'put') addAt(writesOfKey, key, write);
  }
  for (const failed of returned) {
    const revision = revisionRead(failed);
    for (const shown of shownKeysOf(failed.value)) {
      const { key, value, modRevision } = shown;
      const origin = writeAt.get(modRevision);
      const isPutThere = (write: AtRevision): boolean =>
        stepsOf(write.op, write.value).some(
          (step) => step.f === 'put' && step.key === key && (value ?? step.value) === step.value,
        );
      if (origin !== undefined && origin !== failed && !isPutThere(origin)) {
        const sentence = `it shows ${describeKey(key, shown, false)}, but revision ${modRevision} was created by process ${describeCall(origin)}`;
        return { failed, other: origin, sentence };
      }
      const ofKey = writesOfKey.get(key) ?? [];
      const next = ofKey[countWhile(ofKey.length, (i) => ofKey[i]!.value.revision <= modRevision)];
      if (next !== undefined && next.value.revision <= revision) {
        const sentence = `it shows ${describeKey(key, shown, false)} at revision ${revision}, but process ${describeCall(next)} had overwritten that key at revision ${next.value.revision}`;
        return { failed, other: next, sentence };
      }
    }
  }
  return null;
}
