/**
 * Runs a search in two worlds. The first watches the programs, and searches. The second makes the walk on the
 * programs as they are, and keeps only what works there.
 */
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { System } from '../../engine/author/scenario.ts';
import { inPhase } from '../../engine/schedule/phases.ts';
import type { Lab, Script } from '../atomic/world/lab.ts';
import { CallLog } from './play/call-log.ts';
import { Catalog } from './play/catalog.ts';
import { Player, type Stage } from './play/player.ts';
import { Attempter, type Watching } from './search/attempt.ts';
import type { Search } from './search/search.ts';
import { Watch } from './watch/watch.ts';
import { runScript, type Setting } from './world.ts';

/** Prepares the world for requests to this address. @throws Obstacle */
type Begin = (base: string) => Script<Attempter>;

/** A route may need what is not simulated. The search then goes on in a new world, without that route. */
const WORLDS_MAX = 6;
/** Most limits end after a minute, and those of logins after a quarter of an hour. */
const WAITS_US = [61_000_000, 901_000_000, 3_601_000_000];
const WAITS_MAX = 60;

export class Searcher {
  readonly watch = new Watch();
  /** By route: what it needs and cannot have. */
  readonly unsupported = new Map<string, string>();
  readonly #system: System;
  readonly #search: Search;
  readonly #hosts: readonly number[];
  /** The log of the latest world of the search. */
  #log: CallLog | undefined;
  /** All worlds share it. It is undefined until the first one has begun. */
  #start: Pick<Stage, 'catalog' | 'nowMs'> | undefined;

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
  search(setting: Setting, script: (lab: Lab, begin: Begin) => Script): string | undefined {
    for (let worlds = 1; worlds <= WORLDS_MAX; worlds += 1) {
      const crashes: string[] = [];
      const onCrash = (message: string): number => crashes.push(message);
      try {
        return this.watch.around(() =>
          runScript(this.#system, { ...setting, onCrash }, (lab) =>
            script(lab, (base) => this.#begin(lab, base, crashes)),
          ),
        );
      } catch (error) {
        this.#leaveOutLatestRoute(error);
      }
    }
    return `${WORLDS_MAX} routes need what is not simulated`;
  }

  /** @returns why the script has ended early, if it has */
  rehearse(setting: Setting, base: string, script: (player: Player) => Script): string | undefined {
    const { book } = this.#search;
    const start = this.#start;
    if (start === undefined || book.known.size === 0) return undefined;
    function* waitOutLimit(): Script<boolean> {
      return false;
    }
    return inPhase('learn', 'which of these requests work again', () =>
      runScript(this.#system, setting, (lab) =>
        script(new Player({ ...start, base, book, log: new CallLog(lab), waitOutLimit })),
      ),
    );
  }

  /** @throws the error, unless it says that this route needs what is not simulated */
  #leaveOutLatestRoute(error: unknown): void {
    const latest = this.#search.climbs.find(({ route }) => route.name === this.#log?.latestRoute);
    if (!(error instanceof CannotRun) || error.code !== 'UNSUPPORTED' || latest === undefined) throw error;
    this.unsupported.set(latest.route.name, error.message);
    this.#search.book.known.delete(latest.route.name);
    latest.giveUp();
  }

  *#begin(lab: Lab, base: string, crashes: string[]): Script<Attempter> {
    const log = new CallLog(lab);
    this.#log = log;
    yield* log.begin();
    const models = this.#hosts.flatMap((host) => this.watch.modelsOf(host));
    this.#start ??= { catalog: new Catalog(lab.data.tables(), models), nowMs: lab.wallMs };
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
        lab.steering.skipTime(us);
        yield* lab.sleep(1_000_000);
        if (attempt > 0) player.sessions.forget();
        return true;
      },
    });
    return new Attempter(player, watchingWith(this.watch, crashes));
  }
}

/** @param crashes the world adds the message of each program that has failed */
function watchingWith(watch: Watch, crashes: string[]): Watching {
  return {
    begin(expected) {
      crashes.length = 0;
      watch.begin(expected);
    },
    hasFailed: () => watch.hasUncaught,
    variableTest: () => watch.variableTest(),
    end: () => ({ ...watch.end(), crash: crashes[0] }),
  };
}
