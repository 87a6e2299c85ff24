/** A whole scenario for a user's state machine: replicas, calls, faults and properties. */
import * as fc from 'fast-check';
import type { ArgumentOf } from '../../core/host/client/machine-client.ts';
import type { Commands, Queries, StateMachine } from '../../core/machine/user/definition.ts';
import { shown } from '../../core/text/bad-option.ts';
import { raftSafety } from '../../properties/built-in.ts';
import { jumpingWallClocks } from '../../sim/faults/nemesis/clocks.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { pauses } from '../../sim/faults/nemesis/pauses.ts';
import { checkNames } from '../engine/author/check-options.ts';
import { seen, type CoverageGoal } from '../engine/author/coverage-goal.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario, ScenarioSpec } from '../engine/author/scenario.ts';
import { ScenarioError } from '../engine/input/scenario-error.ts';
import { replica } from '../replica/replica-system.ts';
import { machineCalls } from './machine-calls.ts';

/** An arbitrary of the argument of each command and query that takes one, by its name. */
export type MachineArguments<Functions> = {
  readonly [Name in keyof Functions]?: fc.Arbitrary<ArgumentOf<Functions[Name]>[0]>;
};

/** Fields of `scenario()` that replace the defaults. `properties` and `coverageGoals` are added to them. */
export type MachineScenarioOptions = Partial<Omit<ScenarioSpec, 'process' | 'workload'>>;

const DAY_MS = 86_400_000;

/**
 * Runs a state machine on three simulated replicas, under crashes, partitions, pauses and jumping clocks.
 * It checks the machine's invariants, and that the machine is deterministic and its responses linearizable.
 *
 * ```ts
 * export default machineScenario(counter, { add: fc.integer() });
 * ```
 * @throws ScenarioError if a function with an argument has no arbitrary
 */
export function machineScenario<C extends Commands, Q extends Queries>(
  machine: StateMachine<C, Q>,
  args: MachineArguments<NoInfer<C & Q>>,
  { properties = [], coverageGoals = [], ...options }: MachineScenarioOptions = {},
): Scenario {
  const process = replica({ machine });
  return scenario({
    name: machine.name.replaceAll('_', '-'),
    nodes: 3,
    clients: [2, 4],
    durationMs: 4_000,
    faults: [
      crashes({ everyMs: [500, 2_500], downMs: [50, 800] }),
      partitions({ everyMs: [500, 2_500], lastMs: [100, 1_000] }),
      pauses({ everyMs: [1_000, 4_000], lastMs: [50, 600] }),
      // Deadlines and daily limits of a machine need more time to pass than a run has.
      jumpingWallClocks({ everyMs: [300, 1_500], jumpMs: 3 * DAY_MS }),
    ],
    ...options,
    process,
    workload: machineCalls(machine, arbitrariesOf(machine, args)),
    properties: [...raftSafety, ...properties],
    coverageGoals: [...Object.keys(machine.commands).map(takesEffect), ...coverageGoals],
  });
}

function arbitrariesOf(
  { commands, queries }: StateMachine,
  given: Readonly<Record<string, fc.Arbitrary<unknown> | undefined>> = {},
): ReadonlyMap<string, fc.Arbitrary<unknown>> {
  const functions = Object.entries({ ...commands, ...queries });
  checkNames(
    'machineScenario()',
    given,
    functions.map(([name]) => name),
  );
  return new Map(
    functions.map(([name, { length }]) => {
      const own = Object.hasOwn(given, name) ? given[name] : undefined;
      const arbitrary = own ?? (length < 2 ? fc.constant(undefined) : undefined);
      if (typeof arbitrary?.generate === 'function') return [name, arbitrary];
      throw new ScenarioError(
        `machineScenario() needs an arbitrary for the argument of ${name}; got ${shown(own)}.`,
        `Write ${name}: fc.record({ … }), or ${name}: fc.constant(undefined) if it ignores its argument.`,
      );
    }),
  );
}

/** A command that has always thrown was not tested. One that does nothing may have forgotten a `put`. */
function takesEffect(name: string): CoverageGoal {
  const sentence = `The command ${name} has written a key or returned a result`;
  return seen(
    `${name}-took-effect`,
    sentence,
    'commandRan',
    (o) => o.name === name && (o.writes.length > 0 || o.result !== undefined),
  );
}
