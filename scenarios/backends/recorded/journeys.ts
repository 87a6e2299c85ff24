/** Splits a recording into journeys: short sequences of requests that work without the others. */
import { group } from 'd3-array';
import { needsOf, sessionIn, withNeeds, type Script } from './script.ts';
import type { Step } from './steps.ts';

export interface Journey {
  /** The steps that it tests. It also makes those that they need. */
  readonly own: readonly number[];
  /** All steps of its session. It may need some of them: a checkout needs an item in the cart. */
  readonly session: readonly number[];
}

/** The most steps that a journey tests. */
const OWN_MAX = 12;
/** The most writes among them. */
const WRITES_MAX = 6;
/** A journey takes at most so many earlier writes at a time. */
const EARLIER_MAX = 12;
const VARIANTS_MAX = 8;

/** Each operation is tested once for each status that it got, and for each of its first variants. */
export function journeysOf(script: Script): readonly Journey[] {
  const { steps } = script;
  const covered = new Map<string, Set<string>>();
  const isNew = (at: number): boolean => {
    const { name, status, hasErrors, variant } = steps[at]!;
    const variants = covered.getOrInsertComputed(`${name} ${status} ${hasErrors}`, () => new Set());
    if (variants.size >= VARIANTS_MAX || variants.has(variant)) return false;
    variants.add(variant);
    return true;
  };
  const hasRoom = (own: readonly number[]): boolean =>
    own.length < OWN_MAX && own.filter((at) => isWrite(steps[at]!)).length < WRITES_MAX;
  return sessionsOf(script).flatMap((session) => {
    const parts: number[][] = [];
    for (const at of session.filter((one) => isNew(one) && !script.once.has(one)))
      if (parts.length > 0 && hasRoom(parts.at(-1)!)) parts.at(-1)!.push(at);
      else parts.push([at]);
    return parts.map((own) => ({ own, session }));
  });
}

/** Its last write, with its number: `POST /orders (journey 3)`. */
export function nameOfJourney({ steps }: Script, own: readonly number[], position: number): string {
  return `${steps[own.findLast((at) => isWrite(steps[at]!)) ?? own.at(-1)!]!.name} (journey ${position + 1})`;
}

/**
 * What a step that fails may lack: the earlier writes to the same things, or any earlier writes of its
 * session, or other sources of its ids, or the earlier writes of other sessions.
 */
export function mayLack(script: Script, { session }: Journey, at: number): readonly (readonly number[])[] {
  const needed = withNeeds(script, [at]);
  const logins = sessionIn(script, needed, []);
  const earlier = session.filter((other) => other < at && isWrite(script.steps[other]!));
  const isRelated = (other: number): boolean =>
    needsOf(script, other).some((one) => needed.includes(one) && !logins.includes(one));
  const { links, possibleLinks } = script.steps[at]!;
  const sources = [
    ...links.flatMap(({ others }) => others),
    ...possibleLinks.flatMap(({ from, others }) => [from, ...others]),
  ].map(({ step }) => step);
  const ofOthers = script.steps.flatMap(({ effect }, other) =>
    other < at && effect === 'write' && !session.includes(other) ? other : [],
  );
  return [earlier.filter(isRelated), earlier, sources, ofOthers].map((some) => some.slice(-EARLIER_MAX));
}

function isWrite({ effect }: Step): boolean {
  return effect !== 'none';
}

/** The steps that share values, directly or through others. Those that share none make one session. */
function sessionsOf(script: Script): readonly (readonly number[])[] {
  const first = [...script.steps.keys()];
  const rootOf = (i: number): number => {
    let root = i;
    while (first[root] !== root) {
      // Union-find with path halving.
      first[root] = first[first[root]!]!;
      root = first[root]!;
    }
    return root;
  };
  for (const at of first.keys()) for (const other of needsOf(script, at)) first[rootOf(at)] = rootOf(other);
  const sharing = group(first.keys(), rootOf);
  return [...group(first.keys(), (at) => (sharing.get(rootOf(at))!.length > 1 ? rootOf(at) : -1)).values()];
}
