/** Traces an object or a value in the program back to the part of the request that it came from. */
import { isObject } from '../../../../../core/text/plain-data.ts';
import type { Json } from '../../../../../core/observe-requests.ts';
import type { Expected, Place } from '../observed.ts';
import { entriesOf, peek } from '../values.ts';

/** A place, and what the request has there. */
export interface Part {
  readonly place: Place;
  readonly value: Json | undefined;
}

/** The parts of a request, by the properties in which frameworks keep them. */
export const partNames: ReadonlyMap<string, string> = new Map([
  ['body', 'body'],
  ['payload', 'body'],
  ['query', 'query'],
  ['params', 'path'],
  ['headers', 'headers'],
  ['cookies', 'cookies'],
  ['signedCookies', 'cookies'],
  ['files', 'files'],
]);

const KEYS_MAX = 60;

export function childOf({ place, value }: Part, key: string): Part {
  const child = isObject(value) && Object.hasOwn(value, key) ? (value[key as never] as Json) : undefined;
  return { place: [...place, Array.isArray(value) ? '0' : key], value: child };
}

export class Sent {
  readonly #root: Part;
  /** By the text of a value, because a query has only texts. The holder comes with it. */
  readonly #leaves = new Map<string, { readonly part: Part; readonly holder: Part }[]>();
  readonly #objects: Part[] = [];
  readonly #keys = new Set<string>();
  readonly #known = new WeakMap<object, Part>();
  /** What frameworks call the request. */
  readonly #holders = new Set<object>();

  constructor({ parts }: Expected) {
    const headers = Object.entries(parts['headers'] ?? {}).map(([name, one]) => [name.toLowerCase(), one]);
    this.#root = { place: [], value: { ...parts, headers: Object.fromEntries(headers) } as Json };
    this.#index(this.#root);
  }

  #index(holder: Part): void {
    if (holder.place.length > 0 && !Array.isArray(holder.value)) this.#objects.push(holder);
    for (const key of Object.keys(holder.value as object)) {
      const part = childOf(holder, key);
      this.#keys.add(key);
      if (isObject(part.value)) this.#index(part);
      else if (isTelling(part.value)) {
        const text = String(part.value);
        this.#leaves.set(text, [...(this.#leaves.get(text) ?? []), { part, holder }]);
      }
    }
  }

  part(name: string): Part {
    return childOf(this.#root, name);
  }

  hasKey(key: string): boolean {
    return this.#keys.has(key);
  }

  /** From now on, this object stands for that part. */
  know(object: unknown, part: Part): void {
    if (isObject(object) && !this.#known.has(object)) this.#known.set(object, part);
  }

  addHolder(request: object): void {
    this.#holders.add(request);
  }

  isHolder(value: unknown): boolean {
    return this.#holders.has(value as object);
  }

  /** The only place that has this text or number. */
  leafOf(value: unknown): Part | undefined {
    const [first, ...more] = (isTelling(value) && this.#leaves.get(String(value))) || [];
    return more.every(({ part }) => String(part.place) === String(first!.part.place))
      ? first?.part
      : undefined;
  }

  /** The part that a framework has given as this object. */
  exactly(object: object): Part | undefined {
    return this.#known.get(object) ?? this.#heldAs(object);
  }

  /** The same, or the part of which it is a copy. */
  originOf(object: object): Part | undefined {
    const known = this.exactly(object);
    if (known !== undefined) return known;
    if (isHeaders(object)) return this.part('headers');
    return this.#holdsFiles(object) ? this.part('files') : this.#copied(object);
  }

  /** A parser of forms gives an object that has nothing but the uploads, by the names of their fields. */
  #holdsFiles(object: object): boolean {
    const names = Object.keys(this.part('files').value ?? {});
    if (names.length === 0) return false;
    const own = entriesOf(object, KEYS_MAX);
    return own.length === names.length && own.every(([name, file]) => names.includes(name) && isObject(file));
  }

  /** The same for a value that a validator checks. That is seldom anything but the request. */
  checkedAs(value: unknown): Part | undefined {
    if (!isObject(value)) return this.leafOf(value);
    const known = this.exactly(value);
    if (known !== undefined) return known;
    if (this.#isWhole(value)) return this.#root;
    return this.#copied(value) ?? this.#equal(value) ?? this.#blank(value);
  }

  #heldAs(object: object): Part | undefined {
    for (const holder of this.#holders)
      for (const [property, name] of partNames) if (peek(holder, property) === object) return this.part(name);
    return undefined;
  }

  #copied(object: object): Part | undefined {
    const votes = new Map<Part, number>();
    for (const [key, value] of entriesOf(object, KEYS_MAX)) {
      const leaves = (isTelling(value) && this.#leaves.get(String(value))) || [];
      for (const { part, holder } of leaves)
        if (part.place.at(-1) === key) votes.set(holder, (votes.get(holder) ?? 0) + 1);
    }
    // Programs mix the parameters of the path into the body.
    const weight = ([{ place }, count]: [Part, number]): number =>
      count + (place[0] === 'body' ? KEYS_MAX : 0);
    const [best] = [...votes].sort((a, b) => weight(b) - weight(a))[0] ?? [];
    // Each row that is found by an id in the path holds that id.
    return best?.place[0] === 'path' && entriesOf(object, KEYS_MAX).length > votes.get(best)!
      ? undefined
      : best;
  }

  #isWhole(value: object): boolean {
    if (this.isHolder(value)) return true;
    return [...partNames].some(([property, name]) => {
      const inner = peek(value, property);
      const part = isObject(inner) ? this.exactly(inner) : undefined;
      return part?.place.length === 1 && part.place[0] === name;
    });
  }

  #equal(object: object): Part | undefined {
    const has = ([key, value]: [string, unknown]): boolean => {
      const own = peek(object, key);
      return isObject(value) ? isObject(own) : !isObject(own) && String(own) === String(value);
    };
    return this.#objects.find(({ value }) => {
      const entries = Object.entries(value as object);
      return entries.length > 0 && entries.every(has);
    });
  }

  /** `{}`, or `{ name: body.name }` for a body without a name. */
  #blank(object: object): Part | undefined {
    const entries = entriesOf(object, KEYS_MAX);
    if (Array.isArray(object) || entries.some(([, value]) => value !== undefined)) return undefined;
    const body = this.part('body');
    if (body.value === undefined) return this.part('query');
    return entries.length > 0 || Object.keys(body.value ?? {}).length === 0 ? body : undefined;
  }
}

/** Each request of a client has these two, so they also show a copy that has no value of the search. */
function isHeaders(object: object): boolean {
  return ['host', 'user-agent'].every((name) => typeof peek(object, name) === 'string');
}

/** Any object may hold `true`, 1 or an empty text. */
function isTelling(value: unknown): value is string | number {
  return typeof value === 'string'
    ? value.length > 1
    : typeof value === 'number' && value !== 0 && value !== 1;
}
