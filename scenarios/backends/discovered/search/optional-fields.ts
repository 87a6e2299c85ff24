/** Guesses values for the optional fields of a working request, because their code may race, too. */
import type { Field, Known } from '../play/recipe.ts';
import type { Place } from '../watch/observed.ts';
import type { Attempt } from './attempt.ts';
import { mayBeId, withGuesses, type Facts } from './first-guess.ts';
import { overlaps, placesIn, shapeAt } from './shapes.ts';

export function unsentChoicesOf({ recipe }: Attempt, { shape }: Facts): NonNullable<Known['unsent']> {
  return placesIn(shapeAt(shape, ['body']) ?? {}, ['body'], true)
    .filter((at) => !recipe.fields.some((one) => overlaps(one.at, at)) && !at.includes('0'))
    .map((at) => ({ at, shape: shapeAt(shape, at) ?? {} }))
    .filter((one) => one.shape.type === 'boolean' || one.shape.enum !== undefined);
}

export function optionalFieldsOf(working: Attempt, facts: Facts): NonNullable<Known['optional']> {
  const { fields } = working.recipe;
  const body = facts.route.operation === undefined ? ['body'] : ['body', 'variables'];
  const isAbsent = (at: Place): boolean => !fields.some((one) => overlaps(one.at, at));
  const places = placesIn(shapeAt(facts.shape, body) ?? {}, body, true).filter(
    (at) => at.length > body.length && isAbsent(at),
  );
  const guessed = withGuesses(fields, places, facts, working);
  const isLink = ({ source }: Field): boolean => source.type === 'row' || source.type === 'result';
  // An object needs all its required fields.
  const partsOf = ({ at }: Field): readonly Field[] =>
    guessed.filter((one) => one.at[body.length] === at[body.length]);
  // A made-up id would leave a row that no real client makes.
  const isMadeUpId = (one: Field): boolean => one.source.type === 'fresh' && mayBeId(one.at, facts);
  const all = guessed.filter((one) => !partsOf(one).some(isMadeUpId));
  return { all, links: all.filter((one) => partsOf(one).some(isLink)) };
}
