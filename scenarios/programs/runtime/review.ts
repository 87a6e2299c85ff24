/** Decides which findings of a run of programs stand, and adds what the programs' last states say. */
import type { Count } from '../../../properties/counters.ts';
import type { Finding } from '../../../properties/finding.ts';
import { errorKey } from '../../../reports/result/call-errors.ts';
import type { SeedOutcome } from '../../../reports/result/tally.ts';
import { caughtRefusals, takeRefusals, undoLatePatches } from '../../../sim/guest/index.ts';
import type { World } from '../../../sim/world.ts';
import type { Refusal } from '../../../sim/guest/index.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';
import { checkBlame } from './blame.ts';
import { doubtsOf } from './doubts.ts';
import { soughtInVain, statesOf, whyUnserved, withDetails, withReason } from './unserved.ts';
import { withValueInSentence } from './value-in-sentence.ts';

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
  readonly refusals: readonly Refusal[];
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
