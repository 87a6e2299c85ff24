/**
 * Finds a working request for one route by hill climbing: it tries one change at a time, and keeps it if the
 * request gets further. When no change helps, it returns to attempts that took another way (`branches.ts`).
 */
import assert from 'node:assert';
import type { Script } from '../../atomic/world/harness.ts';
import { setsCookies } from '../play/call-log.ts';
import type { Lack } from '../play/player.ts';
import {
  isSafe,
  withFields,
  type Book,
  type Field,
  type Recipe,
  type Role,
  type Route,
} from '../play/recipe.ts';
import { Scope } from '../play/scope.ts';
import type { Shape } from '../watch/observed.ts';
import type { Attempt, Attempter } from './attempt.ts';
import { Branch, Branches } from './branches.ts';
import { Budget } from './budget.ts';
import { demandedChange } from './changes/asked-fields.ts';
import { isFile, type Change } from './changes/change.ts';
import { changesAfter, EFFORTS, type Effort } from './changes/index.ts';
import { withGuesses, type Facts } from './first-guess.ts';
import { keepsChange } from './keeping.ts';
import type { Progress } from './progress.ts';
import { around, joined, placesIn } from './shapes.ts';

/** The searches of all routes share these. */
export interface Shared {
  readonly attempter: Attempter;
  readonly progress: Progress;
  /** Each new role that has failed, with the refusal that it was meant for. */
  readonly failedRoles: Set<string>;
  /** Whether the search as a whole must end. */
  isSpent(): boolean;
  hear(route: Route, attempt: Attempt): void;
}

interface Next extends Change {
  readonly effort?: Effort;
  /** The attempt that it changes. Null: it is a first request. */
  readonly from: Branch | null;
}

export class Climb {
  readonly route: Route;
  /** The last attempt that has worked. */
  working: Attempt | null = null;
  /** The furthest refusal of a request without a login. */
  anonymous: Attempt | null = null;
  /** The thing that the likeliest change has lacked. */
  lacks: Lack | undefined;
  #shape: Shape;
  readonly #given: readonly Field[];
  readonly #tried = new Set<string>();
  /** By change: how much was known when it lacked something. */
  readonly #waiting = new Map<string, number>();
  #branches = new Branches();
  #budget: Budget;
  /** A search that starts again sends this request first. */
  #restart: Recipe | undefined;

  /** @param given the owner's values */
  constructor(route: Route, given: readonly Field[]) {
    this.route = route;
    this.#shape = route.shape ?? {};
    this.#given = given;
    this.#budget = new Budget(route);
  }

  /** The attempt that has come furthest. */
  get best(): Attempt | null {
    return this.#branches.best?.attempt ?? null;
  }

  /** A main route may use more attempts. */
  favour(): void {
    this.#budget.raise();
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
    this.#branches.best = attempt && new Branch(attempt, null);
    this.working = attempt?.works === true ? attempt : null;
    this.#budget.end();
  }

  /**
   * Forgets all attempts, because the watchers may have spoilt them. It keeps what validators have shown.
   * @param recipe the request to begin with. Default: the usual first one
   */
  startAgain(recipe: Recipe | undefined): void {
    this.#restart = recipe;
    this.#branches = new Branches();
    this.working = null;
    this.lacks = undefined;
    this.#budget = new Budget(this.route);
    for (const memory of [this.#tried, this.#waiting]) memory.clear();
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
    if (this.best !== null && mayLogOutInMemory(this.route, this.best)) player.sessions.forget();
  }

  #next(shared: Shared, effort: Effort): Next | undefined {
    const { best, spares } = this.#branches;
    if (this.#budget.isSpent || shared.isSpent()) return undefined;
    const facts = this.factsFor(shared);
    const isOpen = (change: Change): boolean => {
      const key = keyOf(change);
      const isHopeless =
        change.role !== undefined && best !== null && shared.failedRoles.has(roleKeyOf(change, best.attempt));
      return !this.#tried.has(key) && this.#waiting.get(key) !== knowledgeOf(facts) && !isHopeless;
    };
    if (best === null) return this.#firstChanges(facts).find(isOpen);
    const demanded = this.#demandedOf(best, facts);
    if (demanded !== undefined && isOpen(demanded)) return demanded;
    for (const own of EFFORTS.slice(0, EFFORTS.indexOf(effort) + 1)) {
      const isPatient = this.#budget.isPatient(own, best.attempt);
      const branches = own !== 'returned' ? [best] : isPatient && !best.attempt.works ? spares : [];
      for (const from of branches) {
        const asked = from === best ? undefined : this.#demandedOf(from, facts);
        if (asked !== undefined && isOpen(asked)) return { ...asked, effort: own };
        // A route or a role that has become known since is always worth its request.
        for (const change of changesAfter(from.attempt, facts, own))
          if ((isPatient || (own === 'shown' && usesKnowledge(change, from.attempt))) && isOpen(change))
            return { ...change, effort: own, from };
      }
    }
    return undefined;
  }

  #demandedOf(from: Branch, facts: Facts): Next | undefined {
    const isDone = isSafe(this.route) && from.attempt.works;
    const change = isDone ? undefined : demandedChange(from.attempt, facts, from.offered);
    return change && { ...change, from };
  }

  /** The first request names no row, because it must show who may send it. With a document, that is known. */
  #firstChanges(facts: Facts): readonly Next[] {
    const plain = this.#firstChange(withoutRows(facts));
    const usual = this.route.document === undefined ? [plain] : [this.#firstChange(facts), plain];
    return this.#restart === undefined ? usual : [{ ...plain, recipe: this.#restart }, ...usual];
  }

  #firstChange(facts: Facts): Next {
    const inPath = [...this.route.path.matchAll(/\{([^}]+)\}/g)].map(([, name = '']) => ['path', name]);
    const required = placesIn(this.#shape, []).filter(([part]) =>
      this.route.document === undefined ? part === 'body' || part === 'query' : part !== 'path',
    );
    const guessed = withGuesses([], [...inPath, ...required], facts);
    const fields = withFields(guessed, this.#given);
    const recipe: Recipe = {
      role: null,
      encoding: fields.some(isFile) ? 'multipart' : 'json',
      fields,
      before: [],
    };
    return { recipe, places: [], isDemanded: true, from: null };
  }

  *#try(change: Next, shared: Shared, scope: Scope): Script {
    const { attempter, progress } = shared;
    const { book, log } = attempter.player.stage;
    const roles = book.roles.length;
    const recipe = {
      ...change.recipe,
      role: change.role ? placeOfRole(change.role, book) : change.recipe.role,
    };
    const { sent } = log;
    const attempt = yield* attempter.attemptInSeries(this.route, recipe, scope);
    this.#budget.countRequests(log.sent - sent);
    const branch = 'lacks' in attempt ? null : new Branch(attempt, change.from);
    const isKept =
      branch !== null &&
      !(change.isGuess === true && branch.isRelapse) &&
      keepsChange(change, branch.attempt, change.from?.attempt ?? null, progress);
    const dropsRole = book.roles.length > roles && !isKept;
    if (dropsRole) this.#dropNewRole(change, shared);
    if ('lacks' in attempt) return yield* this.#waitFor(attempt, change, shared, scope);
    assert(branch !== null, 'the request was sent');
    this.#tried.add(keyOf(change));
    if (isKept) this.#shape = change.shape ?? this.#shape;
    this.#hear(attempt, shared);
    const isNew = this.#branches.reachesNew(attempt);
    if (isKept) return this.#keep(branch, change, isNew, progress);
    this.#budget.noteNoProgress(change.effort ?? 'shown');
    if ((isNew || change.isSimpler === true) && !dropsRole) this.#branches.setAside(branch, progress);
    if (mayBeSentAwayForCookies(attempt))
      yield* this.#try({ ...change, recipe: { ...recipe, hasNoCookies: true } }, shared, scope);
  }

  #dropNewRole(change: Change, { attempter: { player }, failedRoles }: Shared): void {
    const { roles } = player.stage.book;
    player.sessions.forget(roles.length - 1);
    roles.pop();
    if (this.best !== null) failedRoles.add(roleKeyOf(change, this.best));
  }

  /** The change gets another turn when more is known. */
  *#waitFor(lack: Lack, change: Next, shared: Shared, scope: Scope): Script {
    this.#waiting.set(keyOf(change), knowledgeOf(this.factsFor(shared)));
    // A first request gets further with each route that begins to work, so its latest lack counts.
    if (change.from === null) this.lacks = lack;
    else if (change.from === this.#branches.best) this.lacks ??= lack;
    if (change.isDemanded === true && change.from !== null)
      yield* this.#tryWithoutRows(change, shared, scope);
  }

  /** @param isNew the attempt has reached something for the first time */
  #keep(branch: Branch, change: Next, isNew: boolean, progress: Progress): void {
    const branches = this.#branches;
    const { attempt } = branch;
    const { best } = branches;
    if (change.from !== null && change.from !== best) {
      branches.drop(change.from);
      if (best !== null && !progress.isFurther(attempt, best.attempt)) {
        // Otherwise the spare is only on its way to where the best attempt already is.
        if (isNew || change.isDemanded === true) branches.setAside(branch, progress);
        return this.#budget.noteNoProgress('returned');
      }
    }
    branches.best = branch;
    // The program has not asked for a guess, so the guess may have led it away from its usual path.
    if (best !== null && (change.isGuess === true || change.from !== best)) branches.setAside(best, progress);
    this.#budget.noteProgress();
    this.lacks = undefined;
    if (attempt.recipe.role === null && !attempt.sent.isSuccess) this.anonymous = attempt;
    if (!attempt.works) return;
    if (this.working === null) this.#budget.noteFirstSuccess();
    this.working = attempt;
  }

  /** A name has pointed to a row that cannot be had. The other fields are still needed. */
  *#tryWithoutRows({ recipe, places, from }: Next, shared: Shared, scope: Scope): Script {
    const guessed = withGuesses(recipe.fields, places, withoutRows(this.factsFor(shared)), from?.attempt);
    const fields = withFields(recipe.fields, guessed);
    const change: Next = { recipe: { ...recipe, fields }, places, isDemanded: true, from };
    if (!this.#waiting.has(keyOf(change))) yield* this.#try(change, shared, scope);
  }

  #hear(attempt: Attempt, shared: Shared): void {
    this.#budget.countAttempt(attempt);
    // A document knows the fields, unless a validator refuses them.
    const news = attempt.observed.validations.filter(
      ({ failed }) => this.route.document === undefined || failed.length > 0,
    );
    for (const { at, shape } of news) this.#shape = joined(this.#shape, around(at, shape));
    shared.progress.hear(this.route.name, attempt);
    shared.hear(this.route, attempt);
  }
}

/** A login may turn away a visitor with the cookie of the sign-up, because that one is logged in already. */
function mayBeSentAwayForCookies({ recipe, earlier, sent }: Attempt): boolean {
  const hasCookies = earlier.some((call) => call.changes.length > 0 && setsCookies(call));
  return (
    recipe.role === null && !recipe.hasNoCookies && hasCookies && !sent.isSuccess && sent.steps.length === 0
  );
}

/** No undo brings such a session back. */
function mayLogOutInMemory(route: Route, { sent, session, earlier }: Attempt): boolean {
  const hasUser = session.length + earlier.length > 0;
  return (
    hasUser && sent.isSuccess && sent.changes.length === 0 && (!isSafe(route) || sent.steps.length === 0)
  );
}

/** It adds a role that the book lacks. */
function placeOfRole(role: Role, { roles }: Book): number {
  const known = roles.findIndex((one) => JSON.stringify(one) === JSON.stringify(role));
  return known < 0 ? roles.push(role) - 1 : known;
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

/** A simpler request may have been sent early on, when the rows that it needs could not be made yet. */
function keyOf({ recipe, role, isSimpler }: Change): string {
  return JSON.stringify([recipe, role, isSimpler]);
}

/** A guard refuses all its routes alike. */
function roleKeyOf({ role }: Change, { sent, observed }: Attempt): string {
  const words = observed.comparisons.slice(-4).map(({ right }) => (/\d/.test(String(right)) ? '' : right));
  return JSON.stringify([role, sent.status, observed.line || sent.op.f, words]);
}

function knowledgeOf({ book }: Facts): number {
  return book.known.size + book.logins.length;
}
