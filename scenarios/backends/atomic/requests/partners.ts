/** Given a request A, proposes requests B that may race with it, such as the same booking by another user. */
import assert from 'node:assert';
import { mayIdentify, mayRemove } from '../../../../properties/programs/requests/name-hints.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { isBefore, type Position, type Request } from '../plan/trial.ts';
import { areNamedAlike, fieldsOf, labelOf, USER, withFields, type Fields, type Value } from './fields.ts';
import { exampleOf, type Instance, type Operation, type Place, type Sample } from './operations.ts';
import { areOfOneKind, mirrorOfUsers } from './users.ts';

/** The first partners vary so many fields. The other fields come after the requests of the walk. */
const FIRST_FIELDS = 3;
/** Ladders use other numbers. */
export const PARTNER_NUMBER = 999;

/**
 * The request with new values in its unique fields. They keep their form, so they stay valid.
 * @param number tells the new values of several requests apart, up to 8,000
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
  const varied = variableFieldsOf(request, operation).flatMap(([name, own]) =>
    otherValues(name, own, start, operation, all)
      .slice(0, 1)
      .map((value) => withFields(again, new Map([[name, value]]))),
  );
  // The row of the next request may be there already, while earlier requests have used theirs up.
  const next = operation.instances.filter(({ position }) => isBefore(start, position)).slice(0, 1);
  const others = [
    ...next,
    ...nearest(operation.instances, start).slice(0, fields.size === 0 ? undefined : 2),
  ].map((instance) => renewed(instance.request, operation, PARTNER_NUMBER));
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
    ...varied.slice(0, FIRST_FIELDS),
    ...others,
  ];
  const first = withoutAlike(partners, operation);
  const later = withoutAlike([...first, ...varied], operation).slice(first.length);
  if (again === request || sample !== operation.samples[0]) return [...first, ...later];
  // Only this copy has the same unique values.
  return [...first.toSpliced(operation.checksUnique ? 0 : 2 * FIRST_FIELDS, 0, request), ...later];
}

/** The request with its roles swapped: those of two users, or of two arguments of one kind. */
export function mirrorsOf(
  { request, start }: Sample,
  operation: Operation,
  all: readonly Operation[],
): readonly Request[] {
  const again = renewed(request, operation, PARTNER_NUMBER);
  const chosen = variableFieldsOf(request, operation);
  const swaps = chosen.flatMap(([name, value], i) =>
    chosen
      .slice(i + 1)
      .filter(([, otherValue]) => value !== otherValue)
      .map(([other, otherValue]) => ({ name, value, other, otherValue })),
  );
  const swap =
    swaps.find(({ name, other }) => mayShare(operation, name, operation, other, all)) ??
    swaps.find(
      ({ name, value, other, otherValue }) =>
        ![name, other].includes(USER) && areOfOneKind(value, otherValue, all),
    );
  const swapped =
    swap &&
    withFields(
      again,
      new Map([
        [swap.name, swap.otherValue],
        [swap.other, swap.value],
      ]),
    );
  return [mirrorOfUsers(again, start, all), swapped].flatMap((candidate) => candidate ?? []);
}

/** The request with other values for the same row: a second edit. */
export function otherEditOf(
  { request, start }: Sample,
  operation: Operation,
  all: readonly Operation[],
): Request {
  const values = [...fieldsOf(request)]
    .filter(
      ([name]) => name.startsWith('body') && !selects(name, operation) && !operation.unique.includes(name),
    )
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
    other.instances.every((instance) => instance.fields.get(name) === nearestOne.fields.get(name));
  const choices = [...fieldsOf(base).keys()]
    .filter((name) => !isFixed(name))
    .flatMap((name) => {
      const candidates = [...fields].filter(([own]) => (own === USER) === (name === USER));
      const isAlike = ([own]: [string, Value]): boolean =>
        labelOf(own, sample.request) === labelOf(name, base);
      const [value, ...more] = [
        ...candidates.filter(isAlike),
        ...candidates.filter((field) => !isAlike(field) && mayShare(operation, field[0], other, name, all)),
      ].map(([, own]) => own);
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
  // Two routes may compete for one new value. The id of a request is never shared.
  const competing = other.unique.flatMap((name) =>
    [...fields]
      .filter(
        ([own]) => !name.startsWith('header') && own !== USER && meet(operation, own, other, name, true),
      )
      .map(([, value]): [string, Value] => [name, value]),
  );
  const first = withoutAlike([aligned, ...crossed.slice(0, 2), ...byStranger, base], other);
  const rivals = [
    ...(competing.length > 1 ? [firstOfEach(competing, ([name]) => name)] : []),
    ...competing.map((field) => [field]),
  ];
  const later = withoutAlike([...first, ...crossed], other).slice(first.length);
  return [...first, ...rivals.map((values) => withFields(aligned, new Map(values))), ...later];
}

/**
 * How far a partner is from the things of a request. A part of its path that the request lacks may name
 * nothing in this state. The removal of a thing that the body refers to is the closest.
 */
export function distanceOf(request: Request, partner: Request, operation: Operation): number {
  const own = [...fieldsOf(request)];
  const has = (value: Value, place: string): boolean =>
    own.some(([name, given]) => name.startsWith(place) && String(given) === String(value));
  const targets = [...fieldsOf(partner)].flatMap(([name, value]) => (name.startsWith('path') ? [value] : []));
  const isFixed = (value: Value): boolean =>
    operation.instances.length > 1 &&
    operation.instances.every(({ fields }) => [...fields.values()].includes(value));
  const unknown = targets.filter((value) => !has(value, '') && !isFixed(value));
  const removesReference =
    removes(operation) && targets.slice(-1).some((value) => has(value, 'body') && !has(value, 'path'));
  return unknown.length - Number(removesReference);
}

export function removes(operation: Operation): boolean {
  return operation.removes === 'only' || mayRemove(operation.name);
}

/** Its fields without the unique ones. Who asks and which row is meant decide more than the rest. */
function variableFieldsOf(request: Request, operation: Operation): readonly [string, Value][] {
  const rankOf = (field: string): number =>
    field === USER ? 0 : selects(field, operation) ? 1 : mayIdentify(field) ? 2 : 3;
  return [...fieldsOf(request)]
    .filter(([name]) => !operation.unique.includes(name))
    .sort(([a], [b]) => rankOf(a) - rankOf(b));
}

function selects(field: string, { places }: Operation): boolean {
  return field.startsWith('path') || places?.get(field)?.some((place) => place.selects) === true;
}

/**
 * Whether two fields reach one column or key, and at least one of them chooses by it.
 * @param isNew the value is new in each request. Then a table is enough, if the column is not known
 */
function meet(
  operation: Operation,
  field: string,
  other: Operation,
  otherField: string,
  isNew = false,
): boolean {
  const isSame = (own: Place, theirs: Place): boolean =>
    own.area === theirs.area &&
    (own.selects || theirs.selects) &&
    (own.column === theirs.column || (isNew && [own.column, theirs.column].includes('')));
  const theirs = other.places?.get(otherField) ?? [];
  return operation.places?.get(field)?.some((own) => theirs.some((place) => isSame(own, place))) === true;
}

/** The earlier of two comes first, because its ids exist already. */
function nearest<I extends Instance>(instances: readonly I[], { call }: Position): readonly I[] {
  const distance = ({ position }: Instance): number =>
    position.call <= call ? call - position.call : 4 * (position.call - call);
  return instances.toSorted((a, b) => distance(a) - distance(b));
}

export function fieldNamesOf({ instances }: Operation): readonly string[] {
  return [...new Set(instances.flatMap(({ fields }) => [...fields.keys()]))];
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
  const isWanted = (other: Operation, field: string): boolean => {
    // A field of the body may be called `user`, too.
    if (name === USER || field === USER) return name === field;
    const isAlike = labelOf(field, exampleOf(other)) === label;
    return (
      (other === operation && field === name) ||
      meet(operation, name, other, field) ||
      (isAlike && (selects(name, operation) || mayIdentify(name)))
    );
  };
  const holders = all.flatMap((other) => {
    const wanted = fieldNamesOf(other).filter((field) => isWanted(other, field));
    return wanted.length === 0 ? [] : other.instances.map((instance) => ({ ...instance, wanted }));
  });
  const values = nearest(holders, at).flatMap(({ fields, wanted }) =>
    wanted.flatMap((field) => fields.get(field) ?? []),
  );
  return [...new Map(values.map((candidate) => [String(candidate), candidate])).values()].filter(
    (candidate) => String(candidate) !== String(value),
  );
}

/**
 * Whether two fields name the same sort of thing: they meet in the data, or have had the same value. Like
 * names add guesses to that, for values that a program hashes or looks up in its memory.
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
    meet(operation, field, other, otherField) ||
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
        values.getOrInsertComputed(labelOf(name, request), () => new Set()).add(String(value));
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
