/**
 * Runs two worlds of one plan step by step, to check that the seed alone decides a run. If a system uses
 * outside randomness, a real clock or an undefined order, the two differ at some event, and this finds the
 * first one.
 */
import { kindNames } from './events.ts';
import type { World } from './world.ts';

/** Steps between two progress reports. */
const STEPS_PER_SIGN = 4_096;

/** The first event at which two runs of one plan differ. */
export interface Divergence {
  /** Number of the event. */
  readonly seq: number;
  /** The event of each world; `null`: the world had already ended. */
  readonly a: DivergingEvent | null;
  readonly b: DivergingEvent | null;
  /** The difference in a sentence. */
  readonly message: string;
}

/** The event with this number in one of the worlds. */
export interface DivergingEvent {
  /** Virtual microseconds. */
  readonly at: number;
  readonly host: number;
  readonly kind: string;
  readonly digest: number;
}

/**
 * Runs two worlds to their end.
 * @param makeA makes a world
 * @param makeB makes another, of the same plan
 * @param onProgress called with the virtual time every few thousand steps
 * @returns `null` if they agree in every event
 */
export function lockstep(
  makeA: () => World,
  makeB: () => World,
  onProgress?: (virtualUs: number) => void,
): Divergence | null {
  const a = makeA();
  const b = makeB();
  for (let steps = 1; ; steps += 1) {
    if (onProgress !== undefined && steps % STEPS_PER_SIGN === 0) onProgress(a.nowUs);
    const moreA = a.step();
    const moreB = b.step();
    if (!moreA && !moreB) return a.agreesWith(b) ? null : diverged(a, b, true, true);
    if (moreA !== moreB || !a.agreesWith(b)) return diverged(a, b, moreA, moreB);
  }
}

function eventOf(world: World): DivergingEvent {
  return {
    at: world.lastAt,
    host: world.lastHost,
    kind: kindNames[world.lastKind] ?? 'none',
    digest: world.lastDigest,
  };
}

function diverged(a: World, b: World, hasA: boolean, hasB: boolean): Divergence {
  const seq = Math.max(a.events, b.events);
  const eventA = hasA ? eventOf(a) : null;
  const eventB = hasB ? eventOf(b) : null;
  return { seq, a: eventA, b: eventB, message: `event ${seq}: ${difference(eventA, eventB)}` };
}

function difference(a: DivergingEvent | null, b: DivergingEvent | null): string {
  if (a === null || b === null) {
    const there = a ?? b;
    const which = a === null ? 'second' : 'first';
    return there === null ? 'both runs had ended' : `only the ${which} run had one, ${words(there)}`;
  }
  const same = a.at === b.at && a.host === b.host && a.kind === b.kind && a.digest === b.digest;
  if (same)
    return `${words(a)} was the same input in both runs, but node ${a.host} did not observe the same afterwards`;
  return `${words(a)} in the first run, ${words(b)} in the second`;
}

function words(event: DivergingEvent): string {
  return `${event.kind} on node ${event.host} at ${event.at} us (payload ${(event.digest >>> 0).toString(16).padStart(8, '0')})`;
}
