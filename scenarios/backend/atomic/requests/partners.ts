/** Chooses second requests whose arguments meet those of a first one. */
import { madeAt } from '../../../../properties/map-entries.ts';
import type { Fields, Value } from './fields.ts';
import { areNamedAlike, fieldsOf, labelOf, USER, withFields } from './fields.ts';
import type { Instance, Kind, Sample } from './kinds.ts';
import type { Position, Request } from '../trial.ts';
import { isBefore } from '../trial.ts';

const [OF_SAME_KIND_MAX, OF_OTHER_KIND_MAX] = [7, 5];
const VARIED_FIELDS_MAX = 3;
/** Ladders use lower numbers. */
const PARTNER_NUMBER = 999;

/**
 * The request with new values in its unique fields. They keep their form, so they stay valid.
 * @param number tells the new values of several requests apart, up to 999
 */
export function renewed(request: Request, { unique }: Pick<Kind, 'unique'>, number: number): Request {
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
export function partnersOfSameKind(sample: Sample, kind: Kind, all: readonly Kind[]): readonly Request[] {
  const { request, start, refused } = sample;
  const again = renewed(request, kind, PARTNER_NUMBER);
  const fields = fieldsOf(request);
  const chosen = [...fields.keys()].filter((name) => !kind.unique.includes(name));
  const varied = chosen
    .sort((a, b) => rankOf(a) - rankOf(b))
    .flatMap((name) =>
      otherValues(name, fields.get(name)!, start, kind, all)
        .slice(0, 1)
        .map((value) => withFields(again, new Map([[name, value]]))),
    )
    .slice(0, VARIED_FIELDS_MAX);
  const swapped = chosen.flatMap((one, i) =>
    chosen
      .slice(i + 1)
      .filter((other) => fields.get(one) !== fields.get(other) && mayShare(kind, one, kind, other, all))
      .map((other) =>
        withFields(
          again,
          new Map([
            [one, fields.get(other)!],
            [other, fields.get(one)!],
          ]),
        ),
      ),
  );
  // The row of the next request may be there already, while earlier requests have used theirs up.
  const next = kind.instances.filter(({ position }) => isBefore(start, position)).slice(0, 1);
  const others = [
    ...next,
    ...nearest(kind.instances, start).slice(0, fields.size === 0 ? OF_SAME_KIND_MAX : 2),
  ].map((one) => renewed(one.request, kind, PARTNER_NUMBER));
  const partners = [
    ...(refused === undefined ? [] : [refused]),
    again,
    ...swapped.slice(0, 1),
    ...others.slice(0, 1),
    ...varied,
    ...others,
  ];
  const distinct = withoutAlike(partners, kind).slice(0, OF_SAME_KIND_MAX - 1);
  return again === request || sample !== kind.samples[0] ? distinct : [...distinct, request];
}

/**
 * A request of the other kind for the same rows: by the same user, by another one, and as the walk has it.
 */
export function partnersOfOtherKind(
  sample: Sample,
  kind: Kind,
  other: Kind,
  all: readonly Kind[],
): readonly Request[] {
  const fields = fieldsOf(sample.request);
  const near = nearest(other.instances, sample.start);
  const base = renewed(
    (near.find(({ hasSucceeded }) => hasSucceeded) ?? near[0]!).request,
    other,
    PARTNER_NUMBER,
  );
  // A field that never changes, such as the name of an action, keeps its value.
  const isFixed = (name: string): boolean =>
    name.startsWith('body') &&
    other.instances.length > 2 &&
    other.instances.every((one) => one.fields.get(name) === near[0]!.fields.get(name));
  const choices = [...fieldsOf(base).keys()]
    .filter((name) => !isFixed(name))
    .flatMap((name) => {
      const isAlike = (own: string): boolean => labelOf(own, sample.request) === labelOf(name, base);
      const candidates = [...fields.keys()].filter((own) => (own === USER) === (name === USER));
      const sources = [
        ...candidates.filter(isAlike),
        ...candidates.filter((own) => !isAlike(own) && mayShare(kind, own, other, name, all)),
      ];
      return sources.length === 0 ? [] : [{ name, values: sources.map((own) => fields.get(own)!) }];
    });
  const chosen = choices.filter(({ name }) => !other.unique.includes(name));
  const valuesOf = (some: typeof choices): Fields =>
    new Map(some.map(({ name, values }) => [name, values[0]!]));
  const aligned = withFields(base, valuesOf(chosen));
  const crossed = chosen.flatMap(({ name, values }) =>
    values.slice(1).map((value) => withFields(aligned, new Map([[name, value]]))),
  );
  const stranger = fields.has(USER)
    ? otherValues(USER, fields.get(USER)!, sample.start, other, all).slice(0, 1)
    : [];
  const byStranger = stranger.map((user) => withFields(aligned, new Map([[USER, user]])));
  const partners = withoutAlike([aligned, ...crossed.slice(0, 2), ...byStranger, base], other);
  // Two routes may compete for one new name or address. The id of a request is never shared.
  const names = choices.filter(
    ({ name }) => other.unique.includes(name) && /name|mail|slug|code|title/.test(labelOf(name, base)),
  );
  return [...partners, ...(names.length > 0 ? [withFields(aligned, valuesOf(names))] : [])].slice(
    0,
    OF_OTHER_KIND_MAX,
  );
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
  kind: Kind,
  all: readonly Kind[],
): readonly Value[] {
  const label = labelOf(name, kind.instances[0]!.request);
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
        (field, request) => labelOf(field, request) === label,
      )
    : valuesIn(kind.instances, (field) => field === name);
  return [...new Map(values.map((one) => [String(one), one])).values()].filter(
    (one) => String(one) !== String(value),
  );
}

/**
 * Whether two fields name the same sort of thing: they, or fields with their labels, have had the same value.
 * For a part of a path, a like name is enough.
 */
export function mayShare(
  kind: Kind,
  field: string,
  other: Kind,
  otherField: string,
  all: readonly Kind[],
): boolean {
  const valuesOf = (own: Kind, name: string): ReadonlySet<string> =>
    valuesByLabel(name.startsWith('path') ? all : own).get(labelOf(name, own.instances[0]!.request)) ??
    new Set();
  if (field === USER || otherField === USER) return false;
  const [some, others] = [valuesOf(kind, field), valuesOf(other, otherField)];
  return (
    [...some].some((value) => others.has(value)) ||
    ([field, otherField].some((name) => name.startsWith('path')) &&
      areNamedAlike(field, kind.instances[0]!.request, otherField, other.instances[0]!.request))
  );
}

/** An API has thousands of pairs, and each asks for these. */
const labelled = new WeakMap<object, ReadonlyMap<string, ReadonlySet<string>>>();

function valuesByLabel(kinds: Kind | readonly Kind[]): ReadonlyMap<string, ReadonlySet<string>> {
  if (labelled.has(kinds)) return labelled.get(kinds)!;
  const values = new Map<string, Set<string>>();
  for (const { fields, request } of [kinds].flat().flatMap(({ instances }) => instances))
    for (const [name, value] of fields)
      if (typeof value !== 'boolean')
        madeAt(values, labelOf(name, request), () => new Set()).add(String(value));
  labelled.set(kinds, values);
  return values;
}

/** Requests that differ only in unique fields do the same. */
function withoutAlike(requests: readonly Request[], kind: Kind): readonly Request[] {
  const blank = new Map(kind.unique.map((name) => [name, '']));
  const seen = new Set<string>();
  return requests.filter((request) => {
    const blanked = withFields(request, blank);
    const { http } = blanked;
    const key = JSON.stringify([http?.target, [...fieldsOf(blanked)], http?.body]);
    return !seen.has(key) && seen.add(key);
  });
}
