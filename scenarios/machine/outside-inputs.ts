/**
 * Gives a user's function a simulated clock, time zone, `Math.random()` and environment, and notes which of
 * them it reads. Reading one is no mistake yet, because a line of a log may have the time. So each can be
 * set to two extremes, to see whether the function then does something else.
 */
import { noticingSecureRandom } from './secure-random.ts';

export type Extreme = 'low' | 'high';

export interface Conditions {
  /** What the clock shows, unless it is varied. */
  readonly timeMs: number;
  readonly varied?: { readonly source: string; readonly to: Extreme } | undefined;
}

export interface Observed<T> {
  readonly value: T;
  /** What the work has read, such as `Date.now()` or `process.env.FEE`, and the stack of the first read. */
  readonly stacks: ReadonlyMap<string, Error>;
  /** The first of them that is not simulated, and so differs each time: `randomUUID()`. */
  readonly secureRandom: string | undefined;
}

export const TIME_ZONE = 'the time zone';
const HOUR_MS = 3_600_000;
/** A time in 2262, with another weekday and hour than 1970 began with. */
const LATE_MS = 9_223_372_036_854;

/** A property of a global object, and what takes its place. */
type Swap = readonly [owner: object, name: string, simulated: unknown];
type Realm = typeof globalThis & {
  readonly Temporal?: { readonly Now: object; readonly Instant: TemporalInstant };
};
interface TemporalInstant {
  fromEpochMilliseconds(ms: number): unknown;
}

export class OutsideInputs {
  readonly #swaps: readonly Swap[];
  #conditions: Conditions = { timeMs: 0 };
  #stacks = new Map<string, Error>();
  /** Values move a little with each read, or a loop that waits for another one would never end. */
  #reads = 0;

  /** @param realm the globals that the user's code sees. Jest gives each test file its own */
  constructor(realm: Realm) {
    const { Temporal } = realm;
    this.#swaps = [
      [realm, 'Date', this.#simulatedDate(realm.Date)],
      [realm.Math, 'random', () => this.#random()],
      [realm.performance, 'now', () => this.#time('performance.now()')],
      [realm.process, 'env', this.#simulatedEnvironment(realm.process.env)],
      ...(Temporal === undefined ? [] : [this.#simulatedInstant(Temporal.Now, Temporal.Instant)]),
    ];
  }

  observe<T>(conditions: Conditions, work: () => T): Observed<T> {
    this.#conditions = conditions;
    this.#stacks = new Map();
    this.#reads = 0;
    let secureRandom: string | undefined;
    const onRandom = (source: string): void => {
      secureRandom ??= source;
      this.#read(source);
    };
    const value = noticingSecureRandom(onRandom, () => withSwapped(this.#swaps, work));
    return { value, stacks: this.#stacks, secureRandom };
  }

  /** @returns the extreme to which this source is set, if any */
  #read(source: string): Extreme | undefined {
    const { varied } = this.#conditions;
    if (!this.#stacks.has(source)) this.#stacks.set(source, new Error());
    this.#reads += 1;
    return varied?.source === source ? varied.to : undefined;
  }

  #time(source: string): number {
    const to = this.#read(source);
    return (to === undefined ? this.#conditions.timeMs : { low: 0, high: LATE_MS }[to]) + this.#reads;
  }

  #random(): number {
    const to = this.#read('Math.random()');
    if (to !== undefined && this.#reads === 1) return { low: 0.000_001, high: 0.999_999 }[to];
    // Multiples of the golden ratio spread evenly.
    return (this.#reads * 0.618_033_988_749 + { usual: 0, low: 0.3, high: 0.7 }[to ?? 'usual']) % 1;
  }

  #zoneMs(): number {
    const to = this.#read(TIME_ZONE);
    return to === undefined ? 0 : { low: -11 * HOUR_MS, high: 14 * HOUR_MS }[to];
  }

  #simulatedEnvironment(real: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
    return new Proxy(real, {
      get: (_, name) => {
        const to = typeof name === 'string' ? this.#read(`process.env.${name}`) : undefined;
        return to === undefined ? real[name as string] : { low: undefined, high: '7' }[to];
      },
      set: (_, name, value) => Reflect.set(real, name, value),
    });
  }

  #simulatedInstant(now: object, instant: TemporalInstant): Swap {
    return [now, 'instant', () => instant.fromEpochMilliseconds(this.#time('Temporal.Now.instant()'))];
  }

  /** Simulations run in UTC, so a local method only has to shift its date. */
  #simulatedDate(Real: DateConstructor): unknown {
    const zoneMs = (): number => this.#zoneMs();
    class Local extends Real {
      override getTimezoneOffset(): number {
        return -zoneMs() / 60_000;
      }
    }
    for (const name of Object.getOwnPropertyNames(Real.prototype).filter(isLocalMethod))
      Object.defineProperty(Local.prototype, name, { value: shifting(Real, name, zoneMs) });
    const timeOf = (args: readonly unknown[]): unknown => {
      if (args.length === 0) return this.#time('new Date()');
      return args.length === 1 ? args[0] : Real.UTC(...(args as [number, number])) - zoneMs();
    };
    const now = (): number => this.#time('Date.now()');
    return new Proxy(Real, {
      construct: (_, args) => new Local(timeOf(args) as number),
      apply: () => String(new Local(this.#time('Date()'))),
      get: (_, name) => (name === 'now' ? now : Reflect.get(Real, name)),
    });
  }
}

function isLocalMethod(name: string): boolean {
  return /^([gs]et(?!UTC|Time)|to(Locale)?(Date|Time)?String$)/.test(name);
}

function shifting(Real: DateConstructor, name: string, zoneMs: () => number): unknown {
  const method = Reflect.get(Real.prototype, name) as (...args: unknown[]) => unknown;
  return function (this: Date, ...args: unknown[]): unknown {
    if ((args[1] as Intl.DateTimeFormatOptions | undefined)?.timeZone !== undefined)
      return method.apply(this, args);
    const shiftMs = zoneMs();
    const shifted = new Real(this.getTime() + shiftMs);
    const result = method.apply(shifted, args);
    return name.startsWith('set') ? this.setTime(shifted.getTime() - shiftMs) : result;
  };
}

/** Restacks properties of global objects for as long as the work takes. */
export function withSwapped<T>(swaps: readonly Swap[], work: () => T): T {
  const real = swaps.map(([owner, name]) => Reflect.get(owner, name) as unknown);
  for (const [owner, name, simulated] of swaps) Reflect.set(owner, name, simulated);
  try {
    return work();
  } finally {
    swaps.forEach(([owner, name], i) => Reflect.set(owner, name, real[i]));
  }
}
