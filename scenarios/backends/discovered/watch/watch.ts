/** Instruments an application, so that `discovered()` can list its routes and see what each request does. */
import {
  currentGuest,
  errorText,
  type Guest,
  type Watcher,
  watchWith,
} from '../../../../sim/programs/index.ts';
import { Boot } from './adapter.ts';
import { adapters } from './adapters.ts';
import { routerFrom } from './frameworks/paths.ts';
import { instrumented } from './instrument/instrument.ts';
import { ALL_MEANS, UNWATCHED, type Means } from './means.ts';
import type { Expected, Observed, Operand, SeenModel, SeenRouter } from './observed.ts';
import { safely } from './patch.ts';
import { Probes } from './probes.ts';
import { Notes, type Now } from './request/notes.ts';
import { watched } from './request/proxies.ts';
import { childOf } from './request/sent.ts';
import { quotedWordsIn, variableTest } from './request/variables.ts';

export class Watch {
  readonly means: Means;
  readonly #now: Now;
  readonly #watcher: Watcher;
  readonly #earlier: Watch | undefined;
  /** By the number of a probe: `src/auth.ts:14`. A file keeps its numbers in all runs. */
  readonly #lines: string[] = [];
  readonly #words = new Set<string>();
  /** A host may have several processes. Each start of one has a new cache. */
  readonly #hosts = new Map<number, Map<Guest['cache'], Boot>>();

  /** @param earlier an unwatched program does not show its variables, so those of this watch count */
  constructor(means = ALL_MEANS, earlier?: Watch) {
    this.#earlier = means === UNWATCHED ? earlier : undefined;
    this.means = means;
    this.#now = { notes: null, hasNoProxies: !means.proxies };
    this.#watcher = {
      probes: new Probes(this.#now),
      textOf: (file, text, guest) => this.#textOf(file, text, guest),
      loaded: (name, exports, guest) => this.#patched(name, exports, guest),
      parsed: (text, value) => this.#parsed(text, value),
      forgives: (error) => this.#forgives(error),
    };
  }

  /** Whether the request that is under way has caused an error that nobody has caught. */
  get hasUncaught(): boolean {
    return this.#now.notes?.uncaught !== undefined;
  }

  /** The application's programs that start during `run` are watched. */
  around<T>(run: () => T): T {
    try {
      return this.means === UNWATCHED ? run() : watchWith(this.#watcher, run);
    } finally {
      this.#now.notes = null;
    }
  }

  /** Of the host's latest boot. Call it between events. The lists are empty for an unknown framework. */
  routerOf(host: number): SeenRouter {
    const routers = this.#bootsOf(host).flatMap((boot) => boot.routers);
    return routerFrom(routers.map(({ framework, list }) => ({ framework, listed: safely(list) ?? [] })));
  }

  modelsOf(host: number): readonly SeenModel[] {
    const models = this.#bootsOf(host).flatMap((boot) => boot.models.flatMap((one) => safely(one) ?? []));
    return models.filter(
      (one, i) => models.findIndex(({ collection }) => collection === one.collection) === i,
    );
  }

  /** Call it between events, before the client sends the request. */
  begin(expected: Expected): void {
    this.#now.notes = new Notes(expected);
  }

  /** All that watched programs did since `begin`. */
  end(): Observed {
    const notes = this.#now.notes ?? new Notes({ parts: {}, json: undefined });
    this.#now.notes = null;
    // Its proxies may live on.
    notes.isMuted = true;
    const observed = notes.result(this.#lines);
    const isOfVariable = this.variableTest();
    const comparisons = observed.comparisons.filter(
      ({ left, right }) => !isOfVariable(left) && !isOfVariable(right),
    );
    return { ...observed, comparisons };
  }

  /** Says whether a value comes from an environment variable of a watched program. */
  variableTest(): (value: Operand) => boolean {
    if (this.#earlier !== undefined) return this.#earlier.variableTest();
    const guests = [...this.#hosts.keys()].flatMap((host) => this.#bootsOf(host).map(({ guest }) => guest));
    return variableTest(guests, this.#words);
  }

  #textOf(file: string, text: string, { machine }: Guest): string {
    const { real } = machine.project;
    const short = file.startsWith(`${real}/`) ? file.slice(real.length + 1) : file;
    for (const word of quotedWordsIn(text)) this.#words.add(word);
    return this.means.probes ? instrumented(text, (line) => this.#lines.push(`${short}:${line}`) - 1) : text;
  }

  #patched(name: string, exports: unknown, guest: Guest): unknown {
    const boot = this.#bootOf(guest);
    let result = exports;
    for (const adapter of adapters)
      if (adapter.file.test(name)) result = safely(() => adapter.patch(result as never, boot)) ?? result;
    return result;
  }

  #parsed(text: unknown, value: unknown): unknown {
    const { notes } = this.#now;
    if (!this.means.proxies || notes === null) return value;
    const inText = notes.jsonTexts
      .map((name) => childOf(notes.sent.part('body'), name))
      .find((field) => JSON.stringify(field.value) === text);
    if (inText !== undefined) return watched(notes, value, inText);
    if (notes.json === undefined || text !== notes.json) return value;
    // A sanitizer may copy each part through JSON, and an empty query has the same text as an empty body.
    if (notes.hasParsed && text === '{}') return value;
    notes.hasParsed = true;
    return watched(notes, value, notes.sent.part('body'));
  }

  /** Each start of a program takes seconds, and many programs die of each malformed request. */
  #forgives(error: unknown): boolean {
    const { notes } = this.#now;
    if (notes === null || (!this.means.skipsListeners && listensForErrors(currentGuest()))) return false;
    notes.uncaught ??= errorText(error);
    return true;
  }

  #bootsOf(host: number): readonly Boot[] {
    return [...(this.#hosts.get(host)?.values() ?? [])];
  }

  #bootOf(guest: Guest): Boot {
    const { ports, cache } = guest;
    const known = this.#hosts.get(ports.node)?.get(cache);
    if (known !== undefined) return known;
    const others = [...(this.#hosts.get(ports.node) ?? [])].filter(
      ([, other]) => other.guest.ports === ports && other.guest !== guest,
    );
    const boot = new Boot(guest, this.#now);
    this.#hosts.set(ports.node, new Map([...others, [cache, boot]]));
    return boot;
  }
}

function listensForErrors(guest: Guest | null): boolean {
  const process = guest?.globals['process'] as NodeJS.EventEmitter | undefined;
  return ['uncaughtException', 'unhandledRejection'].some(
    (event) => (process?.listenerCount(event) ?? 0) > 0,
  );
}
