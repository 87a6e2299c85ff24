/**
 * Proposes for a request the values of an earlier one that prepared it. A stock transfer needs the place and
 * the product of a goods receipt, and no column shows that if the stock is stored under a key.
 */
import type { Step } from '../../../../../properties/backends/atomic/steps.ts';
import { isDistinct, plainName } from '../../play/cells.ts';
import { isNumber } from '../../play/player.ts';
import {
  keyOf,
  nameAt,
  type Book,
  type Field,
  type Known,
  type Recipe,
  type Source,
} from '../../play/recipe.ts';
import type { Attempt } from '../attempt.ts';
import type { Facts } from '../first-guess.ts';
import { setting, type Change } from './change.ts';
import { suppliersOf } from './preparations.ts';

const SUPPLIERS_MAX = 2;
const UNMATCHED_MAX = 3;

export function* supplyChanges(best: Attempt, facts: Facts): Generator<Change> {
  const open = best.recipe.fields.filter((field) => isText(field) && isInKey(field, best));
  if (open.length === 0) return;
  for (const supplier of suppliersOf(best, facts).slice(0, SUPPLIERS_MAX))
    for (const giver of withNeededRoutes(supplier, facts.book)) {
      const first = { route: giver.route.name, fields: amountsFor(best.recipe, giver.recipe) };
      const before = giver === supplier ? [first] : [first, { route: supplier.route.name }];
      for (const fields of sameValues(open, giver))
        yield setting({ ...best, recipe: { ...best.recipe, before } }, fields);
    }
}

function isText({ source }: Field): boolean {
  return source.type === 'fresh' && (source.shape.type ?? 'string') === 'string';
}

/** Whether a read has asked for its value, although not in a column. */
function isInKey({ at }: Field, { values, sent, lookups }: Attempt): boolean {
  const value = String(values.find((one) => keyOf(one.at) === keyOf(at))?.value);
  const asks = ({ reads, text, values: own, keys }: Step): boolean =>
    reads.length > 0 && JSON.stringify([text, own, keys]).includes(value);
  return isDistinct(value) && sent.steps.some(asks) && !lookups.some((one) => one.value === value);
}

function withNeededRoutes(first: Known, { known }: Book): readonly Known[] {
  const all = new Set([first]);
  // A set also visits what is added meanwhile.
  for (const { recipe } of all)
    for (const { source } of recipe.fields) {
      const giver = [...known.values()].find(({ route, inserts }) =>
        source.type === 'row'
          ? inserts.includes(source.column)
          : source.type === 'result' && source.route === route.name,
      );
      if (giver !== undefined) all.add(giver);
    }
  return [...all];
}

/** Fields of one name go together. Each other field then gets a turn with a value that is left. */
function sameValues(open: readonly Field[], { route, recipe }: Known): readonly (readonly Field[])[] {
  const offered = recipe.fields.filter(isText);
  const isTwin = (one: Field, other: Field): boolean =>
    plainName(nameAt(one.at)) === plainName(nameAt(other.at));
  const linked = ({ at }: Field, other: Field): Field => ({
    at,
    source: { type: 'result', route: route.name, at: ['sent', ...other.at] },
  });
  const named = open.flatMap((one) =>
    offered.filter((other) => isTwin(one, other)).map((other) => linked(one, other)),
  );
  const left = offered.filter((other) => !open.some((one) => isTwin(one, other)));
  const others = open
    .filter((one) => !offered.some((other) => isTwin(one, other)))
    .flatMap((one) => left.map((other) => [...named, linked(one, other)]));
  return [...(named.length > 0 ? [named] : []), ...others.slice(0, UNMATCHED_MAX)];
}

/** The supplier gives just what the request needs. So the request stands at a limit, where races show. */
function amountsFor(own: Recipe, supplier: Recipe): readonly Field[] {
  const numbersIn = ({
    fields,
  }: Recipe): readonly (Field & { source: Extract<Source, { type: 'fresh' }> })[] =>
    fields.flatMap(({ at, source }) => (source.type === 'fresh' && isNumber(source) ? [{ at, source }] : []));
  const needs = numbersIn(own).map(({ source }) => source);
  return numbersIn(supplier).map(({ at, source }) => {
    const all = [source, ...needs];
    const minimum = Math.max(...all.map(({ shape }) => shape.minimum ?? 1));
    const offset = Math.max(...all.map((one) => one.offset ?? 0));
    return { at, source: { ...source, offset, shape: { ...source.shape, minimum } } };
  });
}
