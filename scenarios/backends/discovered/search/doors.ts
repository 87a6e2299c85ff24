/** Recognizes a refused request that may be a login (a *door*): the program looked up one of its fields. */
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { Catalog } from '../play/catalog.ts';
import { tableOf } from '../play/cells.ts';
import type { Field, Source } from '../play/recipe.ts';
import type { Attempt } from './attempt.ts';
import { fieldsWith } from './changes/change.ts';

/** A refused request that may be a login: it has looked up one field. */
export interface Door {
  readonly column: string;
  readonly name: Field;
  /** Its other fields. Empty: it may read its password only when it has found the account. */
  readonly secrets: readonly Field[];
}

const FIELDS_MAX = 5;

/** A login may look for its name in several tables, such as those of customers and of staff. */
export function doorsOf(best: Attempt, { columns }: Catalog): readonly Door[] {
  const { recipe, lookups } = best;
  const body = recipe.fields.filter(({ at, source }) => at[0] === 'body' && source.type !== 'fixed');
  if (recipe.role !== null || body.length > FIELDS_MAX || best.sent.isSuccess) return [];
  const doors = lookups.flatMap(({ column, value }) =>
    fieldsWith(best, value)
      .filter((name) => body.includes(name) && columns.get(column)?.isKey !== true)
      .map((name) => ({ column, name, secrets: body.filter((one) => one !== name) })),
  );
  return firstOfEach(doors, ({ column }) => tableOf(column));
}

/** @param found a request of the door that has named an account */
export function withLateSecrets(door: Door, found: Attempt): Door {
  const source: Source = { type: 'fresh', shape: { type: 'string', format: 'password' } };
  const places = found.sent.isSuccess ? [] : found.observed.missing.filter(([part]) => part === 'body');
  return { ...door, secrets: places.slice(0, FIELDS_MAX).map((at) => ({ at, source })) };
}
