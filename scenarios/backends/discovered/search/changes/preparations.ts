/** Proposes requests to send before a refused one, such as filling the cart before a checkout. */
import { isAmong } from '../../../../../properties/backends/atomic/areas.ts';
import { areasIn } from '../../../../../properties/backends/atomic/steps.ts';
import { firstOfEach } from '../../../../../properties/map-entries.ts';
import { fieldOf, isSame, mayBeSecret, plainName, tableOf } from '../../play/cells.ts';
import { isNumber } from '../../play/player.ts';
import { isSafe, keyOf, nameAt, type Field, type Known, type Source, type Step } from '../../play/recipe.ts';
import type { Place } from '../../watch/observed.ts';
import { cellsAround, type Attempt } from '../attempt.ts';
import type { Facts } from '../first-guess.ts';
import { isWord, preparing, type Change } from './change.ts';

/** A value that the program wants to find in a column. */
export interface Wanted {
  readonly column: string;
  readonly value: string | boolean;
}

const STEPS_MAX = 4;
const SUPPLIERS_MAX = 6;
const VARIANTS_MAX = 8;
const FLAGS_MAX = 3;

/** The owner's function has made state for some route, and only a request shows for which. */
export function* ownerChanges(best: Attempt, { book }: Facts): Generator<Change> {
  for (const { route } of book.known.values())
    if (route.isFunction && best.earlier.every(({ op }) => op.f !== route.name))
      yield preparing(best, { route: route.name });
}

export function* preparationChanges(best: Attempt, facts: Facts): Generator<Change> {
  if (best.recipe.before.length >= STEPS_MAX) return;
  const suppliers = suppliersOf(best, facts);
  const makers = firstOfEach(best.earlier.toReversed(), ({ op }) => op.f).flatMap(
    ({ op }) => facts.book.known.get(op.f) ?? [],
  );
  const setting = ({ column, value }: Wanted): readonly Step[] =>
    [...makers, ...suppliers].flatMap(({ route, ...known }) =>
      fieldsReaching(column, known).map(({ at }) => ({
        route: route.name,
        fields: [{ at, source: { type: 'fixed', value } as const }],
      })),
    );
  const chosen = suppliers.slice(0, SUPPLIERS_MAX);
  const isAboutAmounts = best.observed.comparisons.slice(-6).some(({ kind }) => kind === 'order');
  const steps = [
    ...wantedIn(best).flatMap(setting).slice(0, VARIANTS_MAX),
    ...makers.flatMap((maker) => withUnsentFlags(maker)),
    ...chosen.map(({ route }) => ({ route: route.name })),
    ...(isAboutAmounts ? [...makers, ...chosen.slice(0, 3)].flatMap(withLargeNumbers) : []),
    ...makers.flatMap((maker) => variantsOf(maker, best)).slice(0, VARIANTS_MAX),
  ];
  for (const step of steps) yield preparing(best, step);
}

/** The words that the code or a statement has looked for in the rows around the request, the last first. */
export function wantedIn(best: Attempt): readonly Wanted[] {
  const cells = firstOfEach(cellsAround(best), ({ column, value }) => `${column} ${value}`);
  const compared = best.observed.comparisons.toReversed().flatMap(({ kind, left, right }) =>
    kind !== 'equal' || isSame(left, right)
      ? []
      : [
          [left, right],
          [right, left],
        ].flatMap(([own, value]) =>
          isWord(value) && typeof own === 'string'
            ? cells.filter((cell) => isSame(cell.value, own)).map(({ column }) => ({ column, value }))
            : [],
        ),
  );
  const asked = best.lookups
    .filter(({ hasResult, value }) => !hasResult && isWord(value))
    .filter(({ column, value }) => cells.some((cell) => cell.column === column && !isSame(cell.value, value)))
    .map(({ column, value }) => ({
      column,
      value: /^(t|true)$/.test(value) || (/^(f|false)$/.test(value) ? false : value),
    }));
  const open = [...compared, ...asked].filter(({ column }) => !mayBeSecret(column));
  return firstOfEach(open, (one) => JSON.stringify(one));
}

/** The code has asked for a state that another route gives to the row. */
export function* stateChanges(best: Attempt, facts: Facts): Generator<Change> {
  if (best.recipe.before.length >= STEPS_MAX || best.earlier.length === 0) return;
  const suppliers = suppliersOf(best, facts);
  for (const wanted of wantedIn(best))
    for (const { route } of suppliers.filter((one) => sets(one, wanted)))
      yield preparing(best, { route: route.name });
}

function sets(known: Known, { column, value }: Wanted): boolean {
  return known.sets.some((one) => one.column === column && isSame(one.value, value));
}

/** A program stops at the first check that fails, so the writers of the last read come first. */
export function suppliersOf(best: Attempt, { book, route }: Facts): readonly Known[] {
  const reads = areasIn(best.sent.steps.toReversed(), 'reads');
  const tables = new Set(best.earlier.flatMap(({ cells }) => cells.map(({ column }) => tableOf(column))));
  const made = best.earlier.map(({ op }) => op.f);
  const place = ({ commits }: Known): number => reads.findIndex((area) => isAmong(area, commits));
  const isAboutSame = ({ recipe }: Known): boolean =>
    recipe.fields.some(({ source }) =>
      source.type === 'row'
        ? tables.has(tableOf(source.column))
        : source.type === 'result' && made.includes(source.route),
    );
  const entrances = book.logins.flatMap(({ signUp, route: login }) => [signUp?.route, login]);
  // A further thing of the same kind changes nothing for the one that the request names.
  const rank = (one: Known): number =>
    place(one) +
    (isAboutSame(one) ? 0 : 0.5) +
    (made.includes(one.route.name) || one.mayEndSession ? reads.length : 0);
  // No statement shows what a program keeps in its memory.
  const mayWrite = (one: Known): boolean =>
    one.hasWritten ? place(one) >= 0 : reads.length === 0 && !isSafe(one.route) && isAboutSame(one);
  return [...book.known.values()]
    .filter((one) => one.route.name !== route.name && one.route.method !== 'DELETE' && mayWrite(one))
    .filter((one) => !entrances.includes(one.route.name))
    .sort((a, b) => rank(a) - rank(b));
}

/** The fields that have reached the column, and optional ones of its name if the route writes its table. */
function fieldsReaching(
  column: string,
  { lands, inserts, updates, unsent = [] }: Omit<Known, 'route'>,
): readonly { readonly at: Place }[] {
  const writesTable = [...inserts, ...updates].some((one) => tableOf(one) === tableOf(column));
  return [
    ...lands.filter((one) => one.column === column),
    ...unsent.filter(({ at }) => writesTable && plainName(nameAt(at)) === plainName(fieldOf(column))),
  ];
}

/** A parent may have to allow the request first, as an event with `lotteryEnabled` does. */
function withUnsentFlags({ route, unsent = [] }: Known): readonly Step[] {
  const flags = unsent
    .filter(({ shape }) => shape.type === 'boolean')
    .map(({ at }): Field => ({ at, source: { type: 'fixed', value: true } }));
  // One of them may forbid the request, so each also gets a turn alone.
  const choices = [flags, ...(flags.length > 1 ? flags.slice(0, FLAGS_MAX).map((one) => [one]) : [])];
  return flags.length === 0 ? [] : choices.map((fields) => ({ route: route.name, fields }));
}

/** A price or a fee may make a request need more than its own amount. */
function withLargeNumbers({ route, recipe }: Known): readonly Step[] {
  const fields = recipe.fields.flatMap(({ at, source }): Field[] =>
    source.type === 'fresh' && isNumber(source) ? [{ at, source: { ...source, style: 'large' } }] : [],
  );
  return fields.length === 0 ? [] : [{ route: route.name, fields }];
}

/** The same thing with another switch, or with dates that have begun. */
function variantsOf({ route, recipe, lands }: Known, { observed }: Attempt): readonly Step[] {
  const step = (fields: readonly Field[]): Step[] =>
    fields.length === 0 ? [] : [{ route: route.name, fields }];
  const stored = recipe.fields.filter(({ at }) => lands.some((one) => keyOf(one.at) === keyOf(at)));
  const switches = stored.filter(({ source }) => source.type === 'fresh' && source.shape.type === 'boolean');
  const isAboutTime = observed.comparisons.some(({ kind, left }) => kind === 'date' || Number(left) > 1e11);
  const dates = recipe.fields.filter(
    ({ source }) => isAboutTime && source.type === 'fresh' && /date/.test(source.shape.format ?? ''),
  );
  const past = ({ at, source }: Field): Field => ({ at, source: { ...source, style: 'past' } as Source });
  return [
    ...step(dates.slice(0, 1).map(past)),
    ...step(dates.length > 1 ? dates.map(past) : []),
    ...switches.flatMap(({ at }) => step([{ at, source: { type: 'fixed', value: false } }])),
  ];
}
