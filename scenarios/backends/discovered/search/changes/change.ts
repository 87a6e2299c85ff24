/** One change to a request, such as a new value for a field, that the search for working requests may try. */
import {
  keyOf,
  withFields,
  type Field,
  type Recipe,
  type Role,
  type Source,
  type Step,
} from '../../play/recipe.ts';
import type { Place, Shape } from '../../watch/observed.ts';
import type { Attempt } from '../attempt.ts';
import { placed, type Facts } from '../first-guess.ts';
import { overlaps } from '../shapes.ts';

export interface Change {
  readonly recipe: Recipe;
  /** The fields that it changes. */
  readonly places: readonly Place[];
  /** The program has asked for these fields. They stay, even if their first values are wrong. */
  readonly isDemanded?: true;
  /** It stays only if the program then shows further fields that it wants. */
  readonly isMarker?: true;
  /** Nothing that the program has shown asks for it. The attempt before it is kept as a spare. */
  readonly isGuess?: true;
  /** It stays only if the request then stores more values. */
  readonly mustStoreMore?: true;
  /** It leaves optional fields out. Its attempt is kept as a spare, although it reaches no new code. */
  readonly isSimpler?: true;
  /** It stays unless the request gets less far. */
  readonly winsTie?: true;
  /** The recipe is for this new kind of user. */
  readonly role?: Role;
  /** The request has this shape from now on. */
  readonly shape?: Shape;
}

export function isFile({ at, source }: Field): boolean {
  return source.type === 'fresh'
    ? at[0] === 'files' || source.shape.format === 'file'
    : at[0] === 'files' && source.type !== 'absent';
}

export function setting({ recipe }: Attempt, fields: readonly Field[]): Change {
  return {
    recipe: {
      ...recipe,
      ...(fields.some(isFile) && { encoding: 'multipart' }),
      fields: withFields(recipe.fields, fields),
    },
    places: fields.map(({ at }) => at),
  };
}

export function replacing(best: Attempt, at: Place, source: Source, facts: Facts): Change {
  const others = best.recipe.fields.filter((one) => keyOf(one.at) !== keyOf(at));
  const own = fieldAt(best, at)?.source;
  const offset = own?.type === 'fresh' ? own.offset : undefined;
  const keepsOrder = source.type === 'fresh' && (source.offset ?? offset) !== undefined;
  const next = keepsOrder ? { offset: offset ?? 0, ...source } : placed(source, at, others, facts);
  return setting(best, [{ at, source: next }]);
}

export function dropping({ recipe }: Attempt, at: Place): Change {
  const fields = recipe.fields.filter((one) => !overlaps(one.at, at));
  const hadFile = at[0] === 'files' && fields.every((one) => one.at[0] !== 'files');
  return { recipe: { ...recipe, fields, ...(hadFile && { encoding: 'json' }) }, places: [at], isGuess: true };
}

export function preparing({ recipe }: Attempt, step: Step): Change {
  return { recipe: { ...recipe, before: [...recipe.before, step] }, places: [], isGuess: true };
}

export function fieldAt({ recipe }: Attempt, at: Place): Field | undefined {
  return recipe.fields.find((one) => keyOf(one.at) === keyOf(at));
}

/** The fields that had this value. */
export function fieldsWith(best: Attempt, value: unknown): readonly Field[] {
  const text = String(value).toLowerCase();
  return best.values.flatMap((one) =>
    String(one.value).toLowerCase() === text ? (fieldAt(best, one.at) ?? []) : [],
  );
}

/** The name of a role or a state. A key or a code mostly has digits, or is longer. */
export function isWord(value: unknown): value is string {
  return typeof value === 'string' && /^\p{L}[\p{L}_ :.*-]{0,31}$/u.test(value);
}
