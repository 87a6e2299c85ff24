/** Chooses second requests whose arguments meet those of a first one. */
import assert from 'node:assert';
import { firstOfEach, madeAt } from '../../../../properties/map-entries.ts';
import { type Fields, type Value, areNamedAlike, fieldsOf, labelOf, USER, withFields } from './fields.ts';
import { exampleOf, type Instance, type Operation, type Sample } from './operations.ts';
import { type Position, type Request, isBefore } from '../plan/trial.ts';
import { areOfOneKind, mirrorOfUsers } from './users.ts';

const OF_SAME_OPERATION_MAX = 7;
const OF_OTHER_OPERATION_MAX = 5;
const VARIED_FIELDS_MAX = 3;
/** Ladders use lower numbers. */
export const PARTNER_NUMBER = 999;

/**
 * The request with new values in its unique fields. They keep their form, so they stay valid.
 * @param number tells the new values of several requests apart, up to 999
 */
export function renewed(request: Request, { unique }: Pick<Operation, 'unique'>, number: number): Request {
  const fields = fieldsOf(request);
  const renew = (text: string): string => {
    if (/^[\da-f-]{16,}$/i.test(text)) return text.slice(0, -4) + (0xe000 + number).toString(16);
    return /\d/.test(text)
      ? text.replace(/\d+(?=\D*$)/, String(9_000 + number))
      : text.replace(/^\w*/, `$&${number}`);
  };
  return withFields(
    request,
    new Map(unique.flatMap((name) => (fields.has(name) ? [[name, renew(String(fields.get(name)))]] : []))),
  );
}

/**
 * The same request again, by another user, for another row of the same parent, and with its roles swapped.
 */
export function partnersOfSameOperation(
  sample: Sample,
  operation: Operation,
  all: readonly Operation[],
): readonly Request[] {
  const { request, start, refused } = sample;
  const again = renewed(request, operation, PARTNER_NUMBER);
  const fields = fieldsOf(request);
  const chosen = [...fields]
    .filter(([name]) => !operation.unique.includes(name))
    .sort(([a], [b]) => rankOf(a) - rankOf(b));
  const varied = chosen
    .flatMap(([name, own]) =>
      otherValues(name, own, start, operation, all)
        .slice(0, 1)
        .map((value) => withFields(again, new Map([[name, value]]))),
    )
    .slice(0, VARIED_FIELDS_MAX);
  // The row of the next request may be there already, while earlier requests have used theirs up.
  const next = operation.instances.filter(({ position }) => isBefore(start, position)).slice(0, 1);
  const others = [
    ...next,
    ...nearest(operation.instances, start).slice(0, fields.size === 0 ? OF_SAME_OPERATION_MAX : 2),
  ].map((one) => renewed(one.request, operation, PARTNER_NUMBER));
  const partners = [
    ...(refused === undefined ? [] : [refused]),
    // Swapped roles meet the same rows as a repeat, and also show cycles and deadlocks.
    ...mirrorsOf(sample, operation, all).slice(0, 2),
    // The jobs of two equal edits leave the same in either order.
    ...(operation.hasJobs && /^(PUT|PATCH) /.test(operation.name)
      ? [otherEditOf(sample, operation, all)]
      : []),
    again,
    ...others.slice(0, 1),
    ...varied,
    ...others,
  ];
  const distinct = withoutAlike(partners, operation).slice(0, OF_SAME_OPERATION_MAX - 1);
  if (again === request || sample !== operation.samples[0]) return distinct;
  return operation.checksUnique ? [request, ...distinct] : [...distinct, request];
}

/** The request with its roles swapped: those of two users, or of two arguments of one kind. */
export function mirrorsOf(
  { request, start }: Sample,
  operation: Operation,
  all: readonly Operation[],
): readonly Request[] {
  const again = renewed(request, operation, PARTNER_NUMBER);
  const chosen = [...fieldsOf(request)]
    .filter(([name]) => !operation.unique.includes(name))
    .sort(([a], [b]) => rankOf(a) - rankOf(b));
  const swaps = chosen.flatMap(([one, value], i) =>
    chosen
      .slice(i + 1)
      .filter(([, otherValue]) => value !== otherValue)
      .map(([other, otherValue]) => ({ one, value, other, otherValue })),
  );
  const swap =
    swaps.find(({ one, other }) => mayShare(operation, one, operation, other, all)) ??
    swaps.find(
      ({ one, value, other, otherValue }) =>
        ![one, other].includes(USER) && areOfOneKind(value, otherValue, all),
    );
  const swapped =
    swap &&
    withFields(
      again,
      new Map([
        [swap.one, swap.otherValue],
        [swap.other, swap.value],
      ]),
    );
  return [mirrorOfUsers(again, start, all), swapped].flatMap((one) => one ?? []);
}

/** The request with other values for the same row: a second edit. */
export function otherEditOf(
  { request, start }: Sample,
  operation: Operation,
  all: readonly Operation[],
): Request {
  const values = [...fieldsOf(request)]
    .filter(([name]) => name.startsWith('body') && rankOf(name) === 2 && !operation.unique.includes(name))
    .map(([name, value]): [string, Value] => [
      name,
      otherValues(name, value, start, operation, all)[0] ?? (typeof value === 'number' ? value + 1 : value),
    ]);
  return withFields(renewed(request, operation, PARTNER_NUMBER), new Map(values));
}

/**
 * A request of the other operation for the same rows: by the same user, by another one, and as the walk has
 * it.
 */
export function partnersOfOtherOperation(
  sample: Sample,
  operation: Operation,
  other: Operation,
  all: readonly Operation[],
): readonly Request[] {
  const fields = fieldsOf(sample.request);
  const near = nearest(other.instances, sample.start);
  const [nearestOne] = near;
  assert(nearestOne !== undefined, 'an operation is made from its requests');
  const base = renewed(
    (near.find(({ hasSucceeded }) => hasSucceeded) ?? nearestOne).request,
    other,
    PARTNER_NUMBER,
  );
  // A field that never changes, such as the name of an action, keeps its value.
  const isFixed = (name: string): boolean =>
    name.startsWith('body') &&
    other.instances.length > 2 &&
    other.instances.every((one) => one.fields.get(name) === nearestOne.fields.get(name));
  const choices = [...fieldsOf(base).keys()]
    .filter((name) => !isFixed(name))
    .flatMap((name) => {
      const isAlike = (own: string): boolean => labelOf(own, sample.request) === labelOf(name, base);
      const candidates = [...fields].filter(([own]) => (own === USER) === (name === USER));
      const [value, ...more] = [
        ...candidates.filter(([own]) => isAlike(own)),
        ...candidates.filter(([own]) => !isAlike(own) && mayShare(operation, own, other, name, all)),
      ].map(([, one]) => one);
      return value === undefined ? [] : [{ name, value, more }];
    });
  const chosen = choices.filter(({ name }) => !other.unique.includes(name));
  const valuesOf = (some: typeof choices): Fields => new Map(some.map(({ name, value }) => [name, value]));
  const aligned = withFields(base, valuesOf(chosen));
  const crossed = chosen.flatMap(({ name, more }) =>
    more.map((value) => withFields(aligned, new Map([[name, value]]))),
  );
  const own = fields.get(USER);
  const stranger = own === undefined ? [] : otherValues(USER, own, sample.start, other, all).slice(0, 1);
  const byStranger = stranger.map((user) => withFields(aligned, new Map([[USER, user]])));
  const partners = withoutAlike([aligned, ...crossed.slice(0, 2), ...byStranger, base], other);
  // Two routes may compete for one new name or address. The id of a request is never shared.
  const names = choices.filter(
    ({ name }) => other.unique.includes(name) && /name|mail|slug|code|title/.test(labelOf(name, base)),
  );
  return [...partners, ...(names.length > 0 ? [withFields(aligned, valuesOf(names))] : [])].slice(
    0,
    OF_OTHER_OPERATION_MAX,
  );
}

/**
 * How far a partner is from the things of a request. A part of its path that the request lacks may name
 * nothing in this state. The removal of a thing that the body refers to is the closest.
 */
export function distanceOf(request: Request, partner: Request, operation: Operation): number {
  const own = [...fieldsOf(request)];
  const has = (value: Value, place: string): boolean =>
    own.some(([name, one]) => name.startsWith(place) && String(one) === String(value));
  const targets = [...fieldsOf(partner)].flatMap(([name, value]) => (name.startsWith('path') ? [value] : []));
  const isFixed = (value: Value): boolean =>
    operation.instances.length > 1 &&
    operation.instances.every(({ fields }) => [...fields.values()].includes(value));
  const unknown = targets.filter((value) => !has(value, '') && !isFixed(value));
  const removesReference =
    removes(operation) && targets.slice(-1).some((value) => has(value, 'body') && !has(value, 'path'));
  return unknown.length - Number(removesReference);
}

export function removes({ name }: Operation): boolean {
  return /delete|remove|archive|cancel|leave/i.test(name);
}

/** Who asks and which row is meant decide more than the rest. */
function rankOf(field: string): number {
  if (field === USER) return 0;
  return field.startsWith('path') || /id$|user|name$/i.test(field) ? 1 : 2;
}

/** The earlier of two comes first, because its ids exist already. */
function nearest(instances: readonly Instance[], { call }: Position): readonly Instance[] {
  const distance = ({ position }: Instance): number =>
    position.call <= call ? call - position.call : 4 * (position.call - call);
  return instances.toSorted((a, b) => distance(a) - distance(b));
}

/** The other values that the walk has for a field, the nearest first. */
export function otherValues(
  name: string,
  value: Value,
  at: Position,
  operation: Operation,
  all: readonly Operation[],
): readonly Value[] {
  const label = labelOf(name, exampleOf(operation));
  const valuesIn = (
    instances: readonly Instance[],
    isWanted: (field: string, request: Request) => boolean,
  ): Value[] =>
    nearest(instances, at).flatMap(({ fields, request }) =>
      [...fields].flatMap(([field, one]) => (isWanted(field, request) ? [one] : [])),
    );
  const isName = name === USER || rankOf(name) === 1;
  const values = isName
    ? valuesIn(
        all.flatMap(({ instances }) => instances),
        // A field of the body may be called `user`, too.
        (field, request) => (field === USER) === (name === USER) && labelOf(field, request) === label,
      )
    : valuesIn(operation.instances, (field) => field === name);
  return [...new Map(values.map((one) => [String(one), one])).values()].filter(
    (one) => String(one) !== String(value),
  );
}

/**
 * Whether two fields name the same sort of thing: they, or fields with their labels, have had the same value.
 * For a part of a path, a like name is enough.
 */
export function mayShare(
  operation: Operation,
  field: string,
  other: Operation,
  otherField: string,
  all: readonly Operation[],
): boolean {
  const valuesOf = (own: Operation, name: string): ReadonlySet<string> =>
    valuesByLabel(name.startsWith('path') ? all : own).get(labelOf(name, exampleOf(own))) ?? new Set();
  if (field === USER || otherField === USER) return false;
  const some = valuesOf(operation, field);
  const others = valuesOf(other, otherField);
  return (
    [...some].some((value) => others.has(value)) ||
    ([field, otherField].some((name) => name.startsWith('path')) &&
      areNamedAlike(field, exampleOf(operation), otherField, exampleOf(other)))
  );
}

/** An API has thousands of pairs, and each asks for these. */
const labelled = new WeakMap<object, ReadonlyMap<string, ReadonlySet<string>>>();

function valuesByLabel(
  operations: Operation | readonly Operation[],
): ReadonlyMap<string, ReadonlySet<string>> {
  const known = labelled.get(operations);
  if (known !== undefined) return known;
  const values = new Map<string, Set<string>>();
  for (const { fields, request } of [operations].flat().flatMap(({ instances }) => instances))
    for (const [name, value] of fields)
      if (typeof value !== 'boolean')
        madeAt(values, labelOf(name, request), () => new Set()).add(String(value));
  labelled.set(operations, values);
  return values;
}

/** Requests that differ only in unique fields do the same. */
function withoutAlike(requests: readonly Request[], operation: Operation): readonly Request[] {
  const blank = new Map(operation.unique.map((name) => [name, '']));
  return firstOfEach(requests, (request) => {
    const blanked = withFields(request, blank);
    return JSON.stringify([blanked.http?.target, [...fieldsOf(blanked)], blanked.http?.body]);
  });
}
