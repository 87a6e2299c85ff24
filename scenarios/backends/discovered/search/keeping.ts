/** Decides whether the search for a working request keeps its latest change, or goes back. */
import { isWithin } from '../play/recipe.ts';
import { isUnwelcome, type Attempt } from './attempt.ts';
import type { Change } from './changes/change.ts';
import type { Progress } from './progress.ts';
import { shapeAt } from './shapes.ts';

/** @param next the attempt with the change. @param best the attempt without it; null: this is the first */
export function keepsChange(
  change: Change,
  next: Attempt,
  best: Attempt | null,
  progress: Progress,
): boolean {
  if (best === null) return true;
  if (next.works && best.works) return change.mustStoreMore !== true || storedBy(next) > storedBy(best);
  // A handler of errors may run more code for a 401 than for the 403 that comes after it.
  const isNowKnown = best.recipe.role === null && best.sent.status === 401 && next.sent.status === 403;
  if (isNowKnown && next.recipe.role !== null) return true;
  // An edit may block the account, and the guard then does more work to refuse it.
  if (change.role !== undefined && isUnwelcome(next) && !isUnwelcome(best)) return false;
  // A request that goes first may end the session. The program then stops before it reads any field.
  if (
    next.recipe.before !== best.recipe.before &&
    readsFields(best) &&
    !readsFields(next) &&
    !next.sent.isSuccess
  )
    return false;
  if (change.isDemanded === true && !isUnknownToValidator(next, change)) return true;
  return isBetter(next, best, change, progress);
}

function storedBy({ sent }: Attempt): number {
  return sent.cells.filter(({ value }) => value !== null).length;
}

function readsFields({ observed: { read, missing } }: Attempt): boolean {
  return [...read, ...missing].some(([part]) => part === 'body' || part === 'query' || part === 'path');
}

/** A handler may read a field that its validator forbids. */
function isUnknownToValidator({ observed }: Attempt, { places }: Change): boolean {
  return observed.validations.some(({ at, shape, failed }) =>
    failed.some(
      (one) =>
        shape.properties !== undefined &&
        places.some((own) => isWithin(own, one)) &&
        one.length === at.length + 1 &&
        shapeAt(shape, one.slice(at.length)) === undefined,
    ),
  );
}

function isBetter(
  next: Attempt,
  best: Attempt,
  { places, winsTie, isMarker }: Change,
  progress: Progress,
): boolean {
  const wanted = ({ observed }: Attempt): number =>
    observed.missing.filter(([part]) => part === places[0]?.[0]).length;
  if (isMarker === true) return wanted(next) > wanted(best);
  // Those two statuses may say that the path names the wrong thing.
  const isTie = [next.sent.status, 403, 404].includes(best.sent.status);
  return (
    progress.isFurther(next, best, places) || (winsTie === true && isTie && !progress.isFurther(best, next))
  );
}
