/** Decides which of two requests got further in the program, whatever the language of its errors. */
import { sum } from 'd3-array';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import { isWithin } from '../play/recipe.ts';
import type { Place } from '../watch/observed.ts';
import { hasFound, type Attempt } from './attempt.ts';
import { fieldAt } from './changes/change.ts';
import { comparedFields } from './changes/comparisons.ts';

/** Code that so many routes run is a guard or a handler of errors. Its size says little about progress. */
const SHARED_ROUTES = 3;
const SHARED_WEIGHT = 1 / 64;

export class Progress {
  /** By block: the first routes that have run it. */
  readonly #routes = new Map<number, Set<string>>();

  hear(route: string, { observed }: Attempt): void {
    for (const block of observed.blocks) {
      const routes = this.#routes.getOrInsertComputed(block, () => new Set<string>());
      if (routes.size < SHARED_ROUTES) routes.add(route);
    }
  }

  /** @param changed the fields in which the two differ */
  isFurther(next: Attempt, best: Attempt, changed: readonly Place[] = []): boolean {
    const more = (measure: (one: Attempt) => number | boolean): number =>
      Number(measure(next)) - Number(measure(best));
    const measured =
      more(({ works }) => works) ||
      more(({ sent }) => sent.isSuccess) ||
      Number(isRidOfMiss(next, best, changed)) ||
      more((one) => statementsOf(one).size) ||
      more((one) => statementsOf(one, true).size) ||
      more(validationsPassed) ||
      // An empty list may pass for an id, but only a value that reaches a condition can name a row.
      (changed.length > 0 ? more((one) => reachesCondition(one, changed)) : 0) ||
      blameEnded(next, best, changed) ||
      Number(isPartOf(next, best) || isRidOfError(next, best, changed)) ||
      -Number(isRidOfError(best, next, changed)) ||
      (changed.length === 0 && next.recipe.role === best.recipe.role ? more(fieldsLookedAt) : 0) ||
      more((one) => this.#codeOf(one)) ||
      more(({ sent }) => sent.steps.filter(hasFound).length) ||
      (changed.length === 0 ? more((one) => comparedFields(one).length) : 0);
    return measured > 0;
  }

  #codeOf({ observed }: Attempt): number {
    return sum(observed.blocks, (block) =>
      (this.#routes.get(block)?.size ?? 0) < SHARED_ROUTES ? 1 : SHARED_WEIGHT,
    );
  }
}

/** After other requests have gone first, the same request may be asked for a further field. */
function fieldsLookedAt({ observed: { read, missing } }: Attempt): number {
  return [...read, ...missing].filter(([part]) => part === 'body').length;
}

function reachesCondition({ values, lookups, sent }: Attempt, changed: readonly Place[]): boolean {
  const own = values.filter(({ at }) => changed.some((one) => isWithin(at, one)));
  return sent.steps.length > 0 && own.some(({ value }) => lookups.some((one) => one.value === String(value)));
}

function statementsOf({ sent }: Attempt, mustPass = false): ReadonlySet<string> {
  // A refused request may write a log, or make what it has not found.
  const counts = ({ facts, writes, error, hasResult }: Step): boolean =>
    facts.isControl !== true && (error === undefined ? writes.length === 0 || !hasResult : !mustPass);
  const own = sent.steps.filter(counts);
  return new Set(own.map(({ name }) => name));
}

/** A request without an optional link saves the statement that has missed it, and yet gets further. */
function isRidOfMiss(next: Attempt, best: Attempt, [at]: readonly Place[]): boolean {
  const has = ({ recipe }: Attempt): boolean =>
    recipe.fields.some((one) => at !== undefined && isWithin(one.at, at));
  const isLater =
    next.observed.validations.length > best.observed.validations.length ||
    next.sent.steps.some(({ error }) => error !== undefined);
  const hadError = best.sent.steps.some(({ error }) => error !== undefined);
  return (
    has(best) &&
    !has(next) &&
    best.lookups.at(-1)?.hasResult === false &&
    isLater &&
    !hadError &&
    blameEnded(next, best, [at ?? []]) >= 0
  );
}

/** Code that has not found a thing often fails at its next line. It then refuses a real one for a reason. */
function isRidOfError(next: Attempt, best: Attempt, [at = []]: readonly Place[]): boolean {
  const typeIn = (attempt: Attempt): string | undefined => fieldAt(attempt, at)?.source.type;
  const isNewLink = typeIn(best) === 'fresh' && (typeIn(next) === 'row' || typeIn(next) === 'result');
  return isNewLink && best.sent.status >= 500 && next.sent.status < 500;
}

/** To reach a validator counts, and to pass it counts more. */
function validationsPassed({ observed: { validations } }: Attempt): number {
  if (validations.length === 0) return 0;
  return 1 + validations.filter(({ failed }) => failed.length === 0).length;
}

/** 1: the changed field was refused, and is no longer. -1: a validator refuses it only now. */
function blameEnded(next: Attempt, best: Attempt, changed: readonly Place[]): number {
  const has = (places: readonly Place[]): boolean =>
    places.some((one) => changed.some((at) => isWithin(at, one) || isWithin(one, at)));
  const failed = ({ observed }: Attempt): readonly Place[] =>
    observed.validations.flatMap((one) => one.failed);
  if (has(failed(best)) !== has(failed(next))) return has(failed(best)) ? 1 : -1;
  const blamesOthers = next.blamed.length > 0 && next.complaint.join() !== best.complaint.join();
  return Number(has(best.blamed) && !has(next.blamed) && blamesOthers);
}

/** Code that collects all mistakes runs less for a better request. */
function isPartOf(next: Attempt, best: Attempt): boolean {
  const partsOf = ({ complaint }: Attempt): ReadonlySet<string> =>
    new Set(complaint.flatMap((text) => text.split(/[,;.] /).map((part) => part.replace(/\W+$/, ''))));
  const parts = partsOf(next);
  const earlier = partsOf(best);
  const isSameStatus = next.sent.status === best.sent.status;
  return (
    isSameStatus && parts.size > 0 && parts.size < earlier.size && [...parts].every((one) => earlier.has(one))
  );
}
