/**
 * Draws the calls of a user's machine from arbitraries of fast-check.
 *
 * Independent draws would hardly ever transfer to the same account, or withdraw from one that was opened. So
 * each run has a few strings and numbers that come again and again, in all places that may hold them.
 */
import type * as fc from 'fast-check';
import type { StateMachine } from '../../core/machine/user/definition.ts';
import { toOptionalJson } from '../../core/machine/user/json.ts';
import { isObject } from '../../core/text/plain-data.ts';
import { drawExponential, oneOf, type Words } from '../../sim/random/distributions.ts';
import type { PlannedOperation, Workload } from '../engine/author/scenario.ts';
import { closedLoop, drawRange } from '../engine/author/workload.ts';
import { ScenarioError } from '../engine/input/scenario-error.ts';
import { generate } from './fast-check-versions.ts';

/** A string or a number within an argument, and the fields that lead to it. */
interface Leaf {
  readonly path: readonly string[];
  readonly value: string | number;
}

/** So many arguments are generated for each function and run. */
const SAMPLES = 30;
/** Every second choice of fast-check is small or near a bound. */
const BIAS = 2;
/** Programs often get these wrong. One is used only where its arbitrary could generate it. */
const EXTREMES = [0, 1, -1, 2 ** 31 - 1, Number.MAX_SAFE_INTEGER, ''];

/** @param arbitraries by the name of each command and query */
export function machineCalls(
  machine: StateMachine,
  arbitraries: ReadonlyMap<string, fc.Arbitrary<unknown>>,
): Workload {
  return {
    draw({ totalUs, random, common }) {
      const functions = [...arbitraries].map(([name, arbitrary]) => new Arguments(name, arbitrary, common));
      const favourites = favouritesOf(functions, common);
      const percent = oneOf([30, 70, 90, 100], common);
      // With some commands frequent and others rare, the keys fill up in one run and run dry in the next.
      const weighted = functions.flatMap((one) => Array<Arguments>(oneOf([1, 1, 2, 6], common)).fill(one));
      const thinkUs = drawRange([10_000, 100_000], random);
      return closedLoop(totalUs, (operations: PlannedOperation[]) => {
        const chosen = oneOf(weighted, random);
        const { name } = chosen;
        const args = chosen.draw(favourites, percent, random);
        const f = Object.hasOwn(machine.commands, name) ? 'command' : 'query';
        const waitUs = drawExponential(thinkUs, random);
        operations.push({ waitUs, op: { f, name, ...(args !== undefined && { args }) } });
        return waitUs;
      });
    },
  };
}

/** A few values of each field, so that each arbitrary can hold some of them. */
function favouritesOf(functions: readonly Arguments[], random: Words): readonly Leaf['value'][] {
  const each = oneOf([1, 1, 2, 4], random);
  const drawn = functions.flatMap(({ samples }) =>
    Array.from({ length: each }, () => leavesOf(oneOf(samples, random)).map(({ value }) => value)).flat(),
  );
  return [...new Set([...drawn, ...EXTREMES.filter(() => random.below(4) === 0)])];
}

/** The arguments of one function in one run. */
class Arguments {
  readonly name: string;
  readonly samples: readonly unknown[];
  readonly #arbitrary: fc.Arbitrary<unknown>;
  /** By a path: the favourites that fit there. */
  readonly #fitting = new Map<string, readonly Leaf['value'][]>();

  constructor(name: string, arbitrary: fc.Arbitrary<unknown>, random: Words) {
    this.name = name;
    this.#arbitrary = arbitrary;
    const sample = (): unknown => generate(arbitrary, () => random.int32(), BIAS);
    this.samples = usable(name, Array.from({ length: SAMPLES }, sample));
  }

  /** @param percent how often a value is replaced by a favourite */
  draw(favourites: readonly Leaf['value'][], percent: number, random: Words): unknown {
    let args = oneOf(this.samples, random);
    for (const { path } of leavesOf(args)) {
      if (random.below(100) >= percent) continue;
      const fits = (value: Leaf['value']): boolean => this.#allows(withLeaf(args, path, value));
      const fitting = this.#fitting.getOrInsertComputed(path.join(), () => favourites.filter(fits));
      const value = fitting.length === 0 ? undefined : oneOf(fitting, random);
      // A filter may look at several fields, such as one that wants two different accounts.
      if (value !== undefined && fits(value)) args = withLeaf(args, path, value);
    }
    // A plan must be the same after it was stored.
    return args === undefined ? undefined : JSON.parse(JSON.stringify(args));
  }

  /** A call that the user has ruled out could accuse a correct machine. */
  #allows(args: unknown): boolean {
    return this.#arbitrary.canShrinkWithoutContext(args);
  }
}

/** A client refuses what JSON cannot hold, such as the `NaN` of `fc.double()`, so no machine ever gets it. */
function usable(name: string, samples: readonly unknown[]): readonly unknown[] {
  let problem = '';
  const kept = samples.filter((args) => {
    try {
      toOptionalJson(args, () => `an argument of ${name}`);
      return true;
    } catch (error) {
      problem = (error as Error).message;
      return false;
    }
  });
  if (kept.length > 0) return kept;
  throw new ScenarioError(
    `machineScenario(): ${problem}`,
    'Generate numbers, strings, lists and plain objects.',
  );
}

function leavesOf(value: unknown, path: readonly string[] = []): readonly Leaf[] {
  if (typeof value === 'string' || typeof value === 'number') return [{ path, value }];
  return isObject(value)
    ? Object.entries(value).flatMap(([name, one]) => leavesOf(one, [...path, name]))
    : [];
}

/** The copy keeps prototypes, because an arbitrary of records knows its own by them. */
function withLeaf(whole: unknown, [name, ...rest]: readonly string[], value: Leaf['value']): unknown {
  if (name === undefined || !isObject(whole)) return value;
  const changed = withLeaf(whole[name], rest, value);
  if (Array.isArray(whole)) return whole.with(Number(name), changed);
  return Object.setPrototypeOf({ ...whole, [name]: changed }, Object.getPrototypeOf(whole));
}
