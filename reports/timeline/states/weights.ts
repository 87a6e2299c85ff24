/**
 * Decides how much a change of state matters to a finding. We know nothing of the protocol, so we go by what
 * is lost, what is rare in the run, what the finding names, and what happened last.
 */
import { rollup } from 'd3-array';
import type { Finding } from '../../../properties/finding.ts';
import { isLoss, scalarsIn, sharedEnds, type Difference, type StateChange } from './differences.ts';

/** A step with this weight is shown even if the timeline is full. */
export const essential = 100;
/** A kind of loss that happens more often is routine, as when a queue empties. Its last ones are kept. */
const rareLossMax = 8;
const routineLossesKept = 2;

/** One weight for each change. */
export function weightsOf(changes: readonly StateChange[], finding: Finding): number[] {
  const counts = rollup(changes, ({ length }) => length, kindOf);
  const isRare = (change: StateChange): boolean => counts.get(kindOf(change))! <= rareLossMax;
  const sought = new Set([...wordsOf(finding), ...changes.filter(isRare).flatMap(lostStrings)]);
  const seen = new Map<string, number>();
  const timesSeen = (key: string): number => seen.set(key, (seen.get(key) ?? -1) + 1).get(key)!;
  const weigh = (change: StateChange, age: number): number => {
    const { host, isRestart, differences } = change;
    const kind = kindOf(change);
    const rarity = 1 / Math.sqrt(counts.get(kind)!);
    const recency = 1 / (1 + age / 8);
    const isKeptLoss = differences.some(isLoss) && (isRare(change) || timesSeen(kind) < routineLossesKept);
    // A restart shows what a crash has lost, so no other loss may push it out.
    if (isRestart) return essential + 20 + 10 * recency;
    if (isKeptLoss) return essential + 10 * rarity + 10 * recency;
    // The steps that brought a value show how far it had come.
    const isNamed = differences.some((one) => newStrings(one, (value) => sought.has(value)).length > 0);
    return (isNamed ? 30 : 0) + (10 + 25 * rarity + 30 * recency) / (1 + timesSeen(`${host} ${kind}`) / 2);
  };
  return changes.toReversed().map(weigh).toReversed();
}

/**
 * Changes of one kind move the same fields in the same way. So a log that is cut when the view rises differs
 * from one that is cut for a checkpoint.
 */
function kindOf({ differences, isRestart }: StateChange): string {
  if (isRestart) return 'restart';
  // In `slots.7.value`, the key says nothing, but the field of its row does.
  const parts = differences.map(
    ({ path, movement }) => `${path[0]} ${path.length > 2 ? path.at(-1) : ''} ${movement}`,
  );
  return [...new Set(parts)].sort().join();
}

function wordsOf({ message, evidence }: Finding): string[] {
  const words = [message, ...evidence.map(({ text }) => text)].join(' ').split(/[\s,()[\]{}"']+/);
  return words.flatMap((word) => [word, word.replace(/[.:]$/, '')]);
}

/** The first two strings of each loss, except in a restart, which may lose everything. */
function lostStrings({ differences, isRestart }: StateChange): string[] {
  const reversed = (one: Difference): Difference => ({ ...one, before: one.after, after: one.before });
  return isRestart ? [] : differences.filter(isLoss).flatMap((one) => newStrings(reversed(one)).slice(0, 2));
}

/** Those of a list or a table. Small numbers, and the words of a status, are everywhere. */
function newStrings({ path, before, after }: Difference, isWanted = (_: string) => true): string[] {
  if (path.length === 1 && typeof after !== 'object') return [];
  const strings = scalarsIn(changedPart(before, after)).filter(
    (value): value is string => typeof value === 'string' && isWanted(value),
  );
  if (strings.length === 0) return [];
  const old = new Set(scalarsIn(before));
  return strings.filter((value) => !old.has(value));
}

/** A log may have thousands of entries, and a step changes few of them. */
function changedPart(before: unknown, after: unknown): unknown {
  if (!Array.isArray(before) || !Array.isArray(after)) return after;
  const { head, tail } = sharedEnds(before, after);
  return after.slice(head, after.length - tail);
}
