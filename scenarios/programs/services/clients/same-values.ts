/**
 * Gives a request the values of earlier ones. A transfer needs the product and the location of one receipt,
 * although it may call them `sku` and `from`.
 */
import type { HttpCall } from './http-calls.ts';
import type { Known } from './known-values.ts';
import { wordsInName } from './known-values.ts';
import { thingNamesIn, valueAt } from './response-values.ts';

/** A text, a number, or what stands in for one, in a request. */
export interface Field {
  readonly at: readonly string[];
  /** An item of a list has the name of the list. */
  readonly name: string;
  /** @see HttpCall.kinds */
  readonly kind: string | undefined;
  readonly value: unknown;
  readonly isNumber: boolean;
}

/** The keywords of a schema, by their usual names. */
export interface Limits {
  readonly enum?: readonly unknown[];
  readonly pattern?: string;
  readonly format?: string;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minimum?: number;
  readonly maximum?: number;
}

/** These tell the usual formats apart: a UUID, an address, a URL, a date and a time. */
const FORMS = [/^[\da-f]{8}-[\da-f-]{27}$/i, /@/, /:\/\//, /^\d{4}-\d\d-\d\d/, /\d:\d\d/];
/** Such a name says nothing without its thing. */
const PLAIN = /^(id|uuid|name|code|key|slug|number|type|title)$/;
const SENDER = /^(from|source|src|origin|sender|payer|debit)$/;
const RECEIVER = /^(to|target|dest|destination|dst|receiver|recipient|payee|beneficiary|credit)$/;
/** More of these is no supply of anything. */
const NO_AMOUNT =
  /^(id|number|code|price|cost|fee|rate|tax|discount|percent|min|minimum|threshold|reserved|version|year|month|day|priority|position|status|type)$/;

/** @param thing what the route is about: the `code` in `POST /warehouses` is a `warehouse code` */
export function fieldsIn({ path, query, body, kinds = {} }: HttpCall, thing: string): readonly Field[] {
  const within = (value: unknown, at: readonly string[]): readonly Field[] => {
    const isBlank = typeof value === 'object' && value !== null && ('$known' in value || '$from' in value);
    if (!isBlank && typeof value !== 'string' && typeof value !== 'number')
      return Object.entries(value ?? {}).flatMap(([key, inner]) => within(inner, [...at, key]));
    const names = at.slice(1).filter((key) => !/^\d+$/.test(key));
    const own = names.at(-1) ?? '';
    const owner = thingNamesIn(names.slice(0, -1)).at(-1) ?? thing;
    const name = PLAIN.test(own) ? `${owner} ${own}` : own;
    const kind = Object.hasOwn(kinds, own) ? kinds[own] : undefined;
    const isNumber = typeof (isBlank ? (value as Partial<Known>).otherwise : value) === 'number';
    return [{ at, name, kind, value, isNumber }];
  };
  return Object.entries({ path, query, body }).flatMap(([part, value]) => within(value, [part]));
}

export function withValue<T>(holder: T, [key, ...rest]: readonly string[], value: unknown): T {
  if (key === undefined) return value as T;
  const inner = withValue((holder as Record<string, unknown>)[key], rest, value);
  return (Array.isArray(holder) ? holder.with(Number(key), inner) : { ...holder, [key]: inner }) as T;
}

/** A number that says how much, not which one. */
export function isAmount({ at, name, value }: Field): boolean {
  const isOfBody = at[0] === 'body' && !/^\d+$/.test(at.at(-1) ?? '');
  return isOfBody && typeof value === 'number' && !wordsInName(name).some((word) => NO_AMOUNT.test(word));
}

/** Whether its name says that something goes there. That side needs no stock and no funds. */
export function isReceiver(name: string): boolean {
  return wordsInName(name).some((word) => RECEIVER.test(word));
}

/** How sure it is that two fields hold the same sort of value. 0: nothing says so. */
export function likeness(a: Field, b: Field): number {
  if (isAmount(a) || isAmount(b)) return 0;
  const isSameKind = a.kind !== undefined && a.kind === b.kind;
  // An id is no name, and no code.
  if ((isId(a) && isLabel(b)) || (isLabel(a) && isId(b))) return 0;
  const isOtherKind = a.kind !== undefined && b.kind !== undefined && !isSameKind;
  if (wordsInName(a.name).join('') === wordsInName(b.name).join('')) return isSameKind ? 6 : 5;
  const [own = '', other = ''] = [a, b].map(({ name }) => subjectOf(name));
  if (own !== '' && own === other) return isOtherKind ? 1 : 3 + Number(isSameKind);
  if (isSameKind) return 2;
  // A bare `from` may be anything.
  const mayFit = a.isNumber === b.isNumber && a.kind === b.kind;
  return mayFit && (own === '' || other === '') ? 1 : 0;
}

function isId({ name }: Field): boolean {
  return /^(uu)?id$/.test(wordsInName(name).at(-1) ?? '');
}

function isLabel(field: Field): boolean {
  return !isId(field) && PLAIN.test(wordsInName(field.name).at(-1) ?? '');
}

/** `account` for `sourceAccountId`. */
function subjectOf(name: string): string {
  return wordsInName(name)
    .filter((word) => !SENDER.test(word) && !RECEIVER.test(word) && !PLAIN.test(word))
    .join('');
}

/** The values that a field may take, the likeliest first. @param requests the earlier ones, the best first */
export function valuesFor(field: Field, requests: readonly (readonly Field[])[]): readonly unknown[] {
  const alike = requests
    .flat()
    .map((one) => ({ value: one.value, score: likeness(field, one) }))
    .filter(({ score }) => score > 0)
    .toSorted((a, b) => b.score - a.score);
  return [...new Map(alike.map(({ value }) => [JSON.stringify(value), value])).values()];
}

/** Two fields never take the same value: a service refuses a transfer from a place to itself. */
export function withSameValues(
  call: HttpCall,
  fields: readonly Field[],
  requests: readonly (readonly Field[])[],
): HttpCall {
  /** By each value that a field has taken: the one that it has given up. */
  const taken = new Map<string, unknown>();
  let filled = call;
  for (const field of fields.toSorted((a, b) => Number(isReceiver(a.name)) - Number(isReceiver(b.name)))) {
    // Counters give the same id to things of different sorts.
    const keyOf = (value: unknown): string =>
      JSON.stringify([typeof value === 'number' ? subjectOf(field.name) : '', value]);
    const value =
      valuesFor(field, requests).find((one) => !taken.has(keyOf(one))) ?? taken.get(keyOf(field.value));
    if (value === undefined) continue;
    taken.set(keyOf(value), field.value);
    filled = withValue(filled, field.at, value);
  }
  return filled;
}

/** The requests that share most with these fields come first. Among equals, the order stays. */
export function mostAlikeFirst(
  fields: readonly Field[],
  requests: readonly (readonly Field[])[],
): readonly (readonly Field[])[] {
  return requests
    .map((one) => ({
      one,
      shared:
        one.filter((other) => fields.some((field) => likeness(field, other) > 1)).length +
        Number(one.some(isAmount) && fields.some(isAmount)),
    }))
    .toSorted((a, b) => b.shared - a.shared)
    .map(({ one }) => one);
}

const WRITES_MAX = 4;
/** The service may have changed, so one call in so many keeps its own values. */
const OWN_EVERY = 4;

/** The successful writes of one client. A route that refuses its drawn values gets theirs. */
export class EarlierWrites {
  /** By route, the newest first. */
  readonly #writes = new Map<string, readonly (readonly Field[])[]>();
  /** By the routes that have refused their own values: their calls since then. */
  readonly #calls = new Map<string, number>();

  /** @returns the same object if it keeps its values */
  fill(route: string, call: HttpCall, thing: string): HttpCall {
    const count = this.#calls.get(route);
    if (count === undefined) return call;
    this.#calls.set(route, count + 1);
    if ((count + 1) % OWN_EVERY === 0) return call;
    const fields = fieldsIn(call, thing).filter(({ at }) => at[0] === 'body');
    const others = [...this.#writes].flatMap(([other, writes]) => {
      const first = count % writes.length;
      return other === route ? [] : [...writes.slice(first), ...writes.slice(0, first)];
    });
    const filled = withValuesOf(mostAlikeFirst(fields, others), call, fields, thing);
    // A request that breaks the document may get a 500, and the service would be blamed for it.
    const broken = fields.filter((field) => !fits(valueAt(filled, field.at), field, call));
    return broken.reduce((one, { at, value }) => withValue(one, at, value), filled);
  }

  /** @param hasOwnValues whether `fill` has left it alone */
  learn(route: string, call: HttpCall, thing: string, status: number, hasOwnValues: boolean): void {
    if (status < 300) {
      const writes = [fieldsIn(call, thing), ...(this.#writes.get(route) ?? [])];
      this.#writes.set(route, writes.slice(0, WRITES_MAX));
      if (hasOwnValues) this.#calls.delete(route);
    } else if (mayLackData(status) && !this.#calls.has(route)) this.#calls.set(route, 0);
  }
}

/** @param writes the best first. It gives all that it can, because its values belong together */
function withValuesOf(
  writes: readonly (readonly Field[])[],
  call: HttpCall,
  fields: readonly Field[],
  thing: string,
): HttpCall {
  const [best = []] = writes;
  const isInBest = (field: Field): boolean => best.some((one) => likeness(field, one) > 1);
  const withBest = withSameValues(call, fields.filter(isInBest), [best]);
  // The other fields take other values: the target of a transfer is not its source.
  const filled = fieldsIn(withBest, thing).filter(isInBest);
  const open = fields.filter((field) => !filled.some((one) => isTaken(field, one)));
  const otherValues = writes.map((one) =>
    one.filter(({ value }) => !best.some((its) => its.value === value)),
  );
  // No amount is higher than what that write has supplied.
  const supply = Math.max(...best.filter(isAmount).map(({ value }) => Number(value)));
  return fields
    .filter((field) => isAmount(field) && supply > 0 && Number(field.value) > supply)
    .reduce((one, { at }) => withValue(one, at, supply), withSameValues(withBest, open, otherValues));
}

/** Whether a field may take this value in place of its drawn one. */
function fits(value: unknown, { at, value: drawn }: Field, { limits = {} }: HttpCall): boolean {
  const name = at.findLast((key) => !/^\d+$/.test(key)) ?? '';
  const {
    enum: choices,
    pattern,
    format,
    ...bounds
  } = Object.hasOwn(limits, name) ? (limits[name] ?? {}) : {};
  const { minLength = 0, maxLength = Infinity, minimum = -Infinity, maximum = Infinity } = bounds;
  if (typeof value !== typeof drawn || choices?.includes(value) === false) return false;
  if (typeof value === 'number')
    return value >= minimum && value <= maximum && (Number.isInteger(value) || !Number.isInteger(drawn));
  const text = String(value);
  const hasForm = format === undefined || FORMS.every((form) => form.test(text) === form.test(String(drawn)));
  return hasForm && text.length >= minLength && text.length <= maxLength && matches(text, pattern);
}

function matches(text: string, pattern = ''): boolean {
  try {
    return new RegExp(pattern, pattern.includes('\\p{') ? 'u' : '').test(text);
  } catch {
    // Documents have patterns of other languages, too.
    return false;
  }
}

function isTaken(drawn: Field, filled: Field): boolean {
  return drawn.at.join() === filled.at.join() && drawn.value !== filled.value;
}

/** Whether other data might turn this refusal into a success. */
function mayLackData(status: number): boolean {
  return [400, 402, 403, 404, 409, 412, 422, 423, 424, 500].includes(status);
}
