/**
 * Reviews the findings of a run of programs: withdraws those that may be no mistake of the programs, and adds
 * what the programs' last states say.
 */
import type { Count } from '../../../properties/counters.ts';
import type { Finding } from '../../../properties/finding.ts';
import { errorKey } from '../../../reports/result/counts/call-errors.ts';
import type { SeedOutcome } from '../../../reports/result/tally.ts';
import { caughtRefusals, takeRefusals, undoLatePatches } from '../../../sim/programs/index.ts';
import type { Refusal } from '../../../sim/programs/index.ts';
import { internalError } from '../../../sim/programs/index.ts';
import { ProcessFailure } from '../../../sim/runtime.ts';
import type { World } from '../../../sim/world.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';
import { soughtInVain, statesOf, whyUnserved, withDetails, withReason } from './unserved.ts';
import { withValueInSentence } from './value-in-sentence.ts';

const SHOWN_MAX = 3;

export interface EndedRun {
  readonly world: World;
  readonly plan: ScenarioPlan;
  readonly findings: readonly Finding[];
  /** The number of operations of clients that succeeded. */
  readonly succeeded: number;
  /** Adds to the counters of the run. */
  readonly count: Count;
}

export interface Reviewed {
  readonly findings: readonly Finding[];
  /** In place of findings that may be no mistake of the system. */
  readonly undecided: SeedOutcome['undecided'];
  /** Why no operation succeeded; null: one did, or the reason is unknown. */
  readonly unserved: string | null;
  /** The programs used these features, which are not simulated. */
  readonly refusals?: readonly Refusal[];
}

/** @throws CannotRun if the run has no verdict */
export function review({ world, plan, findings, succeeded, count }: EndedRun): Reviewed {
  const refusals = takeRefusals();
  checkBlame(world.thrown);
  const hosts = plan.world.servers + plan.world.clients;
  const states = statesOf(world, hosts);
  const unserved = succeeded === 0 ? whyUnserved(states) : null;
  for (const [name, error] of states.flatMap((state) => Object.entries(state?.failing ?? {})))
    count('errors', errorKey(name, error));
  for (const { status, calls } of states.flatMap((state) => state?.onlyErrors ?? []))
    if (calls > 0) count('error-responses', `status ${status}`, calls);
  if (findings.length === 0)
    for (const text of soughtInVain(states.slice(0, plan.world.servers))) count('in-vain', text);
  if (findings.length === 0 && unserved === null)
    for (const state of states)
      if (state?.noLogin !== undefined)
        count('in-vain', `a client was locked out at the end: ${state.noLogin}`);
  const undecided = doubtsOf(findings, hosts, undoLatePatches());
  if (undecided.length > 0) return { findings: [], undecided, unserved, refusals };
  const explained = findings.map((found) =>
    withDetails(unserved === null ? found : withReason(found, unserved), caughtRefusals(refusals)),
  );
  return {
    findings: explained.map((found) => withValueInSentence(found, plan)),
    undecided,
    unserved,
    refusals,
  };
}

/**
 * Tells a failure of the simulator from one of a program.
 * @param thrown the last error that a host of the world threw. A kernel reports the errors of its programs as
 *   `ProcessFailure`, so any other is its own
 * @throws CannotRun if the run has no verdict
 */
function checkBlame(thrown: unknown): void {
  if (thrown instanceof Error && !(thrown instanceof ProcessFailure))
    throw Object.assign(internalError(`Stormglass failed: ${String(thrown)}`), { stack: thrown.stack });
}

/**
 * A violation may be no mistake of the services, if one of their programs has disturbed the others.
 * @param shared names of classes that a program changed for all hosts of the run
 */
function doubtsOf(
  findings: readonly Finding[],
  hosts: number,
  shared: readonly string[],
): SeedOutcome['undecided'] {
  if (hosts === 1 || shared.length === 0) return [];
  const what = shared.slice(0, SHOWN_MAX).join(', ') + (shared.length > SHOWN_MAX ? ' …' : '');
  return findings.map(({ property, message }) => ({
    property,
    message: `a program changed ${what} while it ran, and all hosts of the run share that. So this may be no mistake of theirs: "${message}". Make the change while the program loads its modules: then only that program has it.`,
  }));
}
