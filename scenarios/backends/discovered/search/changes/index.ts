/** Lists the changes to try on a request that does not work yet, the most promising first. */
import { isSame } from '../../play/cells.ts';
import { isSafe, keyOf, type Field } from '../../play/recipe.ts';
import { failsValidation, isUnwelcome, lookupsOfFields, type Attempt } from '../attempt.ts';
import type { Facts } from '../first-guess.ts';
import { isRequired, overlaps } from '../shapes.ts';
import {
  branchChanges,
  choiceChanges,
  fileChanges,
  parameterChanges,
  simplerChanges,
} from './alternatives.ts';
import { markerChanges, offeredChanges, uniqueChanges } from './asked-fields.ts';
import { dropping, setting, type Change } from './change.ts';
import { comparisonChanges } from './comparisons.ts';
import { exampleChanges, ownValueChanges, usualNameChanges } from './examples.ts';
import { blamedFields, encodingChanges, formChanges, jsonTextChanges, suspectFields } from './forms.ts';
import * as links from './links.ts';
import { ownerChanges, preparationChanges, stateChanges, wantedIn } from './preparations.ts';
import * as roles from './roles.ts';
import { supplyChanges } from './supplies.ts';

/**
 * How far the search goes for a route. All routes get one effort before any gets the next, because a success
 * may be all that another route lacks.
 * - `shown`: only what the program has shown that it wants.
 * - `roles`: a guard that refuses each known user gets new kinds of users.
 * - `prepared`: other requests go first.
 * - `edited`: an account is changed in the database.
 * - `returned`: earlier attempts that took another way get the changes that the program has asked for.
 * - `blind`: any field gets any form.
 */
export const EFFORTS = ['shown', 'roles', 'prepared', 'edited', 'returned', 'blind'] as const;
export type Effort = (typeof EFFORTS)[number];

const BLAMED_MAX = 3;
const SUSPECTS_MAX = 6;
const LIKELY_OFFERS = 3;
const LIKELY_PREPARATIONS = 5;

export function* changesAfter(best: Attempt, facts: Facts, effort: Effort): Generator<Change> {
  if (effort !== 'shown' && (best.works || isSafe(facts.route))) return;
  if (facts.route.isFunction) return yield* roles.everyRoleChanges(best, facts);
  // With a document, the scenario's own login decides who the users are.
  if (facts.route.document !== undefined && (effort === 'roles' || effort === 'edited')) return;
  for (const change of CHANGES[effort](best, facts))
    if (!facts.given.some(({ at }) => change.places.some((one) => overlaps(one, at)))) yield change;
}

const CHANGES: Readonly<Record<Effort, (best: Attempt, facts: Facts) => Generator<Change>>> = {
  *shown(best, facts) {
    if (best.works) {
      yield* roles.loginChanges(best, facts);
      yield* ownValueChanges(best, facts);
      yield* links.lookupChanges(best, facts);
      yield* links.referenceChanges(best, facts);
      yield* links.ownerlessChanges(best, facts);
      yield* uniqueChanges(best, facts);
      yield* links.dateChanges(best);
      return;
    }
    yield* roles.knownRoleChanges(best, facts);
    yield* markerChanges(best, facts, 'body');
    // A guard may compare an id in the request with that of the user.
    if (isAtGuard(best, facts)) return yield* comparisonChanges(best, facts);
    yield* pointedChanges(best, facts);
    // Until those rows are there, no other change can show whether it helps.
    if (links.brokenReferences(best, facts).length > 0) return;
    yield* droppedChanges(best);
    yield* encodingChanges(best, facts);
    yield* formChanges(best, blamedOf(best), facts, 'likely');
    yield* roles.loginChanges(best, facts);
    yield* offeredChanges(best, facts);
    yield* markerChanges(best, facts, 'query');
  },

  *roles(best, facts) {
    if (!isUnwelcome(best)) return;
    yield* roles.requestedRoleChanges(best, facts);
    yield* roles.editedRoleChanges(best, facts);
  },

  *prepared(best, facts) {
    yield* roles.requestedRoleChanges(best, facts);
    if (isAtGuard(best, facts)) return;
    yield* simplerChanges(best, facts);
    // The user may only be refused because the thing is its own.
    if (isUnwelcome(best)) yield* links.sideChanges(best, facts);
    yield* supplyChanges(best, facts);
    yield* links.keylessChanges(best, openFields(best, 3), facts);
    if (best.recipe.role === null || isUnwelcome(best))
      yield* links.resultChanges(best, openFields(best, 2), facts);
    yield* usualNameChanges(best, facts);
    const preparations = [...preparationChanges(best, facts)];
    yield* preparations.slice(0, LIKELY_PREPARATIONS);
    yield* links.sideChanges(best, facts);
    yield* roles.otherRoleChanges(best, facts);
    yield* preparations.slice(LIKELY_PREPARATIONS);
  },

  *edited(best, facts) {
    yield* roles.editedRoleChanges(best, facts);
    const hasNoLogin = facts.book.logins.every(({ route, signUp }) => route === signUp?.route);
    // A further login may let in only the accounts that have a certain role.
    if (hasNoLogin || (roles.namesAccount(best, facts) && wantedIn(best).length > 0))
      yield* roles.confirmationChanges(best, facts);
  },

  *returned(spare, facts) {
    yield* pointedChanges(spare, facts);
    yield* [...offeredChanges(spare, facts)].slice(0, LIKELY_OFFERS);
    yield* [...preparationChanges(spare, facts)].slice(0, LIKELY_PREPARATIONS);
  },

  *blind(best, facts) {
    if (isAtGuard(best, facts)) return;
    yield* formChanges(best, blamedOf(best), facts, 'all');
    yield* branchChanges(best, facts);
    yield* choiceChanges(best, facts);
    // A document has told the forms, unless the program refuses them.
    if (facts.route.document !== undefined && ![400, 422].includes(best.sent.status)) return;
    const suspects = lacksRow(best)
      ? []
      : suspectFields(best)
          .filter((one) => !isMissed(one, best))
          .slice(0, SUSPECTS_MAX);
    yield* formChanges(best, suspects, facts, 'likely');
    yield* links.resultChanges(best, openFields(best, 2), facts);
    yield* formChanges(best, suspects, facts, 'all');
  },
};

/** The changes for which a statement, a comparison or a name points to a value. */
function* pointedChanges(best: Attempt, facts: Facts): Generator<Change> {
  yield* jsonTextChanges(best);
  yield* links.lookupChanges(best, facts);
  yield* ownerChanges(best, facts);
  yield* comparisonChanges(best, facts);
  yield* links.foreignKeyChanges(best, facts);
  yield* links.namedChanges(best, facts);
  const broken = links.brokenReferences(best, facts);
  for (const { at } of broken) if (!isRequired(at, facts.shape)) yield dropping(best, at);
  if (broken.length > 0) return;
  yield* fileChanges(best);
  yield* exampleChanges(best, facts);
  yield* parameterChanges(best, facts);
  yield* links.itemChanges(best, facts);
  yield* roles.ownerRoleChanges(best, facts);
  yield* links.makerChanges(best, facts);
  yield* stateChanges(best, facts);
  yield* links.dateChanges(best);
}

/** The first fields that the refusal names, unless another form could not help. */
function blamedOf(best: Attempt): readonly Field[] {
  if (isUnwelcome(best) || lacksRow(best)) return [];
  return blamedFields(best)
    .filter((one) => !isMissed(one, best))
    .slice(0, BLAMED_MAX);
}

/** The likeliest fields that still have made-up values. */
function openFields(best: Attempt, most: number): readonly Field[] {
  return suspectFields(best)
    .filter(({ source }) => source.type === 'fresh')
    .slice(0, most);
}

/** Whether the program has refused the user, whatever the fields have. A validator may come before that. */
function isAtGuard(best: Attempt, { route }: Facts): boolean {
  // With a document, no other user could be tried. And a 403 may say that the path names a thing of others.
  if (route.document !== undefined) return best.sent.status === 401;
  const { read, missing } = best.observed;
  const isLookedUp = lookupsOfFields(best).length > 0;
  const lacksLogin =
    best.recipe.role === null && best.sent.status === 401 && missing.some((at) => at[1] === 'authorization');
  const hasLooked = read.some(([part]) => part === 'body') || failsValidation(best);
  return isUnwelcome(best) && !isLookedUp && (lacksLogin || !hasLooked);
}

/** Whether the last statement has looked in vain for its value. Another form would not help then. */
function isMissed({ at }: Field, best: Attempt): boolean {
  const { value } = best.values.find((one) => keyOf(one.at) === keyOf(at)) ?? {};
  return !hasError(best) && best.lookups.some((one) => !one.hasResult && isSame(one.value, value));
}

/** A field that names a row which cannot be had may be optional. */
function* droppedChanges(best: Attempt): Generator<Change> {
  for (const field of best.recipe.fields)
    if (
      field.at[0] !== 'path' &&
      field.source.type === 'fresh' &&
      isMissed(field, best) &&
      !isUnwelcome(best)
    )
      yield field.at.at(-1) === '0'
        ? setting(best, [{ at: field.at.slice(0, -1), source: { type: 'fixed', value: [] } }])
        : dropping(best, field.at);
}

/** Whether the last statement has looked in vain for a row that the request names. */
function lacksRow(best: Attempt): boolean {
  return lookupsOfFields(best).at(-1)?.hasResult === false && best.sent.status === 404 && !hasError(best);
}

/** Whether a statement or a validator has failed. */
function hasError(best: Attempt): boolean {
  return best.sent.steps.some(({ error }) => error !== undefined) || failsValidation(best);
}
