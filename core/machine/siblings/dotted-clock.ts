/**
 * Dotted version vectors (Preguiça, Baquero, Almeida, Fonte, Gonçalves 2010; Almeida and others 2014). Each
 * write has a name of its own, its *dot*: (actor, counter). A clock holds the highest known counter of each
 * actor. The context of a write is its causal past, and does not contain its dot. So two writes with the same
 * past stay concurrent. With plain version vectors, the second would replace the first.
 *
 * The machine assigns counters when it applies a write: one after another for each actor and key. Deletes
 * take one, too, so no counter is used twice.
 */
import { defined } from '../../assert.ts';
import { byCodeUnit } from '../../text/by-code-unit.ts';
import type { Context } from './operations.ts';

/**
 * The highest known counter of each actor, in code unit order of actors. An array, because a clock has at
 * most 64 actors, and messages and responses can contain the array without a copy.
 */
export type VersionClock = Context['clock'];

/** The name of a write. */
export interface Dot {
  readonly actor: string;
  readonly counter: number;
}

/** The highest counter of an actor in a clock; 0 if it has none. */
export function counterOf(clock: VersionClock, actor: string): number {
  for (const entry of clock) if (entry[0] === actor) return entry[1];
  return 0;
}

export function covers(clock: VersionClock, { actor, counter }: Dot): boolean {
  return counter <= counterOf(clock, actor);
}

/** Whether `b` covers all writes that `a` covers. */
export function isWithin(a: VersionClock, b: VersionClock): boolean {
  for (const entry of a) if (entry[1] > counterOf(b, entry[0])) return false;
  return true;
}

export function withDot(clock: VersionClock, actor: string, counter: number): VersionClock {
  const grown: (readonly [actor: string, counter: number])[] = [];
  for (const entry of clock) if (entry[0] < actor) grown.push(entry);
  grown.push([actor, counter]);
  for (const entry of clock) if (entry[0] > actor) grown.push(entry);
  return grown;
}

/** The clock of a context; `null` if the value is not a context. */
export function clockOf(context: unknown): { readonly key: string; readonly clock: VersionClock } | null {
  if (typeof context !== 'object' || context === null) return null;
  const { key, clock } = context as { readonly key?: unknown; readonly clock?: unknown };
  if (typeof key !== 'string' || !Array.isArray(clock)) return null;
  const entries = clock as unknown[];
  for (let i = 0; i < entries.length; i += 1) if (!isEntry(entries[i])) return null;
  const known = inOrder(entries as VersionClock);
  for (let i = 1; i < known.length; i += 1) if (actorAt(known, i) === actorAt(known, i - 1)) return null;
  return { key, clock: known };
}

const actorAt = (clock: VersionClock, at: number): string => defined(clock[at], 'a clock has no gaps')[0];

function isEntry(entry: unknown): boolean {
  if (!Array.isArray(entry) || entry.length !== 2) return false;
  const [actor, counter] = [entry[0] as unknown, entry[1] as unknown];
  return typeof actor === 'string' && Number.isSafeInteger(counter) && (counter as number) >= 1;
}

/** Clients usually send a context back as they got it. Then it is in order. */
function inOrder(clock: VersionClock): VersionClock {
  for (let i = 1; i < clock.length; i += 1) {
    if (actorAt(clock, i) < actorAt(clock, i - 1)) return [...clock].sort(([a], [b]) => byCodeUnit(a, b));
  }
  return clock;
}
