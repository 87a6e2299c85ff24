/**
 * Calls the `atEnd` functions of a run one after another on the first client. That begins when all faults are
 * healed, clients start nothing more, and all their operations have ended. Then the run is over, unless it
 * waits to settle. A function that could not run, such as over a connection that a fault had broken, is
 * tried again.
 */
import assert, { type AssertionError } from 'node:assert';
import type { ObservationOf } from '../../../core/observe.ts';
import type { Ports, Process } from '../../../core/ports.ts';
import { FINAL_CHECK_BEGAN, FINAL_CHECK_ENDED } from '../../../core/final-check.ts';
import { formatError, valuesOf } from '../../../core/text/errors.ts';
import { supervisorOf } from '../../../sim/supervisor.ts';
import type { World } from '../../../sim/world.ts';
import type { ClientProcess, ScenarioPlan } from '../author/scenario.ts';
import { FINAL_CALLS_TIMER } from './load-timer.ts';
import type { Load } from './load-driver.ts';
import { emitBuiltIn } from '../../../sim/built-in-hash.ts';

/** How often to check whether the clients are done. */
const LOOK_US = 50_000;
/** The same in a plan that settles, where that may take minutes. */
const SETTLING_LOOK_US = 500_000;
/** Time for hosts that were down to boot after all is healed. */
export const BOOT_US = 1_000_000;
/** Pauses before the further tries of a function that could not run. */
const PAUSES_US = [1_000_000, 2_000_000, 4_000_000];
const LINES_MAX = 20;

/** A call of the function at position `i`. `tries` counts its calls, from 1. */
interface Try {
  readonly i: number;
  readonly tries: number;
}

export class FinalCalls {
  readonly #names: readonly string[];
  readonly #loads: readonly Load[];
  readonly #world: () => World;
  readonly #healedAtUs: number;
  /** Latest time to wait for calls that hang. */
  readonly #latestUs: number;
  readonly #endUs: number;
  readonly #loadIsOver: (() => boolean) | null;
  readonly #framesOf: (error: unknown) => readonly string[];
  haveEnded = false;

  /** @param loadIsOver null unless the plan settles */
  constructor(
    names: readonly string[],
    plan: ScenarioPlan,
    loads: readonly Load[],
    world: () => World,
    loadIsOver: (() => boolean) | null,
    framesOf: (error: unknown) => readonly string[],
  ) {
    this.#framesOf = framesOf;
    this.#loadIsOver = loadIsOver;
    const { quorumUs, allUs } = plan.world.phases;
    const faultPhaseUs = plan.world.phases.faultPhaseUs;
    this.#names = names;
    this.#loads = loads;
    this.#world = world;
    this.#healedAtUs = faultPhaseUs + quorumUs;
    this.#latestUs = this.#healedAtUs + Math.floor(allUs / 2);
    this.#endUs = this.#healedAtUs + allUs;
  }

  /** Wraps the process of the client so that it also makes these calls. */
  drivenBy(ports: Ports, client: ClientProcess, process: Process): Process {
    let next: Try = { i: 0, tries: 1 };
    const later = (then: Try, inUs: number): void => {
      next = then;
      ports.timers.set(FINAL_CALLS_TIMER, ports.clock.monotonicUs() + inUs);
    };
    const look = (): void => {
      // The run must not end within a grace time.
      const waitUs = this.#waitUs() || (supervisorOf(ports)?.fleet.isDeploying === true ? LOOK_US : 0);
      if (waitUs > 0) later(next, waitUs);
      else this.#call(ports, client, next, later);
    };
    return {
      ...process,
      start: () => {
        process.start?.();
        look();
      },
      wake: (key) => (key === FINAL_CALLS_TIMER ? look() : process.wake(key)),
    };
  }

  /** 0: call now. */
  #waitUs(): number {
    const { nowUs } = this.#world();
    if (nowUs < this.#healedAtUs) return this.#healedAtUs - nowUs;
    for (const load of this.#loads) load.close();
    if (nowUs < this.#healedAtUs + BOOT_US) return this.#healedAtUs + BOOT_US - nowUs;
    if (this.#loadIsOver !== null) return this.#loadIsOver() ? 0 : SETTLING_LOOK_US;
    return this.#loads.some((load) => load.isBusy) && nowUs < this.#latestUs ? LOOK_US : 0;
  }

  /** @param again schedules another try */
  #call(
    ports: Ports,
    client: ClientProcess,
    { i, tries }: Try,
    again: (next: Try, inUs: number) => void,
  ): void {
    const name = this.#names[i];
    if (name === undefined) {
      this.haveEnded = true;
      if (this.#loadIsOver === null) this.#world().stop();
      return;
    }
    const beganUs = this.#world().nowUs;
    ports.emit({ kind: FINAL_CHECK_BEGAN, name });
    const finalCheck = client.finalCheck?.bind(client);
    assert(finalCheck !== undefined, 'a client that has final calls can make them');
    finalCheck(name, (error, advice = [], obstacle) => {
      const pauseUs = obstacle === undefined ? null : this.#pauseUs(tries, beganUs);
      if (pauseUs !== null) return again({ i, tries: tries + 1 }, pauseUs);
      const couldNotRun = obstacle === undefined ? {} : { couldNotRun: { tries, obstacle } };
      const problem =
        error === null
          ? null
          : { ...problemOf(error, [...this.#framesOf(error), ...advice]), ...couldNotRun };
      emitBuiltIn(ports, { kind: FINAL_CHECK_ENDED, name, problem });
      this.#call(ports, client, { i: i + 1, tries: 1 }, again);
    });
  }

  /** The pause before the next try. Null: there is none, or one as long as the last would outlast the run. */
  #pauseUs(tries: number, beganUs: number): number | null {
    const { nowUs } = this.#world();
    const pauseUs = PAUSES_US[tries - 1] ?? Infinity;
    return nowUs + pauseUs + (nowUs - beganUs) < this.#endUs ? pauseUs : null;
  }
}

/**
 * Assertion messages can be long: the first lines become the message, a comparison of long values goes below
 * it.
 */
function problemOf(
  error: unknown,
  details: readonly string[],
): ObservationOf<typeof FINAL_CHECK_ENDED>['problem'] {
  const { message: text } = formatError(error);
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const isShort = lines.length <= 2;
  const about = valuesOf(error);
  const compared = comparedBy(error);
  return {
    message: (isShort ? lines.join(' ') : lines[0]) || String(error),
    details: [...(isShort ? [] : lines.slice(1, LINES_MAX)), ...details],
    ...(about !== undefined && { about }),
    ...(compared !== undefined && { compared }),
  };
}

/**
 * The values that `assert.equal` or `assert.strictEqual` compared, if a report can show them in a few words.
 */
function comparedBy(
  error: unknown,
): NonNullable<ObservationOf<typeof FINAL_CHECK_ENDED>['problem']>['compared'] {
  const { operator, expected, actual } = (error ?? {}) as Partial<AssertionError>;
  const isShown = (value: unknown): value is string | number =>
    typeof value === 'string' || typeof value === 'number';
  if (operator !== '==' && operator !== 'strictEqual') return undefined;
  return isShown(expected) && isShown(actual) ? { expected, actual } : undefined;
}
