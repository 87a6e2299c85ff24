/** Limits the attempts that `discovered()` spends on finding a working request for one route. */
import { countAt } from '../../../../properties/map-entries.ts';
import { isSafe, type Route } from '../play/recipe.ts';
import type { Attempt } from './attempt.ts';
import type { Effort } from './changes/index.ts';

const ATTEMPTS_MAX = { write: 140, read: 10, afterSuccess: 10 };
/** These include the requests that prepare an attempt. */
const REQUESTS_MAX = { all: 200, afterSuccess: 30 };
/** The most attempts in a row that get no further. */
const PATIENCE: Readonly<Record<Effort, number>> = {
  shown: 30,
  roles: 18,
  prepared: 16,
  edited: 18,
  returned: 16,
  blind: 20,
};
/** For a route of a document, a success is enough, even if it changes no data. */
const PATIENCE_AFTER_SUCCESS = 4;
/** A route that uses several tables gets three times the attempts and the requests of any other route. */
const OF_MAIN_ROUTE = 3;
const CRASHES_MAX = 4;
/** A request that keeps the program busy counts as so many. */
const COSTLY_ATTEMPT = 25;

export class Budget {
  readonly #route: Route;
  /** By effort: the attempts since the last progress. */
  readonly #inVain = new Map<Effort, number>();
  #attemptsLeft: number;
  #requestsLeft = REQUESTS_MAX.all;
  #crashesLeft = CRASHES_MAX;
  #mayRise = true;

  constructor(route: Route) {
    this.#route = route;
    this.#attemptsLeft = isSafe(route) ? ATTEMPTS_MAX.read : ATTEMPTS_MAX.write;
  }

  get isSpent(): boolean {
    return Math.min(this.#attemptsLeft, this.#requestsLeft, this.#crashesLeft) <= 0;
  }

  isPatient(effort: Effort, best: Attempt): boolean {
    const isEnough = this.#route.document !== undefined && best.sent.isSuccess;
    return (this.#inVain.get(effort) ?? 0) < (isEnough ? PATIENCE_AFTER_SUCCESS : PATIENCE[effort]);
  }

  /** It rises only once, and not after it was ended. */
  raise(): void {
    if (!this.#mayRise) return;
    this.#mayRise = false;
    this.#attemptsLeft += (OF_MAIN_ROUTE - 1) * ATTEMPTS_MAX.write;
    this.#requestsLeft += (OF_MAIN_ROUTE - 1) * REQUESTS_MAX.all;
  }

  countRequests(requests: number): void {
    this.#requestsLeft -= requests;
  }

  countAttempt({ observed, crash, sent }: Attempt): void {
    this.#attemptsLeft -= observed.isCostly === true ? COSTLY_ATTEMPT : 1;
    if (crash !== undefined) this.#crashesLeft -= 1;
    if (sent.isEndless) this.end();
  }

  noteNoProgress(effort: Effort): void {
    countAt(this.#inVain, effort);
  }

  noteProgress(): void {
    this.#inVain.clear();
  }

  /** A few more attempts may give the request better values. */
  noteFirstSuccess(): void {
    this.#attemptsLeft = Math.min(this.#attemptsLeft, ATTEMPTS_MAX.afterSuccess);
    this.#requestsLeft = REQUESTS_MAX.afterSuccess;
  }

  end(): void {
    this.#attemptsLeft = 0;
    this.#mayRise = false;
  }
}
