/**
 * Runs the search for working requests in two simulations. The first instruments (*watches*) the programs,
 * and searches. The second replays the result on unchanged programs, and keeps what works there. If watching
 * disturbs the programs (`disturbance.ts`), both are repeated with fewer watchers, and at last with none.
 */
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { System } from '../../engine/author/scenario.ts';
import { inPhase } from '../../engine/run/phases.ts';
import type { TrialHarness, Script } from '../atomic/world/harness.ts';
import { compareUnwatched, type Resend } from './disturbance.ts';
import { CallLog } from './play/call-log.ts';
import { Catalog } from './play/catalog.ts';
import { Player, type Stage } from './play/player.ts';
import { Attempter, type Watching } from './search/attempt.ts';
import { Failures, type Tried } from './search/failures.ts';
import type { Search } from './search/search.ts';
import { FALLBACKS, UNWATCHED, type Means } from './watch/means.ts';
import { Watch } from './watch/watch.ts';
import { runScript, type Setting } from './world.ts';

/** Prepares the world for requests to this address. @throws Obstacle */
export type Begin = (base: string) => Script<Attempter>;

/** A route may need what is not simulated. The search then goes on in a new world, without that route. */
const WORLDS_MAX = 6;
/** Most limits end after a minute, and those of logins after a quarter of an hour. */
const WAITS_US = [61_000_000, 901_000_000, 3_601_000_000];
const WAITS_MAX = 60;

export class Searcher {
  watch = new Watch();
  /** By route: what it needs and cannot have. */
  readonly unsupported = new Map<string, string>();
  readonly #system: System;
  readonly #search: Search;
  readonly #hosts: readonly number[];
  /** The log of the latest world of the search. */
  #log: CallLog | undefined;
  /** All worlds share it. It is undefined until the first one has begun. */
  #start: Pick<Stage, 'catalog' | 'nowMs'> | undefined;
  /** The address to which the search sends its requests. */
  #base = '';
  /** An error that no route explains has ended the latest search. */
  #wasEnded = false;

  /** @param hosts the programs whose models describe the data */
  constructor(system: System, search: Search, hosts: readonly number[]) {
    this.#system = system;
    this.#search = search;
    this.#hosts = hosts;
  }

  /** Made-up dates count from here. */
  get nowMs(): number {
    return this.#start?.nowMs ?? 0;
  }

  /**
   * @param script adds the routes to the search, and runs it. It starts again in each new world
   * @returns why the search has ended early, if it has
   */
  search(setting: Setting, script: (harness: TrialHarness, begin: Begin) => Script): string | undefined {
    for (let worlds = 1; worlds <= WORLDS_MAX; worlds += 1) {
      this.#log = undefined;
      try {
        return this.#run(this.watch, this.#search.failures, setting, script);
      } catch (error) {
        if (!(error instanceof CannotRun)) throw error;
        if (this.#leavesOutLatestRoute(error)) continue;
        if (this.watch.means === UNWATCHED) throw error;
        this.#wasEnded = true;
        return undefined;
      }
    }
    return `${WORLDS_MAX} routes need what is not simulated`;
  }

  /**
   * Call it after the rehearsal, and before anything is reported. It sends the failed requests again, without
   * watchers.
   * @param refused the routes that have failed in the rehearsal
   * @returns true if the search and the rehearsal must be repeated, which they then are with fewer watchers
   */
  fallsBack(setting: Setting, refused: readonly string[]): boolean {
    const fewer = FALLBACKS[FALLBACKS.indexOf(this.watch.means) + 1];
    if (fewer === undefined) return false;
    const hasSearched = !this.#wasEnded && this.#log !== undefined && this.#search.climbs.length > 0;
    const disturbed = hasSearched ? this.#disturbedRequests(setting, refused) : [];
    // Without a search, the watchers may have kept the program from starting, or from adding its routes.
    const mayBeBlamed = hasSearched ? disturbed.length > 0 : this.#wasEnded || this.#startsUnwatched(setting);
    if (!mayBeBlamed) return false;
    this.#search.startAgain(disturbed, fewer === UNWATCHED);
    this.unsupported.clear();
    this.#wasEnded = false;
    this.watch = new Watch(fewer, this.watch);
    return true;
  }

  /** @returns why the script has ended early, if it has */
  rehearse(setting: Setting, base: string, script: (player: Player) => Script): string | undefined {
    const { book } = this.#search;
    const start = this.#start;
    if (start === undefined || book.known.size === 0 || this.#wasEnded) return undefined;
    function* waitOutLimit(): Script<boolean> {
      return false;
    }
    return inPhase('learn', 'whether the requests that worked can be repeated', () =>
      runScript(this.#system, setting, (harness) =>
        script(new Player({ ...start, base, book, log: new CallLog(harness), waitOutLimit })),
      ),
    );
  }

  /** @returns false unless the error says that the latest route needs what is not simulated */
  #leavesOutLatestRoute(error: CannotRun): boolean {
    const latest = this.#search.climbs.find(({ route }) => route.name === this.#log?.latestRoute);
    if (error.code !== 'UNSUPPORTED' || latest === undefined) return false;
    this.unsupported.set(latest.route.name, error.message);
    this.#search.book.known.delete(latest.route.name);
    latest.giveUp();
    return true;
  }

  /** It also removes the errors of the search that the unwatched program does not have. */
  #disturbedRequests(setting: Setting, refused: readonly string[]): readonly Tried[] {
    const { errors } = this.#search;
    const doubts = this.#search.doubts(refused);
    const { disturbed, unwatched } = compareUnwatched(doubts, this.watch.means, (requests, means) =>
      this.#resend(setting, requests, means),
    );
    for (const [i, { route, attempt }] of doubts.entries())
      if (attempt === errors.get(route.name) && !hasFailedToo(unwatched[i])) errors.delete(route.name);
    return disturbed;
  }

  #startsUnwatched(setting: Setting): boolean {
    const hosts = this.#hosts;
    let listens = false;
    runScript(this.#system, setting, function* (harness) {
      listens = hosts.some((host) => harness.portsOf(host).length > 0);
    });
    return listens;
  }

  /** As `Resend` says. If a request ends its world, the next ones get a new world. */
  #resend(setting: Setting, requests: readonly Tried[], means: Means): ReturnType<Resend> {
    const results: (Tried | undefined)[] = [];
    const base = this.#base;
    function* sendRest(_: TrialHarness, begin: Begin): Script {
      const attempter = yield* begin(base);
      for (const request of requests.slice(results.length)) {
        results.push({ ...request, attempt: null });
        const attempt = yield* attempter.attemptAlone(request.route, request.recipe);
        results[results.length - 1] = 'lacks' in attempt ? undefined : { ...request, attempt };
      }
    }
    for (let worlds = 0; worlds <= WORLDS_MAX && results.length < requests.length; worlds += 1)
      try {
        inPhase('learn', 'whether watching makes requests fail', () =>
          this.#run(new Watch(means), new Failures(this.#search.book), setting, sendRest),
        );
      } catch (error) {
        if (!(error instanceof CannotRun)) throw error;
      }
    return results;
  }

  #run(
    watch: Watch,
    failures: Failures,
    setting: Setting,
    script: (harness: TrialHarness, begin: Begin) => Script,
  ): string | undefined {
    const crashes: string[] = [];
    const onCrash = (message: string): number => crashes.push(message);
    const watching = watchingWith(watch, failures, crashes);
    return watch.around(() =>
      runScript(this.#system, { ...setting, onCrash }, (harness) =>
        script(harness, (base) => this.#begin(harness, base, watching)),
      ),
    );
  }

  *#begin(harness: TrialHarness, base: string, watching: Watching): Script<Attempter> {
    const log = new CallLog(harness);
    this.#log = log;
    this.#base = base;
    yield* log.begin();
    const models = this.#hosts.flatMap((host) => this.watch.modelsOf(host));
    this.#start ??= { catalog: new Catalog(harness.data.tables(), models), nowMs: harness.wallMs };
    let waits = 0;
    const player: Player = new Player({
      ...this.#start,
      base,
      log,
      book: this.#search.book,
      *waitOutLimit(attempt) {
        const us = WAITS_US[attempt];
        waits += 1;
        if (us === undefined || waits > WAITS_MAX) return false;
        harness.steering.skipTime(us);
        yield* harness.sleep(1_000_000);
        if (attempt > 0) player.sessions.forget();
        return true;
      },
    });
    return new Attempter(player, watching);
  }
}

/** @param crashes the world adds the message of each program that has failed */
function watchingWith(watch: Watch, failures: Failures, crashes: string[]): Watching {
  return {
    begin(route, recipe, expected) {
      failures.begin(route, recipe);
      crashes.length = 0;
      watch.begin(expected);
    },
    hasFailed: () => watch.hasUncaught,
    variableTest: () => watch.variableTest(),
    end: () => ({ ...watch.end(), crash: crashes[0] }),
    hear: (route, attempt) => failures.end(route, attempt),
  };
}

/** Whether a request has got a 5xx or no response, or has ended its program or its world. */
function hasFailedToo(resent: Tried | undefined): boolean {
  if (resent?.attempt == null) return resent !== undefined;
  const { sent, crash } = resent.attempt;
  return sent.status === 0 || sent.status >= 500 || crash !== undefined;
}
