/**
 * The values that one client has seen in its calls of routes, such as ids, for its later calls. A value is
 * kept by the name of its field, and by that name with its owner: the `id` in the answer of `POST /users` is
 * a `userid`, and so is a field `user_id` anywhere.
 */
import { fieldValuesIn, fillIn, singular, thingNamesIn } from './response-values.ts';

/** A quarter of the calls take what others have made, so that clients compete. */
const BOLD_EVERY = 4;
/** The lowest bits of a pick choose the manner, and the higher ones the value. */
const MANNERS = 8;

/** Stands in a planned request for a value that is known only in the run. */
export interface Known {
  /** Where to look, best first. */
  readonly $known: readonly string[];
  /** Chooses among several values. */
  readonly pick: number;
  readonly otherwise: unknown;
}

/** Stands before the keys of what the login has returned. No response replaces those values. */
export const FROM_LOGIN = '$';

/** The newest values of each key are kept. */
const KEPT = 8;
const LIMITS = { depth: 6, items: KEPT };
const TEXT_MAX = 4_096;

/** The things that a path is about: its last names, in the singular. `/users/{id}/posts` is about posts. */
export function ownersOf(path: string): readonly string[] {
  const last = path
    .replace(/(\/\{[^/]*\})*\/?$/, '')
    .split('}')
    .at(-1)!;
  return last
    .split('/')
    .filter((name) => name !== '')
    .map(singular);
}

/** Each in the singular. */
export function wordsInName(name: string): readonly string[] {
  return name.split(/[ _-]|(?<=[a-z])(?=[A-Z])/).map(singular);
}

/** Where a field or a parameter finds its value, best first. */
export function keysOf(name: string, owner: string): readonly string[] {
  const own = singular(name);
  const thing = singular(owner);
  const isId = /^(uu|gu)?id$/.test(own);
  const keys = isId ? [thing + own, `${thing}id`, `${thing}uuid`, own] : [thing + own, own];
  // `sourceAccountId` is an `accountId`.
  const words = wordsInName(name);
  const endings = words.slice(1, -1).map((_, i) => words.slice(i + 1).join(''));
  // A parameter `{user}`, or a field `authorId`, may take any id.
  return [...new Set([...keys, ...endings, ...(own.endsWith('id') ? ['id'] : [`${own}id`])])];
}

/** Whether a drawn value stands in for one that no answer has given. */
export function hasGuess(planned: object, filled: { readonly [name: string]: unknown }): boolean {
  return Object.entries(planned).some(([name, one]) => (one as Known | null)?.otherwise === filled[name]);
}

export class KnownValues {
  /** By key, oldest first: what this client has made, and all that it has seen. */
  readonly #made = new Map<string, readonly unknown[]>();
  readonly #seen = new Map<string, readonly unknown[]>();

  /** @param isMade whether the call has created what `data` describes */
  learn(data: unknown, owners: readonly string[], isMade: boolean): void {
    for (const { holder, name, value } of fieldValuesIn(data, LIMITS)) {
      if (typeof value === 'string' && value.length > TEXT_MAX) continue;
      let nearest = owners;
      let isNew = isMade;
      for (const thing of thingNamesIn(holder).map(singular)) {
        // A new thing may refer to old ones, such as its author.
        isNew &&= nearest.includes(thing);
        nearest = nearest.includes(FROM_LOGIN) ? [thing, FROM_LOGIN + thing] : [thing];
      }
      const own = singular(name);
      for (const key of [own, ...nearest.map((owner) => owner + own)])
        for (const kept of isNew ? [this.#made, this.#seen] : [this.#seen])
          kept.set(key, [...(kept.get(key) ?? []).filter((one) => one !== value), value].slice(-KEPT));
    }
  }

  /** The newest values that the login has returned, by their keys. */
  ofLogin(): Record<string, unknown> {
    const own = [...this.#seen].filter(([key]) => key.startsWith(FROM_LOGIN));
    return Object.fromEntries(own.map(([key, values]) => [key.slice(FROM_LOGIN.length), values.at(-1)]));
  }

  /** Call it with the id of what was deleted. */
  forget(value: unknown, owners: readonly string[]): void {
    for (const kept of [this.#made, this.#seen])
      for (const [key, values] of kept)
        if (
          !key.startsWith(FROM_LOGIN) &&
          (typeof value === 'string' || owners.some((owner) => key.startsWith(owner)))
        )
          kept.set(
            key,
            values.filter((one) => one !== value),
          );
  }

  /**
   * Puts values in place of each `Known`.
   * @param deletes then it spares what others have made, if it can. That may be the user who is logged in
   */
  filled(planned: unknown, deletes: boolean): unknown {
    return fillIn<Known>(planned, '$known', (known) => this.#choose(known, deletes));
  }

  #choose({ $known: keys, pick, otherwise }: Known, deletes: boolean): unknown {
    const isBold = pick % BOLD_EVERY === 0;
    for (const key of keys) {
      const made = this.#made.get(key) ?? [];
      const seen = this.#seen.get(key) ?? [];
      const spares = deletes && (made.length > 0 || !isBold);
      const values = spares || (made.length > 0 && !isBold) ? made : seen;
      if (values.length === 0) continue;
      // Half of the calls take the newest, because a token may be valid only once.
      const takesNewest = pick % MANNERS < MANNERS / 2;
      return takesNewest ? values.at(-1) : values[Math.floor(pick / MANNERS) % values.length];
    }
    return otherwise;
  }
}
