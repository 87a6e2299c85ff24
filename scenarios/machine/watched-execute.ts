/**
 * Runs a user's function on a simulated replica, and finds out whether it is deterministic: it must do the
 * same a second time, and whatever the clock and `Math.random()` say. Otherwise a seed would not replay.
 *
 * A function with such a flaw has no effect on its replica, because its values would make the hash of the run
 * vary, too.
 */
import { isDeepStrictEqual } from 'node:util';
import type { StateMachine } from '../../core/machine/user/definition.ts';
import { execute, noWrites, outcomeOf } from '../../core/machine/user/execute.ts';
import type { Call, Execute, Execution } from '../../core/machine/user/execute.ts';
import { MISUSE } from '../../core/machine/user/json.ts';
import type { Keys } from '../../core/machine/user/store.ts';
import type { FunctionObservation, FunctionOutcome, ObservationOf } from '../../core/observe.ts';
import type { Ports } from '../../core/ports.ts';
import { silently } from '../engine/run/console-lines.ts';
import { leakDetector } from '../engine/run/leak-detector.ts';
import { usersLineIn } from '../engine/run/thrown.ts';
import { OutsideInputs, type Conditions, type Observed } from './outside-inputs.ts';
import { withSwapped } from './swaps.ts';

type Variation = Pick<ObservationOf<'functionVaried'>, 'outcomes' | 'source' | 'place'>;
type Flaw = WithoutCall<FunctionObservation>;
type WithoutCall<O> = O extends unknown ? Omit<O, 'name' | 'args'> : never;
type Again = (varied?: Conditions['varied']) => Run;
type Realm = typeof globalThis;

const refused: Execution = {
  answer: { error: 'THREW', name: 'Error', message: 'the simulation has found a mistake in it' },
  writes: noWrites,
};

/** The functions of one machine, with the globals that they see. */
export class WatchedFunctions {
  readonly #realm: Realm;
  readonly #inputs: OutsideInputs;

  constructor({ commands, queries }: StateMachine) {
    const [any = () => {}] = Object.values({ ...commands, ...queries });
    this.#realm = (any.constructor as FunctionConstructor)('return globalThis')() as Realm;
    this.#inputs = new OutsideInputs(this.#realm);
  }

  /** What the replica on these ports calls in place of `execute`. */
  executeAt(ports: Ports): Execute {
    return (machine, call, keys) => {
      const timeMs = call.stamp?.timeMs ?? Math.floor(ports.clock.wallUs() / 1_000);
      const run: Again = (varied) => this.#run(machine, call, keys, { timeMs, varied });
      // A run of programs does not look for work that is left to the runtime, so this must.
      const { first, flaw } = leakDetector.during(() => {
        const first = run();
        return { first, flaw: silently(() => this.#flawOf(first, run)) };
      });
      if (flaw === null) return first.execution;
      ports.emit({ ...flaw, name: call.name, ...(call.args !== undefined && { args: call.args }) });
      return refused;
    };
  }

  /** @param run runs the function once more */
  #flawOf(first: Run, run: Again): Flaw | null {
    const left = leakDetector.takeWork();
    if (left !== null) return { kind: 'functionLeftWork', work: left.what, place: usersLineIn(left.error) };
    const variation = variationOf(first, run);
    if (variation !== null) return { kind: 'functionVaried', ...variation };
    const { thrown } = first.execution;
    const error = first.outcome.threw;
    if (error === undefined || !this.#isCrash(thrown, () => run().execution.thrown)) return null;
    return { kind: 'functionCrashed', error, place: usersLineIn(thrown) };
  }

  #run(machine: StateMachine, call: Call, keys: Keys, conditions: Conditions): Run {
    const reads: string[] = [];
    const noting: Keys = {
      stored(key) {
        reads.push(key);
        return keys.stored(key);
      },
      storedFrom(first, prefix) {
        reads.push(`${first}…`);
        return keys.storedFrom(first, prefix);
      },
    };
    const { value, ...read } = this.#inputs.observe(conditions, () => execute(machine, call, noting));
    return { execution: value, outcome: outcomeOf(value), reads, ...read };
  }

  /**
   * Whether JavaScript or the store has raised the error. One that the user's code has made is a refusal.
   * @param throwAgain runs the function once more
   */
  #isCrash(thrown: unknown, throwAgain: () => unknown): boolean {
    const realm = this.#realm;
    const { code, constructor } = Object(thrown) as {
      readonly code?: unknown;
      readonly constructor?: unknown;
    };
    if (code === MISUSE || constructor === realm.ReferenceError) return true;
    const name = (['TypeError', 'RangeError'] as const).find((one) => constructor === realm[one]);
    if (name === undefined) return false;
    const made = new Set<unknown>();
    const make = (Real: ErrorConstructor, args: readonly unknown[]): Error => {
      const error = new Real(...(args as [string]));
      made.add(error);
      return error;
    };
    const noting = new Proxy(realm[name], { construct: make, apply: (Real, _, args) => make(Real, args) });
    return !made.has(withSwapped([[realm, name, noting]], throwAgain));
  }
}

interface Run extends Omit<Observed<unknown>, 'value'> {
  readonly execution: Execution;
  readonly outcome: FunctionOutcome;
  /** The keys that it has asked the store for. */
  readonly reads: readonly string[];
}

function variationOf(first: Run, run: Again): Variation | null {
  const second = run();
  // A function that skips a read the second time answers from a cache.
  if (!isSameOutcome(first.outcome, second.outcome) || !isDeepStrictEqual(first.reads, second.reads)) {
    const withReads = ({ outcome, reads }: Run): FunctionOutcome => ({ ...outcome, reads });
    const source = first.secureRandom;
    return {
      outcomes: [withReads(first), withReads(second)],
      source,
      place: usersLineIn(first.stacks.get(source ?? '')),
    };
  }
  for (const [source, stack] of first.stacks) {
    for (const to of ['high', 'low'] as const) {
      const { outcome } = run({ source, to });
      if (!isSameOutcome(first.outcome, outcome))
        return { outcomes: [first.outcome, outcome], source, place: usersLineIn(stack) };
    }
  }
  return null;
}

export function isSameOutcome(one: FunctionOutcome, other: FunctionOutcome): boolean {
  return (
    one.result === other.result &&
    one.threw === other.threw &&
    one.writes.length === other.writes.length &&
    one.writes.every(({ key, value }, i) => key === other.writes[i]?.key && value === other.writes[i].value)
  );
}
