/**
 * The values that one client has seen in its calls of routes, such as ids, for its later calls. A value is
 * kept by the name of its field, and by that name with its owner: the `id` in the answer of `POST /users` is
 * a `userid`, and so is a field `user_id` anywhere.
 */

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

/** Stands in a planned request for an uploaded file. */
export const FILE = '$file';

/** Stands before the keys of what the login has returned. No response replaces those values. */
export const FROM_LOGIN = '$';

/** The newest values of each key are kept. */
const KEPT = 8;
const DEPTH_MAX = 6;
const TEXT_MAX = 4_096;
/** Fields that wrap a result, and do not say what it is. */
export const WRAPPER = /^(data|items?|results?|rows|records|docs|list|content|payload|body|edges|nodes?)$/i;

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

/** Where a field or a parameter finds its value, best first. */
export function keysOf(name: string, owner: string): readonly string[] {
  const [own, thing] = [singular(name), singular(owner)];
  const isId = /^(uu|gu)?id$/.test(own);
  const keys = isId ? [thing + own, `${thing}id`, `${thing}uuid`, own] : [thing + own, own];
  // A parameter `{user}`, or a field `authorId`, may take any id.
  return [...new Set([...keys, ...(own.endsWith('id') ? ['id'] : [`${own}id`])])];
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
  learn(data: unknown, owners: readonly string[], isMade: boolean, depth = 0): void {
    if (typeof data !== 'object' || data === null || depth > DEPTH_MAX) return;
    if (Array.isArray(data)) {
      for (const item of data.slice(0, KEPT)) this.learn(item, owners, isMade, depth + 1);
      return;
    }
    for (const [name, value] of Object.entries(data)) {
      const own = singular(name);
      // A new thing may refer to old ones, such as its author.
      if (typeof value === 'object' && WRAPPER.test(name)) this.learn(value, owners, isMade, depth + 1);
      else if (typeof value === 'object') {
        const inner = owners.includes(FROM_LOGIN) ? [own, FROM_LOGIN + own] : [own];
        this.learn(value, inner, isMade && owners.includes(own), depth + 1);
      } else if (isUseful(value))
        for (const key of [own, ...owners.map((owner) => owner + own)])
          for (const kept of isMade ? [this.#made, this.#seen] : [this.#seen])
            kept.set(key, [...(kept.get(key) ?? []).filter((one) => one !== value), value].slice(-KEPT));
    }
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
    if (typeof planned !== 'object' || planned === null) return planned;
    if (Array.isArray(planned)) return planned.map((one) => this.filled(one, deletes));
    if ('$known' in planned) return this.#valueOf(planned as Known, deletes);
    return Object.fromEntries(
      Object.entries(planned).map(([name, one]) => [name, this.filled(one, deletes)]),
    );
  }

  #valueOf({ $known: keys, pick, otherwise }: Known, deletes: boolean): unknown {
    const isBold = pick % BOLD_EVERY === 0;
    for (const key of keys) {
      const [made = [], seen = []] = [this.#made.get(key), this.#seen.get(key)];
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

function isUseful(value: unknown): boolean {
  return typeof value === 'number' || (typeof value === 'string' && value !== '' && value.length <= TEXT_MAX);
}

export function singular(name: string): string {
  const word = name.toLowerCase().replace(/[^a-z0-9]/g, '');
  return word.replace(/ies$/, 'y').replace(/(?<=ss|us|x|ch|sh)es$|(?<![su])s$/, '');
}
