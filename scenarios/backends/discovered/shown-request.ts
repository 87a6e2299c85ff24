/** Formats a request that `discovered()` has tried, so that the user can understand and repeat it. */
import { bodyOf, urlOf } from '../../programs/services/clients/http-calls.ts';
import { isAside, isPreparation } from '../../programs/services/clients/linked-calls.ts';
import { singular } from '../../programs/services/clients/response-values.ts';
import { UPLOADS } from '../../programs/services/clients/uploads.ts';
import { isWithin, keyOf, nameAt, type Book, type Route } from './play/recipe.ts';
import { treeOf } from './play/request.ts';
import type { Attempt } from './search/attempt.ts';
import { MARKER } from './search/changes/asked-fields.ts';
import { fieldAt } from './search/changes/change.ts';
import { blamedFields } from './search/changes/forms.ts';
import { wordsIn } from './search/complaint.ts';
import type { Place } from './watch/observed.ts';

const ENCODINGS = { json: '', form: ' as a form', multipart: ' as multipart/form-data' };

/** `POST /orders?fast=1 {"item":7}`. The headers of its login are left out, because they hold tokens. */
export function requestTextOf(
  { method, path, operation }: Route,
  { request, recipe, values }: Attempt,
): string {
  const body = bodyOf(request) as { readonly variables?: unknown } | undefined;
  const withFiles = (_: string, value: unknown): unknown =>
    UPLOADS.has(value) ? `<${UPLOADS.get(value)?.name}>` : value;
  const json = JSON.stringify(operation === undefined ? body : (body?.variables ?? {}), withFiles);
  const headers = values
    .filter(({ at }) => at[0] === 'headers')
    .map(({ at, value }) => ` with ${at[1]}: ${value}`);
  const target = operation ?? `${method} ${urlOf(path, { ...request, base: '' })}`;
  return `${target}${json === undefined ? '' : ` ${json}${ENCODINGS[recipe.encoding]}`}${headers.join('')}`;
}

/** `as a user with users.role = "admin", after POST /carts` */
export function circumstancesOf({ recipe, earlier }: Attempt, { roles }: Book): string {
  const role = roles[recipe.role ?? -1];
  const edits = role?.steps.flatMap(({ edit }) => edit?.title ?? []) ?? [];
  const user = edits.length === 0 ? 'as a logged-in user' : `as a user with ${edits.join(' and ')}`;
  const writes = earlier.filter(
    ({ op, changes }) => changes.length > 0 && (!isAside(op) || isPreparation(op)),
  );
  const after = [...new Set(writes.map(({ op }) => op.f))];
  return `${role === undefined ? 'without a login' : user}${after.length === 0 ? '' : `, after ${after.join(', ')}`}`;
}

/**
 * The option `values` for the field that has most likely caused the refusal: `{ body: { code: … } }`.
 * @returns undefined if the route has read no field that the owner could give
 */
export function valuesHintOf({ operation }: Route, attempt: Attempt): string | undefined {
  const { read, missing, validations } = attempt.observed;
  const failed = validations.flatMap((one) => one.failed);
  const seen = [...failed, ...read.toReversed(), ...missing.toReversed()].filter(
    (at, _, all) =>
      canBeGiven(at, operation) && !all.some((other) => other.length > at.length && isWithin(other, at)),
  );
  const blamed = new Set(blamedFields(attempt).map(({ at }) => keyOf(at)));
  const isBlamed = (at: Place): boolean => blamed.has(keyOf(at));
  // "At least one attribute" is about the field `attributes`.
  const words = wordsIn(attempt.complaint).map(singular);
  const isMentioned = (at: Place): boolean => words.includes(singular(nameAt(at)));
  // A field that names a row is right already.
  const open = seen.filter((one) => !['row', 'result'].includes(fieldAt(attempt, one)?.source.type ?? ''));
  const at = open.find(isBlamed) ?? open.find(isMentioned) ?? open[0];
  if (at === undefined) return undefined;
  const own = operation === undefined ? at : at.toSpliced(1, 1);
  return JSON.stringify(treeOf([{ at: own, planned: '…' }]))
    .replace(/"([a-z_$][\w$]*|…)"/gi, '$1')
    .replace(/"/g, "'")
    .replace(/[{:]/g, '$& ')
    .replace(/}/g, ' }');
}

function canBeGiven([part, name]: Place, operation: string | undefined): boolean {
  if (operation !== undefined) return part === 'body' && name === 'variables';
  const isOfLogin =
    part === 'cookies' || (part === 'headers' && (name === 'cookie' || name === 'authorization'));
  return name !== undefined && name !== MARKER && !isOfLogin;
}
