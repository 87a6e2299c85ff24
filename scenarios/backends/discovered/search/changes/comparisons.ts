/** Proposes values that the code compared a field with: `'card'` after `body.method === 'card'` has run. */
import { isDistinct, isSame, mayBeSecret, plainName } from '../../play/cells.ts';
import { keyOf, nameAt, type Field, type Fresh, type Source } from '../../play/recipe.ts';
import type { Comparison, Operand, Shape } from '../../watch/observed.ts';
import { cellsAround, isUnwelcome, type Attempt } from '../attempt.ts';
import { wordsIn } from '../complaint.ts';
import { sourceOf, type Facts } from '../first-guess.ts';
import { fieldAt, fieldsWith, isWord, replacing, setting, type Change } from './change.ts';

const COMPARISONS_MAX = 14;
const TYPES: Readonly<Record<string, Shape>> = {
  number: { type: 'integer' },
  integer: { type: 'integer' },
  boolean: { type: 'boolean' },
  string: { type: 'string' },
  object: { type: 'object' },
  date: { type: 'string', format: 'date-time' },
};

interface Met {
  readonly field: Field;
  readonly kind: Comparison['kind'];
  readonly own: Operand;
  readonly other: Operand;
}

/** The last ones first, because a program stops at the check that fails. */
export function* comparisonChanges(best: Attempt, facts: Facts): Generator<Change> {
  const all = metIn(best);
  for (const met of all.slice(0, COMPARISONS_MAX)) {
    const { at } = met.field;
    if (met.kind === 'type' && met.other === 'array')
      yield setting(best, [{ ...met.field, at: [...at, '0'] }]);
    for (const source of sourcesFor(met, all, best)) yield replacing(best, at, source, facts);
  }
}

/** The fields that the code has compared, the last one first. */
export function comparedFields(best: Attempt): readonly Field[] {
  return [...new Set(metIn(best).map(({ field }) => field))];
}

function metIn(best: Attempt): readonly Met[] {
  const fieldsOf = (value: Operand, kind: Comparison['kind']): readonly Field[] => {
    if (value === null || typeof value === 'boolean') return [];
    if (kind !== 'date' && !(kind === 'order' && Number(value) > 1e11)) return fieldsWith(best, value);
    // A program may move a date to the start of its day.
    const dates = best.values.filter((one) => /^\d{4}-\d\d-\d\d/.test(String(one.value)));
    const within = (ms: number) =>
      dates.filter((one) => Math.abs(Date.parse(String(one.value)) - Number(value)) <= ms);
    return (within(0).length > 0 ? within(0) : within(86_399_999)).flatMap(
      ({ at }) => fieldAt(best, at) ?? [],
    );
  };
  const all = best.observed.comparisons.toReversed().flatMap(({ kind: given, left, right }) => {
    const kind = given === 'order' && Number(left) > 1e11 && Number(right) > 1e11 ? 'date' : given;
    const isSymmetric = kind === 'equal' || kind === 'order' || kind === 'date';
    return [[left, right], ...(isSymmetric ? [[right, left]] : [])].flatMap(([own = null, other = null]) =>
      fieldsOf(own, kind).map((field) => ({ field, kind, own, other })),
    );
  });
  const seen = new Set<string>();
  return all.filter(({ field, kind, other }) => {
    const key = JSON.stringify([field.at, kind, other]);
    const isNew =
      !seen.has(key) && field.at[0] !== 'headers' && !(kind === 'equal' && (other === null || other === ''));
    seen.add(key);
    return isNew;
  });
}

function sourcesFor(met: Met, all: readonly Met[], best: Attempt): readonly Source[] {
  const { field, kind, own, other } = met;
  const fresh: Fresh = field.source.type === 'fresh' ? field.source : { shape: {} };
  const withShape = (shape: Shape): Source[] => [
    { type: 'fresh', ...fresh, shape: { ...fresh.shape, ...shape } },
  ];
  switch (kind) {
    case 'type': {
      const shape = TYPES[String(other)];
      return shape === undefined || typeof own === other ? [] : [sourceOf(shape)];
    }
    case 'pattern':
      return withShape({ type: 'string', patterns: [...(fresh.shape.patterns ?? []), String(other)] });
    case 'prefix':
      return isUnwelcome(best) || !/^.{1,8}$/.test(String(other))
        ? []
        : withShape({ patterns: [`^${String(other).replace(/\W/g, '\\$&')}[a-z\\d]{8}$`] });
    case 'length':
      return Number(other) < 2 ? [] : withShape({ minLength: Number(other), maxLength: Number(other) });
    case 'order':
      return typeof other === 'number' ? numbersAround(own, other) : [];
    case 'date':
      return datesAround(fresh, other, best);
    case 'equal':
      return equalSources(met, all, best);
  }
}

function numbersAround(own: Operand, other: number): readonly Source[] {
  if (!Number.isFinite(Number(own))) return [sourceOf({ type: 'integer' })];
  const whole = Math.round(other);
  const values = Number(own) > other ? [other, whole - 1] : [other, whole + 1];
  return values
    .filter((value) => value > 0 && value !== Number(own))
    .map((value) => ({ type: 'fixed', value }));
}

function datesAround(fresh: Fresh, other: Operand, best: Attempt): readonly Source[] {
  const rival = best.values.find(({ value }) => Date.parse(String(value)) === other);
  const source = rival && fieldAt(best, rival.at)?.source;
  const { style: _, ...plain } = fresh;
  if (source?.type === 'fresh')
    return [1, -1].map((step) => ({ type: 'fresh', ...plain, offset: (source.offset ?? 0) + step }));
  return (['past', 'today', 'birth'] as const).map((style) => ({ type: 'fresh', ...plain, style }));
}

/** A word, or a media type such as `image/png`. */
function isName(value: Operand): boolean {
  return isWord(value) || /^(image|application|text|video|audio)\/[\w.+-]+$/.test(String(value));
}

function equalSources({ field, own, other }: Met, all: readonly Met[], best: Attempt): readonly Source[] {
  if (isSame(own, other) && own === other) return [];
  const twin = fieldsWith(best, other).find(({ at }) => keyOf(at) !== keyOf(field.at));
  if (twin !== undefined && isDistinct(other) && twin.source.type !== 'copy')
    return [{ type: 'copy', of: twin.at }];
  // It is only a hint. The value itself must come from a response or a mail.
  const cell = cellsAround(best).find(({ value }) => isSame(value, other));
  const stored: Source[] = cell !== undefined && !isWord(other) ? [{ type: 'row', column: cell.column }] : [];
  // One word alone may be a password or a code. Several are the choices of an enum.
  const words = all.filter((one) => one.field === field && one.kind === 'equal' && isName(one.other));
  const isPublic = wordsIn(best.complaint.slice(0, 1)).some(
    (word) => plainName(word) === plainName(String(other)),
  );
  const isOpen = !mayBeSecret(nameAt(field.at));
  const isChoice = isName(other) && !isUnwelcome(best) && (isPublic || (words.length > 1 && isOpen));
  const isSmall = isOpen && typeof other === 'number' && Math.abs(other) <= 100 && !isUnwelcome(best);
  return [...stored, ...(isChoice || isSmall ? [{ type: 'fixed', value: other } as const] : [])];
}
