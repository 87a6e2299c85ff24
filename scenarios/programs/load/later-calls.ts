/**
 * After the healing, a client calls each function until it works, and then makes rounds of calls and rest.
 * The plan and the outcomes decide this, never a property, so every world of a plan does the same.
 */
import type { EndedCall } from '../../../properties/programs/services/calls.ts';
import {
  growsSteadily,
  isLeft,
  mayGrow,
  ROUNDS,
  seriesOf,
  type Rest,
  type Series,
} from '../../../properties/programs/services/growth.ts';
import { TRIES_MAX } from '../../../properties/programs/services/streaks.ts';
import type { Afterwards, PlannedOperation } from '../../engine/author/scenario.ts';

/** The pause before a try grows by this much. All tries together take at least `withinUs`. */
const pauseUs = (tries: number, withinUs: number): number => Math.ceil((tries * withinUs) / (TRIES_MAX * 12));
/** Calls of a round keep the pace of the workload, up to this pause. */
const THINK_MAX_US = 2_000_000;
/** Longer than Node keeps idle connections, and than `pg` does. */
const REST_US = 12_000_000;
/** This rest takes 80 s by default, which is longer than the idle limits of usual servers and balancers. */
const idleRestUs = (withinUs: number): number => Math.max(REST_US, Math.ceil((2 * withinUs) / 3));
/** This rest takes 6 minutes by default: a timer that polls for a result often gives up after five. */
const longRestUs = (withinUs: number): number => Math.max(REST_US, 3 * withinUs);

/** A script yields how long it wants to sleep. The end of one of its calls wakes it sooner. */
export type Script<T = void> = Generator<number, T, void>;

/** A script acts through its stage. */
export interface Stage {
  nowUs(): number;
  /** Waits for the end of the call. Null: it hangs, or its client crashed. */
  call(op: unknown): Script<Tried | null>;
  /** Whether a sender that uses replicas in turn has not used one of them since the healing. */
  leavesReplicaOut(): boolean;
  /** Whether a service still prints an error that it does not print without faults. */
  printsErrors(): boolean;
  /** Waits until the other clients have made their calls. */
  alone(): Script;
  /** Counts what programs hold after this rest. */
  census(calls: number, restUs: number): Rest;
  note(rest: Rest, restUs: number, isLast: boolean): void;
}

export interface Tried {
  readonly result: EndedCall['result'];
  /** The called function has failed often and long enough. */
  readonly isHopeless: boolean;
}

export function* sleep(stage: Pick<Stage, 'nowUs'>, us: number): Script {
  for (const untilUs = stage.nowUs() + us; stage.nowUs() < untilUs;) yield untilUs - stage.nowUs();
}

export class LaterCalls {
  readonly #plan: Afterwards;
  /** The unused calls of each function outlive a restart of the client, so that no id is used twice. */
  readonly #unused: Map<string, PlannedOperation[]>;

  constructor(plan: Afterwards) {
    this.#plan = plan;
    this.#unused = new Map(plan.functions.map(({ name, operations }) => [name, [...operations]]));
  }

  /** @returns whether the system serves all functions that it serves without faults */
  *script(stage: Stage): Script<boolean> {
    const served = yield* this.#tryUntilServed(stage, [...this.#unused.keys()]);
    const isServed = this.#plan.functions.every(({ name, works }) => !works || served.includes(name));
    yield* this.#callWhile(
      stage,
      served,
      () => stage.leavesReplicaOut() || (isServed && stage.printsErrors()),
    );
    if (!this.#plan.hasRounds || served.length === 0) return isServed;
    yield* stage.alone();
    // A leak may have used up a pool.
    const broken = yield* this.#rounds(stage, served);
    const mended = yield* this.#tryUntilServed(stage, broken);
    return isServed && mended.length === broken.length;
  }

  /** @returns the functions that the system serves */
  *#tryUntilServed(stage: Stage, names: readonly string[]): Script<readonly string[]> {
    const pending = new Set(names);
    const served: string[] = [];
    for (let tries = 0; pending.size > 0; tries += 1) {
      yield* sleep(stage, pauseUs(tries, this.#plan.withinUs));
      for (const name of pending) {
        const planned = this.#unused.get(name)!.shift();
        const tried = planned === undefined ? null : yield* stage.call(planned.op);
        if (tried !== null && tried.result !== 'broken') served.push(name);
        if (tried === null || tried.isHopeless || tried.result !== 'broken') pending.delete(name);
      }
    }
    return served;
  }

  *#callWhile(stage: Stage, names: readonly string[], isUnsettled: () => boolean): Script {
    const untilUs = stage.nowUs() + this.#plan.withinUs;
    for (let tries = 0; isUnsettled() && stage.nowUs() <= untilUs; tries += 1) {
      yield* sleep(stage, pauseUs(tries, this.#plan.withinUs));
      for (const name of names) {
        const planned = this.#unused.get(name)!.shift();
        if (planned === undefined || (yield* stage.call(planned.op)) === null) return;
      }
    }
  }

  /** More rounds follow only while something grows. @returns the functions whose last call was broken */
  *#rounds(stage: Stage, names: readonly string[]): Script<readonly string[]> {
    const broken = new Set<string>();
    const rests: Rest[] = [];
    for (const [i, size] of [0, ...ROUNDS].entries()) {
      for (let n = 0; n < size * names.length; n += 1) {
        const name = names[n % names.length]!;
        const planned = this.#unused.get(name)!.shift();
        if (planned === undefined) return [...broken];
        yield* sleep(stage, Math.min(planned.waitUs, THINK_MAX_US));
        const tried = yield* stage.call(planned.op);
        if (tried === null || tried.isHopeless) return [];
        if (tried.result === 'broken') broken.add(name);
        else broken.delete(name);
      }
      yield* sleep(stage, REST_US);
      const rest = stage.census((rests.at(-1)?.calls ?? 0) + size, REST_US);
      rests.push(rest);
      const series = seriesOf(rests);
      const suspects = series.filter((one) => growsSteadily(one, rests));
      const goesOn = i < 2 || (i < ROUNDS.length && series.some(mayGrow));
      stage.note(rest, REST_US, suspects.length === 0 && !goesOn);
      if (suspects.length > 0) yield* this.#restLonger(stage, rest, suspects);
      if (suspects.length > 0 || !goesOn) break;
    }
    return [...broken];
  }

  /** Leaked connections often carry data, so a long rest with them would cost much. */
  *#restLonger(stage: Stage, { calls }: Rest, suspects: readonly Series[]): Script {
    const [idleUs, longUs] = [idleRestUs(this.#plan.withinUs), longRestUs(this.#plan.withinUs)];
    yield* sleep(stage, idleUs - REST_US);
    const rest = stage.census(calls, REST_US);
    const left = suspects.filter((one) => isLeft(one, rest)).map(({ held }) => held.resource);
    if (left.length === 0 || left.some((resource) => resource !== 'timers' && resource !== 'listeners'))
      return stage.note(rest, idleUs, true);
    yield* sleep(stage, longUs - idleUs);
    stage.note(stage.census(calls, REST_US), longUs, true);
  }
}
