/** How a shrunk run relates to the run in which its violation was found. */
import { counted, exact } from './figures.ts';

/** An option of the system to which a seed has given another value than its default, `usual`. */
export interface DrawnOption {
  readonly name: string;
  readonly value: number | string | boolean;
  readonly usual: number | string | boolean;
}

/** Counts of what had begun when the violation was found. */
export interface RunSize {
  readonly faults: number;
  readonly operations: number;
  readonly servers: number;
  /** Only a scenario with `vary` has any. */
  readonly options?: readonly DrawnOption[] | undefined;
}

/** The run in which a violation was found, and how much of it the shrunk one needs. */
export interface ShrunkFrom {
  readonly seed: number;
  /** Path of its repro file; null where there is none. */
  readonly repro: string | null;
  readonly before: RunSize;
  readonly after: RunSize;
  /** Nothing more can be removed; else a limit ended the search. */
  readonly isSmallest: boolean;
  /** Names of servers that it does not start. */
  readonly without?: readonly string[] | undefined;
  /** What happens to single messages on its calm network, such as `a message from c2 to n0 is lost`. */
  readonly messages?: readonly string[] | undefined;
  /** Set if it was made from another seed's plan. `original` is the message of the first violation. */
  readonly otherSeed?: { readonly seed: number; readonly original: string } | undefined;
}

/** `3 of 41 faults, 4 of 2,180 operations, 3 of 5 servers` */
export function shareOf({ before, after }: { readonly before: RunSize; readonly after: RunSize }): string {
  const part = (left: number, all: number, one: string): string =>
    left === all ? counted(all, one) : `${exact(left)} of ${counted(all, one)}`;
  return [
    part(after.faults, before.faults, 'fault'),
    part(after.operations, before.operations, 'operation'),
    part(after.servers, before.servers, 'server'),
  ].join(', ');
}

/** `watchHistory: 1 (default 10,000)`, or the empty text if all options have their defaults. */
export function drawnOptionsText({ options = [] }: RunSize): string {
  const text = (value: DrawnOption['value']): string =>
    typeof value === 'number' ? exact(value) : `${value}`;
  return options
    .map(({ name, value, usual }) => `${name}: ${text(value)} (default ${text(usual)})`)
    .join(', ');
}

/** Empty if the run needs no single message to be lost, late or copied. */
export function messagesText({ messages = [] }: ShrunkFrom): string {
  return new Intl.ListFormat('en').format(messages);
}

/** Whether the search removed no fault, operation or server. */
export function isWhole({ before, after }: Pick<ShrunkFrom, 'before' | 'after'>): boolean {
  return (
    before.faults === after.faults &&
    before.operations === after.operations &&
    before.servers === after.servers
  );
}

/**
 * With as many faults and operations as before, a run may still be shorter. So the sentence speaks of what it
 * contains.
 */
export function shrunkSentence(from: ShrunkFrom): string {
  const options = drawnOptionsText(from.after);
  const limit = from.isSmallest ? '' : ' The search ended early, so a smaller one may exist.';
  const network = from.messages === undefined ? '' : ` In the network, ${messagesText(from)}.`;
  const notes = `${options === '' ? '' : ` It runs with ${options}.`}${network}${limit}`;
  const { without = [] } = from;
  const missing = without.length === 0 ? '' : `, without ${new Intl.ListFormat('en').format(without)}`;
  const origin = from.otherSeed === undefined ? '' : ` ${otherSeedSentence(from)}`;
  if (!isWhole(from))
    return `This is the smallest run found with this violation: ${shareOf(from)}${missing}.${notes}${origin}`;
  const none = from.isSmallest ? 'Nothing can be left out of this run' : 'Nothing could be left out so far';
  return `${none}: ${shareOf(from)}.${notes}`;
}

/** Says where a run came from, and what the original violation was. Empty if it came from the original. */
export function otherSeedSentence({ seed, otherSeed }: ShrunkFrom): string {
  if (otherSeed === undefined) return '';
  return `This run was made from seed ${otherSeed.seed}, which breaks the same rule, but perhaps for another reason. Seed ${seed} itself failed with: ${otherSeed.original}`;
}

/** @param why why the search has ended, as the rest of a sentence */
export function notShrunkSentence(why: string): string {
  return `This is the whole run, because ${why}. So most of its faults and operations may not matter.`;
}

/** How far a search is. */
export interface ShrinkProgress {
  /** Undefined: no smaller run has been found yet. */
  readonly sizes?: Pick<ShrunkFrom, 'before' | 'after'> | undefined;
  /** What it tries now: `fewer faults`. */
  readonly trying: string;
}

/** `3 of 41 faults, 4 of 2,180 operations, 3 servers; trying fewer faults` */
export function shrinkingWords({ sizes, trying }: ShrinkProgress): string {
  return `${sizes === undefined ? 'shrinking' : shareOf(sizes)}; trying ${trying}`;
}

/** Introduces the short report of a shrunk run. */
export const SHRUNK_NOTE =
  'This report shows the shrunk run, so its values may differ from those of the original failure:';

/** @param signal such as `SIGINT` */
export function interruptedSearch(signal: string): string {
  return `Interrupted: ${signal} ended the search for the smallest run and its cause. The report shows what was found until then.`;
}
