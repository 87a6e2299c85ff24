/** The search for one route. It tries one change at a time, and keeps it if the request gets further. */
import { countAt } from '../../../../properties/map-entries.ts';
import type { Script } from '../../atomic/world/lab.ts';
import { isSafe, isWithin, withFields, type Field, type Recipe, type Route } from '../play/recipe.ts';
import { Scope } from '../play/scope.ts';
import type { Shape } from '../watch/observed.ts';
import type { Attempt, Attempter } from './attempt.ts';
import { demandedChange } from './changes/asked-fields.ts';
import type { Change } from './changes/change.ts';
import { changesAfter, EFFORTS, type Effort } from './changes/index.ts';
import { withGuesses, type Facts } from './first-guess.ts';
import type { Progress } from './progress.ts';
import { around, joined, placesIn, shapeAt } from './shapes.ts';

/** What the searches of all routes share. */
export interface Shared {
  readonly attempter: Attempter;
  readonly progress: Progress;
  /** Each new role that has failed, with the refusal that it was meant for. */
  readonly failedRoles: Set<string>;
  /** Whether the search as a whole must end. */
  isSpent(): boolean;
  hear(route: Route, attempt: Attempt): void;
}

type Next = Change & { readonly effort?: Effort };

/** The most requests of a route, in all and after its first success. */
const REQUESTS_MAX = { all: 200, afterSuccess: 30 };
/** The most attempts of a route, in all and after its first success. */
const ATTEMPTS_MAX = { write: 140, read: 10, afterSuccess: 10 };
/** The most requests in a row that get no further. */
const PATIENCE: Readonly<Record<Effort, number>> = {
  shown: 30,
  roles: 18,
  prepared: 16,
  edited: 18,
  blind: 20,
};
const PATIENCE_AFTER_SUCCESS = 4;
const CRASHES_MAX = 4;
/** A request that keeps the program busy counts as so many. */
const COSTLY_ATTEMPT = 25;

export class Climb {
  readonly route: Route;
  /** The attempt that has come furthest, and the last one that has worked. */
  best: Attempt | null = null;
  working: Attempt | null = null;
  /** The furthest refusal of a request without a login. */
  anonymous: Attempt | null = null;
  /** What the likeliest change has lacked. */
  lacks: string | undefined;
  #shape: Shape;
  readonly #given: readonly Field[];
  readonly #tried = new Set<string>();
  /** By change: how much was known when it lacked something. */
  readonly #waiting = new Map<string, number>();
  readonly #offered = new Set<string>();
  /** By effort: the requests since the last progress. */
  readonly #inVain = new Map<Effort, number>();
  #attempts = 0;
  /** With those that have prepared an attempt. */
  #requests = 0;
  #lastAttempt = Infinity;
  #lastRequest = REQUESTS_MAX.all;
  #crashes = 0;

  /** @param given the owner's values */
  constructor(route: Route, given: readonly Field[]) {
    this.route = route;
    this.#shape = route.shape ?? {};
    this.#given = given;
  }

  factsFor({ attempter }: Shared): Facts {
    const { catalog, book } = attempter.player.stage;
    return { route: this.route, shape: this.#shape, catalog, book, given: this.#given };
  }

  /** Its success has turned out to be of no use. */
  giveUp(): void {
    this.settle(this.anonymous);
  }

  /** Ends its search with this attempt. */
  settle(attempt: Attempt | null): void {
    this.best = attempt;
    this.working = attempt?.works === true ? attempt : null;
    this.#lastAttempt = 0;
  }

  /** Goes on until no change of this effort is left. It leaves the data as it was. */
  *advance(shared: Shared, effort: Effort): Script {
    const { player } = shared.attempter;
    let change = this.#next(shared, effort);
    if (change === undefined) return;
    // Sessions from before the mark outlast it.
    for (const role of player.stage.book.roles.keys()) yield* player.sessions.of(role, 0);
    const mark = yield* player.stage.log.mark();
    const scope = new Scope(0);
    for (; change !== undefined; change = this.#next(shared, effort)) yield* this.#try(change, shared, scope);
    yield* shared.attempter.endSeries();
    yield* player.stage.log.reset(mark);
  }

  #next(shared: Shared, effort: Effort): Next | undefined {
    const { best } = this;
    const most = isSafe(this.route) ? ATTEMPTS_MAX.read : ATTEMPTS_MAX.write;
    if (
      this.#attempts >= Math.min(most, this.#lastAttempt) ||
      this.#crashes >= CRASHES_MAX ||
      shared.isSpent()
    )
      return undefined;
    if (this.#requests >= this.#lastRequest) return undefined;
    const facts = this.factsFor(shared);
    const isOpen = (change: Change): boolean => {
      const key = keyOf(change);
      const isHopeless =
        change.role !== undefined && best !== null && shared.failedRoles.has(roleKeyOf(change, best));
      return !this.#tried.has(key) && this.#waiting.get(key) !== knowledgeOf(facts) && !isHopeless;
    };
    if (best === null) return this.#firstChanges(facts).find(isOpen);
    const demanded =
      isSafe(this.route) && best.works ? undefined : demandedChange(best, facts, this.#offered);
    if (demanded !== undefined && isOpen(demanded)) return demanded;
    for (const own of EFFORTS.slice(0, EFFORTS.indexOf(effort) + 1)) {
      // A route or a role that has become known since is always worth its request.
      const isPatient = (this.#inVain.get(own) ?? 0) < patienceFor(this.route, best, own);
      for (const change of changesAfter(best, facts, own))
        if ((isPatient || (own === 'shown' && usesKnowledge(change, best))) && isOpen(change))
          return { ...change, effort: own };
    }
    return undefined;
  }

  /** The first request names no row, because it must show who may send it. With a document, that is known. */
  #firstChanges(facts: Facts): readonly Change[] {
    const plain = this.#firstChange(withoutRows(facts));
    return this.route.document === undefined ? [plain] : [this.#firstChange(facts), plain];
  }

  #firstChange(facts: Facts): Change {
    const inPath = [...this.route.path.matchAll(/\{([^}]+)\}/g)].map(([, name = '']) => ['path', name]);
    const required = placesIn(this.#shape, []).filter(([part]) =>
      this.route.document === undefined ? part === 'body' || part === 'query' : part !== 'path',
    );
    const guessed = withGuesses([], [...inPath, ...required], facts);
    const recipe: Recipe = {
      role: null,
      encoding: 'json',
      fields: withFields(guessed, this.#given),
      before: [],
    };
    return { recipe, places: [], isDemanded: true };
  }

  *#try(change: Next, shared: Shared, scope: Scope): Script {
    const { attempter, progress } = shared;
    const { book } = attempter.player.stage;
    const { best } = this;
    const known = book.roles.findIndex((one) => JSON.stringify(one) === JSON.stringify(change.role));
    const isNewRole = change.role !== undefined && known < 0;
    if (isNewRole) book.roles.push(change.role);
    const role = isNewRole ? book.roles.length - 1 : known < 0 ? change.recipe.role : known;
    const { log } = attempter.player.stage;
    const sent = log.sent;
    const attempt = yield* attempter.attemptInSeries(this.route, { ...change.recipe, role }, scope);
    this.#requests += log.sent - sent;
    const isKept =
      !('lacks' in attempt) &&
      (best === null ||
        (change.isDemanded === true && !isUnknownToValidator(attempt, change)) ||
        (attempt.works && best.works) ||
        isBetter(attempt, best, change, progress));
    if (isNewRole && !isKept) {
      attempter.player.sessions.forget(book.roles.length - 1);
      book.roles.pop();
      if (best !== null) shared.failedRoles.add(roleKeyOf(change, best));
    }
    if ('lacks' in attempt) {
      this.#waiting.set(keyOf(change), knowledgeOf(this.factsFor(shared)));
      this.lacks ??= attempt.lacks;
      if (change.isDemanded === true && best !== null) yield* this.#tryWithoutRows(change, shared, scope);
      return;
    }
    this.#tried.add(keyOf(change));
    this.#hear(attempt, shared);
    if (!isKept) return countAt(this.#inVain, change.effort ?? 'shown');
    this.#inVain.clear();
    this.best = attempt;
    this.lacks = undefined;
    if (role === null && !attempt.sent.isSuccess) this.anonymous = attempt;
    if (!attempt.works) return;
    if (this.working === null) this.#lastRequest = this.#requests + REQUESTS_MAX.afterSuccess;
    this.working = attempt;
    this.#lastAttempt = Math.min(this.#lastAttempt, this.#attempts + ATTEMPTS_MAX.afterSuccess);
  }

  /** A name has pointed to a row that cannot be had. The other fields are still needed. */
  *#tryWithoutRows({ recipe, places }: Change, shared: Shared, scope: Scope): Script {
    const guessed = withGuesses(
      recipe.fields,
      places,
      withoutRows(this.factsFor(shared)),
      this.best ?? undefined,
    );
    const change = {
      recipe: { ...recipe, fields: withFields(recipe.fields, guessed) },
      places,
      isDemanded: true,
    } as const;
    if (!this.#waiting.has(keyOf(change))) yield* this.#try(change, shared, scope);
  }

  #hear(attempt: Attempt, shared: Shared): void {
    this.#attempts += attempt.observed.isCostly === true ? COSTLY_ATTEMPT : 1;
    if (attempt.crash !== undefined) this.#crashes += 1;
    if (attempt.sent.isEndless) this.#crashes = CRASHES_MAX;
    // A document knows the fields, unless a validator refuses them.
    const news = attempt.observed.validations.filter(
      ({ failed }) => this.route.document === undefined || failed.length > 0,
    );
    for (const { at, shape } of news) this.#shape = joined(this.#shape, around(at, shape));
    shared.progress.hear(this.route.name, attempt);
    shared.hear(this.route, attempt);
  }
}

/** For a route of a document, a success is enough, even if it changes no data. */
function patienceFor({ document }: Route, { sent }: Attempt, effort: Effort): number {
  return document !== undefined && sent.isSuccess ? PATIENCE_AFTER_SUCCESS : PATIENCE[effort];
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
    observed.missing.filter(([part]) => part === 'body').length;
  if (isMarker === true) return wanted(next) > wanted(best);
  // Those two statuses may say that the path names the wrong thing.
  const isTie = [next.sent.status, 403, 404].includes(best.sent.status);
  return (
    progress.isFurther(next, best, places) || (winsTie === true && isTie && !progress.isFurther(best, next))
  );
}

function usesKnowledge({ recipe }: Change, best: Attempt): boolean {
  const isNewLink = (field: Field): boolean =>
    field.source.type === 'row' && !best.recipe.fields.includes(field);
  return (
    recipe.role !== best.recipe.role || recipe.before !== best.recipe.before || recipe.fields.some(isNewLink)
  );
}

function withoutRows(facts: Facts): Facts {
  return { ...facts, hasNoLinks: true };
}

function keyOf({ recipe, role }: Change): string {
  return JSON.stringify([recipe, role]);
}

/** A guard refuses all its routes alike. */
function roleKeyOf({ role }: Change, { sent, observed }: Attempt): string {
  const words = observed.comparisons.slice(-4).map(({ right }) => (/\d/.test(String(right)) ? '' : right));
  return JSON.stringify([role, sent.status, observed.line || sent.op.f, words]);
}

function knowledgeOf({ book }: Facts): number {
  return book.known.size + book.logins.length;
}
