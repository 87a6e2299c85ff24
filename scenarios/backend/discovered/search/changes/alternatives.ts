/** Tries the other requests that a shape allows. The program may refuse the first one for its state. */
import { FILE, UPLOADS } from '../../../../programs/services/uploads.ts';
import { withFields } from '../../play/recipe.ts';
import type { Place } from '../../watch/observed.ts';
import type { Attempt } from '../attempt.ts';
import { withGuesses, type Facts } from '../first-guess.ts';
import { placesIn, shapeAt } from '../shapes.ts';
import { fieldAt, replacing, setting, type Change } from './change.ts';

const CHOICES_MAX = 4;
const PARAMETERS_MAX = 3;

export function* choiceChanges(best: Attempt, facts: Facts): Generator<Change> {
  for (const { at } of best.recipe.fields)
    for (const value of shapeAt(facts.shape, at)?.enum?.slice(1, CHOICES_MAX) ?? [])
      yield replacing(best, at, { type: 'fixed', value }, facts);
}

/** A program may take only one type of file. All uploads of a request get the same one. */
export function* fileChanges(best: Attempt): Generator<Change> {
  const files = best.recipe.fields.filter(
    ({ source }) => source.type === 'fresh' && source.shape.format === 'file',
  );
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
