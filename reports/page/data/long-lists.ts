/** A page has little room, and should not spend it on the old entries of a log, which no step changes. */
import { counted } from '../../words/figures.ts';
import { sharedEnds } from '../../timeline/states/differences.ts';

/** A list keeps so many unchanged elements before the first one that changes. */
const contextLength = 20;
/** A shorter beginning is not worth leaving out. */
const leftOutMin = 200;

/**
 * Replaces the beginning that all versions of a long list share by one element that counts it. All lose the
 * same elements, so that the page finds no difference between them which the run did not have.
 * @param versions the values that one field of one host has had, in order
 */
export function withoutSharedStart(versions: readonly unknown[]): readonly unknown[] {
  // An empty list, as after a restart, shows the same difference with or without the shared start.
  const lists = versions.filter((one) => Array.isArray(one) && one.length > 0) as unknown[][];
  const shared = lists.reduce(
    (least, list) => Math.min(least, sharedEnds(lists[0]!, list).head),
    lists[0]?.length ?? 0,
  );
  const count = shared - contextLength;
  if (count < leftOutMin) return versions;
  const note = `(${counted(count, 'earlier element')})`;
  const long = new Set<unknown>(lists);
  return versions.map((one) => (long.has(one) ? [note, ...(one as unknown[]).slice(count)] : one));
}
