/**
 * Calls the `atEnd` functions of a run one after another on the first client. That begins when all faults are
 * healed, clients start nothing more, and all their operations have ended. Then the run is over.
 */
import type { AssertionError } from 'node:assert';
import type { ObservationOf } from '../../core/observe.ts';
import type { Ports, Process } from '../../core/ports.ts';
import { formatError, realStack, valuesOf } from '../../sim/guest/index.ts';
import type { World } from '../../sim/world.ts';
import type { ClientProcess, ScenarioPlan } from '../author/scenario.ts';
import type { Load } from './load-driver.ts';
import { whereThrown } from './thrown.ts';

/** Timer key next to that of the load; clients use 0 … 59. */
const TIMER = 62;
/** How often to check whether the clients are done. */
const LOOK_US = 50_000;
/** Time for hosts that were down to boot after all is healed. */
const SETTLE_US = 1_000_000;
const LINES_MAX = 20;

export class FinalCalls {
  readonly #names: readonly string[];
  readonly #loads: readonly Load[];
  readonly #world: () => World;
  readonly #healedAtUs: number;
  /** Latest time to wait for calls that hang. */
  readonly #latestUs: number;

  constructor(names: readonly string[], plan: ScenarioPlan, loads: readonly Load[], world: () => World) {
    const { weatherUs, quorumUs, allUs } = plan.world.phases;
    this.#names = names;
    this.#loads = loads;
    this.#world = world;
    this.#healedAtUs = weatherUs + quorumUs;
    this.#latestUs = this.#healedAtUs + Math.floor(allUs / 2);
  }

  /** Wraps the process of the client so that it also makes these calls. */
  drivenBy(ports: Ports, client: ClientProcess, process: Process): Process {
    const look = (): void => {
      const waitUs = this.#waitUs();
      if (waitUs > 0) ports.timers.set(TIMER, ports.clock.monotonicUs() + waitUs);
      else this.#call(ports, client, 0);
    };
    return {
      ...process,
      start: () => {
        process.start?.();
        look();
      },
      wake: (key) => (key === TIMER ? look() : process.wake(key)),
    };
  }

  /** 0: call now. */
  #waitUs(): number {
    const { nowUs } = this.#world();
    if (nowUs < this.#healedAtUs) return this.#healedAtUs - nowUs;
    for (const load of this.#loads) load.close();
    if (nowUs < this.#healedAtUs + SETTLE_US) return this.#healedAtUs + SETTLE_US - nowUs;
    return this.#loads.some((load) => load.isBusy) && nowUs < this.#latestUs ? LOOK_US : 0;
  }

  #call(ports: Ports, client: ClientProcess, i: number): void {
    const name = this.#names[i];
    if (name === undefined) {
      this.#world().stop();
      return;
    }
    ports.emit({ kind: 'judging', name });
    client.judge!(name, (error, advice = []) => {
      ports.emit({ kind: 'judged', name, problem: error === null ? null : problemOf(error, advice) });
      this.#call(ports, client, i + 1);
    });
  }
}

/**
 * Assertion messages can be long: the first lines become the message, a comparison of long values goes below
 * it.
 */
function problemOf(error: unknown, advice: readonly string[]): ObservationOf<'judged'>['problem'] {
  const { message: text } = formatError(error);
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const isShort = lines.length <= 2;
  const about = valuesOf(error);
  const compared = comparedBy(error);
  return {
    message: (isShort ? lines.join(' ') : lines[0]!) || String(error),
    details: [...(isShort ? [] : lines.slice(1, LINES_MAX)), ...whereThrown(error).map(realStack), ...advice],
    ...(about !== undefined && { about }),
    ...(compared !== undefined && { compared }),
  };
}

/**
 * The values that `assert.equal` or `assert.strictEqual` compared, if a report can show them in a few words.
 */
function comparedBy(error: unknown): NonNullable<ObservationOf<'judged'>['problem']>['compared'] {
  const { operator, expected, actual } = (error ?? {}) as Partial<AssertionError>;
  const isShown = (value: unknown): value is string | number =>
    typeof value === 'string' || typeof value === 'number';
  if (operator !== '==' && operator !== 'strictEqual') return undefined;
  return isShown(expected) && isShown(actual) ? { expected, actual } : undefined;
}
