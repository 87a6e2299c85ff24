/** Proposes other valid variants of a refused request, such as another enum value or no optional fields. */
import { FILE, UPLOADS } from '../../../../programs/services/clients/uploads.ts';
import { withFields, type Field } from '../../play/recipe.ts';
import type { Place } from '../../watch/observed.ts';
import type { Attempt } from '../attempt.ts';
import { withGuesses, type Facts } from '../first-guess.ts';
import { around, joined, overlaps, placesIn, shapeAt } from '../shapes.ts';
import { fieldAt, replacing, setting, type Change } from './change.ts';

const CHOICES_MAX = 4;
const PARAMETERS_MAX = 3;

export function* choiceChanges(best: Attempt, facts: Facts): Generator<Change> {
  for (const { at } of best.recipe.fields)
    for (const value of shapeAt(facts.shape, at)?.enum?.slice(1, CHOICES_MAX) ?? [])
      yield replacing(best, at, { type: 'fixed', value }, facts);
}

/** Each optional field leads through more code that may refuse the request, such as that of a coupon. */
export function* simplerChanges({ recipe, observed }: Attempt, { route, given }: Facts): Generator<Change> {
  // The validation of an inner object does not say whether that object is required.
  const outer = observed.validations.filter(({ at }) => at.length <= 1);
  const shape = outer.reduce((all, one) => joined(all, around(one.at, one.shape)), route.shape ?? {});
  if (shapeAt(shape, ['body'])?.properties === undefined) return;
  const required = placesIn(shape, []);
  const isNeeded = ({ at }: Field): boolean =>
    at[0] !== 'body' || [...required, ...given.map((one) => one.at)].some((other) => overlaps(at, other));
  const fields = recipe.fields.filter(isNeeded);
  if (fields.length < recipe.fields.length)
    yield { recipe: { ...recipe, fields }, places: [], isGuess: true, isSimpler: true };
}

/** A program may take only one type of file. All uploads of a request get the same one. */
export function* fileChanges(best: Attempt): Generator<Change> {
  const files = best.recipe.fields.filter(
    ({ source }) => source.type === 'fresh' && source.shape.format === 'file',
  );
  // A handler that takes any upload compares the name of its field with the one that it wants.
  for (const { at, source } of files.filter((one) => one.at[0] === 'files'))
    for (const { kind, left, right } of best.observed.comparisons)
      if (
        kind === 'equal' &&
        left === at[1] &&
        typeof right === 'string' &&
        /^[\w[\]-]+$/.test(right) &&
        right !== left
      )
        yield setting(best, [{ at: ['files', right], source }]);
  const isChecked = best.observed.comparisons.some(
    ({ left, right }) => /\bpng$/.test(`${left}`) || /\bpng$/.test(`${right}`),
  );
  if (files.length === 0 || !(isChecked || best.sent.status === 415)) return;
  for (const value of [...UPLOADS.keys()].filter((one) => one !== FILE))
    yield setting(
      best,
      files.map(({ at }) => ({ at, source: { type: 'fixed', value: String(value) } })),
    );
}

/** The other alternatives of a `oneOf` or an `anyOf`. */
export function* branchChanges(best: Attempt, facts: Facts): Generator<Change> {
  const others = best.recipe.fields.filter(({ at }) => at[0] !== 'body');
  for (const shape of facts.route.document?.otherShapes ?? []) {
    const places = placesIn(shape, []).filter(([part]) => part === 'body');
    const fields = withFields(others, withGuesses(others, places, { ...facts, shape }, best));
    yield { recipe: { ...best.recipe, fields }, places, shape };
  }
}

/** A document may call a parameter optional that the program needs. */
export function* parameterChanges(best: Attempt, facts: Facts): Generator<Change> {
  if (facts.route.document === undefined || best.sent.isSuccess) return;
  const absent = ['query', 'headers']
    .flatMap((part) => placesIn(shapeAt(facts.shape, [part]) ?? {}, [part], true))
    .filter((at) => fieldAt(best, at) === undefined);
  const adding = (places: readonly Place[]): Change =>
    setting(best, withGuesses(best.recipe.fields, places, facts, best));
  if (absent.length > 1) yield adding(absent);
  for (const at of absent.slice(0, PARAMETERS_MAX)) yield adding([at]);
}
