/** The main loop of the search for working requests: gives each route its turns, and records what works. */
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { heartbeat } from '../../../../sim/heartbeat.ts';
import { ScenarioError } from '../../../engine/input/scenario-error.ts';
import { NO_FUNCTION } from '../../../programs/services/clients/linked-calls.ts';
import { showProgress } from '../../../engine/run/phases.ts';
import type { Script } from '../../atomic/world/harness.ts';
import { isSafe, type Book, type Field, type Route } from '../play/recipe.ts';
import { failsValidation, type Attempt, type Attempter } from './attempt.ts';
import { Climb, type Shared } from './climb.ts';
import { Entrances, type Keys } from './entrances.ts';
import { Failures, type Tried } from './failures.ts';
import { knownOf } from './known.ts';
import type { Limit, Standing } from './limits.ts';
import { needsAmong, type Dependency } from './needs.ts';
import { optionalFieldsOf, unsentChoicesOf } from './optional-fields.ts';
import { mainRoutesAmong, PASSES, type Pass } from './priority.ts';
import { Progress } from './progress.ts';

export class Search {
  readonly book: Book = { known: new Map(), logins: [], roles: [] };
  readonly climbs: Climb[] = [];
  /** By route: the first request that has got a 5xx, or has ended the program. */
  readonly errors = new Map<string, Attempt>();
  readonly failures = new Failures(this.book);
  /** Its limit has ended it. */
  isCutShort = false;
  /** What the writes that do not work were waiting for when the search ended. */
  needs: ReadonlyMap<Climb, Dependency> = new Map();
  mainRoutes: readonly Climb[] = [];
  #hasMainWork = true;
  #progress = new Progress();
  /** By a line that may have refused: the statuses of its requests. */
  readonly #statuses = new Map<string, Set<number>>();
  readonly #failedRoles = new Set<string>();
  readonly #entrances: Entrances | null;
  /** The attempt that the book has for each route. */
  readonly #entered = new Map<Climb, Attempt>();
  #writes: Omit<Standing, 'requests' | 'hasMainWork'> = { working: 0, all: 0, latestAt: 0 };

  /** @param keys null: the clients log in by themselves. */
  constructor(keys: Keys | null) {
    this.#entrances = keys && new Entrances(this.climbs, keys);
  }

  get unusedAccounts(): readonly number[] {
    return this.#entrances?.unusedAccounts ?? [];
  }

  /** A line that comes with several statuses is in a helper, or its error is caught. It has not refused. */
  lineOf(attempt: Attempt): string {
    const { line, otherLines } = attempt.observed;
    const own = [line, ...otherLines].find((one) => this.#statuses.get(one)?.size === 1);
    // A framework may validate a request right after a guard, which has let it pass.
    return own ?? (failsValidation(attempt) ? '' : line);
  }

  /** @param given the owner's values for a route */
  add(routes: readonly Route[], given: (route: Route) => readonly Field[]): void {
    const fresh = routes.filter(({ name }) => this.climbs.every(({ route }) => route.name !== name));
    this.climbs.push(...fresh.map((route) => new Climb(route, given(route))));
    this.climbs.sort((a, b) => rankOf(a.route) - rankOf(b.route));
  }

  /**
   * It may go on in another world, if a request has ended this one.
   * @param isOver says from the requests of this world whether it must end
   * @param isDue false for a route that must wait for a later call of this method
   * @throws Obstacle
   */
  *run(attempter: Attempter, isOver: Limit, isDue: (route: Route) => boolean = () => true): Script {
    const shared = this.#sharedBy(attempter, isOver);
    const { known, logins, roles } = this.book;
    const size = (): string =>
      [
        [...known.values()].filter((one) => one.hasWritten).length,
        known.size,
        logins.length,
        roles.length,
        this.book.csrfToken?.route,
      ].join();
    for (let level = 0; ;) {
      const pass = PASSES[level];
      this.#hasMainWork = level <= PASSES.findLastIndex(({ isForMain }) => isForMain);
      this.isCutShort = pass !== undefined && shared.isSpent();
      if (pass === undefined || this.isCutShort) return this.#finish(shared);
      const before = size();
      yield* this.#pass(shared, pass, isDue);
      if (this.#entrances !== null) yield* this.#entrances.look(shared, pass.effort);
      level = size() === before ? level + 1 : 0;
    }
  }

  /**
   * The requests on which a report of a failure would rest.
   * @param refused routes that have worked in the search, but not in the rehearsal
   */
  doubts(refused: readonly string[]): readonly Tried[] {
    const all = this.climbs.flatMap(({ route, best, working }) => {
      const isDoubted = working === null || refused.includes(route.name);
      const attempts = [isDoubted ? (working ?? best) : null, this.errors.get(route.name)];
      return [
        ...attempts.flatMap((attempt) => (attempt == null ? [] : { route, recipe: attempt.recipe, attempt })),
        ...(working === null ? this.failures.of(route) : []),
      ];
    });
    const distinct = firstOfEach(all, ({ attempt }) => attempt);
    return [...distinct, ...this.failures.unfinished].filter((one) => this.failures.canBeSent(one));
  }

  /**
   * Prepares a search with other watchers. Each route that does not work starts again, because it may only
   * have lacked the login or the row of a disturbed route.
   * @param disturbed requests whose result the watchers have changed, with their results without them
   * @param isBlind no watcher will show the fields of a route, so those that were found so far must stay
   */
  startAgain(disturbed: readonly Tried[], isBlind: boolean): void {
    for (const climb of this.climbs) {
      const own = disturbed.filter(({ route }) => route === climb.route);
      // A login need not change data.
      const isLogin = this.book.logins.some(({ route }) => route === climb.route.name);
      const success = climb.working ?? (isLogin ? climb.best : null);
      if (success !== null && own.every(({ recipe }) => recipe !== success.recipe)) continue;
      if (success !== null) this.book.known.delete(climb.route.name);
      this.errors.delete(climb.route.name);
      const found = isBlind && climb.route.document === undefined ? climb.best?.recipe : undefined;
      const succeeded = own.find(({ attempt }) => attempt?.sent.isSuccess === true)?.recipe;
      // The search may have turned to a form only because a form is not watched like JSON.
      climb.startAgain(succeeded ?? (found && { ...found, encoding: 'json' }));
    }
    // Other watchers give other numbers to the blocks of the program.
    this.#progress = new Progress();
    this.#writes = { working: 0, all: 0, latestAt: 0 };
    for (const memory of [this.failures, this.#statuses, this.#failedRoles]) memory.clear();
    this.#entrances?.startAgain();
  }

  *#pass(shared: Shared, { effort, isForMain }: Pass, isDue: (route: Route) => boolean): Script {
    const writes = this.climbs.filter(({ route }) => !isSafe(route));
    const main = mainRoutesAmong(this.climbs, this.book, shared.attempter.player.stage.catalog);
    for (const climb of main) climb.favour();
    for (const climb of (isForMain ? main : this.climbs).filter(({ route }) => isDue(route))) {
      yield* climb.advance(shared, effort);
      const isNew = this.#enter(climb, shared);
      const working = writes.filter((one) => one.working !== null).length;
      if (working > this.#writes.working)
        this.#writes = { working, all: writes.length, latestAt: shared.attempter.player.stage.log.sent };
      showProgress(`${working} of ${writes.length} writes`);
      heartbeat();
      // A greater effort would be wasted on routes that only wait for this one.
      if (isNew && (effort === 'returned' || effort === 'blind')) return;
    }
  }

  #finish(shared: Shared): void {
    const { catalog } = shared.attempter.player.stage;
    this.needs = needsAmong(this.climbs, this.book, catalog);
    this.mainRoutes = mainRoutesAmong(this.climbs, this.book, catalog);
    this.#guessOptionalFields(shared);
  }

  /** It comes last, because such a field may name the thing of any route. */
  #guessOptionalFields(shared: Shared): void {
    for (const [climb, attempt] of this.#entered) {
      const known = this.book.known.get(climb.route.name);
      if (known === undefined || isSafe(climb.route)) continue;
      const optional = optionalFieldsOf(attempt, climb.factsFor(shared));
      this.book.known.set(climb.route.name, { ...known, optional });
    }
  }

  /** @returns whether the route is new in the book */
  #enter(climb: Climb, shared: Shared): boolean {
    const { route, working, best } = climb;
    const attempt = working ?? (best?.sent.isSuccess === true ? best : null);
    if (attempt === null || this.#entered.get(climb) === attempt) return false;
    const isNew = !this.book.known.has(route.name);
    this.#entered.set(climb, attempt);
    const unsent = unsentChoicesOf(attempt, climb.factsFor(shared));
    this.book.known.set(route.name, { ...knownOf(route, attempt, this.book), unsent });
    return isNew;
  }

  #sharedBy(attempter: Attempter, isOver: Limit): Shared {
    return {
      attempter,
      progress: this.#progress,
      failedRoles: this.#failedRoles,
      isSpent: () =>
        isOver({
          requests: attempter.player.stage.log.sent,
          hasMainWork: this.#hasMainWork,
          ...this.#writes,
        }),
      hear: ({ name, isFunction }, attempt) => {
        if (isFunction && attempt.sent.status === NO_FUNCTION) throw noFunction(name, attempt);
        for (const line of [attempt.observed.line, ...attempt.observed.otherLines])
          this.#statuses.getOrInsertComputed(line, () => new Set()).add(attempt.sent.status);
        const hasFailed = (attempt.crash ?? attempt.observed.uncaught) !== undefined;
        if (hasFailed || (attempt.sent.status >= 500 && !this.errors.has(name)))
          this.errors.set(name, attempt);
      },
    };
  }
}

function noFunction(name: string, { sent }: Attempt): ScenarioError {
  return new ScenarioError(
    `discovered(): the function ${name} of the option prepare cannot be called: ${String(sent.result.body)}.`,
    "Export it from a module, and name that module in the second argument of services(): client: './client.mjs'.",
  );
}

/** Makers come before the routes that need their things, and lists before the routes that need their ids. */
function rankOf(route: Route): number {
  const parameters = route.path.split('{').length - 1;
  const isEntrance = /register|sign-?up/i.test(route.name);
  if (isSafe(route)) return parameters === 0 ? 1 : 3 + 2 * parameters;
  if (route.method === 'POST') return parameters === 0 ? 2 - 2 * Number(isEntrance) : 2 + 2 * parameters;
  return (route.method === 'DELETE' ? 40 : 20) + parameters;
}
