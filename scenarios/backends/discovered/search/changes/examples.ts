/** Proposes the examples of an OpenAPI document as values. They often follow rules that its schemas omit. */
import { isSame } from '../../play/cells.ts';
import type { Field } from '../../play/recipe.ts';
import type { Place, Shape } from '../../watch/observed.ts';
import type { Attempt } from '../attempt.ts';
import { sourceOf, type Facts } from '../first-guess.ts';
import { shapeAt } from '../shapes.ts';
import { fieldAt, replacing, setting, type Change } from './change.ts';

/** Many products begin with one project, workspace or tenant. */
const USUAL_NAMES = ['default', 1];

export function* exampleChanges(best: Attempt, { route }: Facts): Generator<Change> {
  if (route.document === undefined) return;
  const examples = examplesIn(route.shape ?? {}, []);
  const typeAt = ({ at }: Field): string | undefined => fieldAt(best, at)?.source.type;
  const inPath = examples.filter((one) => one.at[0] === 'path' && typeAt(one) === 'fresh');
  const madeUp = examples.filter((one) => one.at[0] !== 'path' && typeAt(one) === 'fresh');
  const absent = examples.filter((one) => one.at[0] === 'body' && typeAt(one) === undefined);
  for (const fields of [inPath, madeUp, [...madeUp, ...absent]])
    if (fields.length > 0) yield setting(best, fields);
}

/** For a thing that no route makes or lists. */
export function* usualNameChanges(best: Attempt, { route }: Facts): Generator<Change> {
  const open = best.recipe.fields.filter(({ at, source }) => at[0] === 'path' && source.type === 'fresh');
  for (const value of route.document === undefined ? [] : USUAL_NAMES)
    for (const { at } of open) yield setting(best, [{ at, source: { type: 'fixed', value } }]);
}

/** A second request may need other values than the examples. Those that were looked up go first. */
export function* ownValueChanges(best: Attempt, facts: Facts): Generator<Change> {
  const asked = best.sent.steps.flatMap(({ reads, writes, values }) =>
    reads.length > writes.length ? values : [],
  );
  const own = best.recipe.fields.flatMap(({ at, source }) => {
    const shape = shapeAt(facts.route.document && facts.route.shape, at) ?? {};
    const isExample = source.type === 'fixed' && source.value === shape.example && shape.enum === undefined;
    return isExample && at[0] === 'body' && shape.type !== 'boolean'
      ? [{ at, source: sourceOf(shape), isAsked: asked.some((value) => isSame(value, source.value)) }]
      : [];
  });
  if (own.length > 1)
    yield setting(
      best,
      own.map(({ at, source }) => ({ at, source })),
    );
  for (const { at, source } of own.toSorted((a, b) => Number(b.isAsked) - Number(a.isAsked)))
    yield replacing(best, at, source, facts);
}

function examplesIn({ properties = {}, items, example }: Shape, at: Place): readonly Field[] {
  if (items !== undefined) return examplesIn(items, [...at, '0']);
  if (example !== undefined) return [{ at, source: { type: 'fixed', value: example } }];
  return Object.entries(properties).flatMap(([name, inner]) => examplesIn(inner, [...at, name]));
}
