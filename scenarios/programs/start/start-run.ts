/** The first run of a campaign. It has no faults, and ends as soon as the system has shown that it works. */
import { processAlive } from '../../../properties/process-alive.ts';
import { functionOf } from '../../../properties/programs/services/calls.ts';
import { heartbeat } from '../../../sim/heartbeat.ts';
import { withWorld, withoutFaults } from '../../engine/author/plan-parts.ts';
import type { ClientPlan } from '../../engine/author/scenario.ts';
import { listening } from '../runtime/listening.ts';
import { leavingRefusals } from '../runtime/refusals.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { loopsIn, RESTART_MS, type Death } from './deaths.ts';
import { StartWatch } from './start-watch.ts';
import { PATIENCE_US } from './unreached.ts';
import type { Scenario, ScenarioPlan, SeedResult } from '../types.ts';

export interface Start {
  readonly firstDeath: Death | undefined;
  /** Undefined: the campaign can go on. */
  readonly failure:
    | { readonly type: 'crash'; readonly why: string; readonly untilUs: number }
    | { readonly type: 'never-ready' | 'unreached'; readonly why: string }
    | undefined;
}

const SECOND_US = 1_000_000;
/** As long as the survey of `atomicCalls()` waits for a start. */
const START_US = 180_000_000;
/** A client without `ready` may make its first calls before a program listens. */
const AGAIN_US = 30_000_000;
/** A finding is ignored if it contains a given text, and every finding contains the empty one. */
const EVERY_FINDING = '';

export function lasting(plan: ScenarioPlan, faultPhaseUs: number): ScenarioPlan {
  return withWorld(plan, { phases: { faultPhaseUs, quorumUs: 0, allUs: 0, quorum: [] } });
}

export function startPlanOf({ world, clients }: ScenarioPlan, later = firstOfEachFunction): ScenarioPlan {
  const inTwoRounds = ({ mode, operations }: ClientPlan): ClientPlan => {
    const second = later(operations).map((call) => ({ ...call, notBeforeUs: AGAIN_US }));
    return { mode, operations: [...firstOfEachFunction(operations), ...second] };
  };
  const plan = { world, configuration: { restartMs: RESTART_MS }, clients: clients.map(inTwoRounds) };
  return lasting(withoutFaults(plan), START_US + world.phases.faultPhaseUs);
}

function firstOfEachFunction(operations: ClientPlan['operations']): ClientPlan['operations'] {
  const names = operations.map(({ op }) => functionOf(op));
  return operations.filter((_, i) => names.indexOf(names[i]!) === i);
}

/** @param draw gives each run its own plan, because a client may change the arguments of its calls */
export function tryStart(scenario: Scenario, draw: () => ScenarioPlan): Start {
  const start = runStart(scenario, startPlanOf(draw()));
  if (start.failure?.type !== 'unreached') return start;
  // A program may connect only for other arguments, or after other calls.
  const withAllCalls = startPlanOf(draw(), (all) => all);
  return runStart(scenario, withAllCalls);
}

function runStart(scenario: Scenario, plan: ScenarioPlan): Start {
  const watch = new StartWatch(scenario.system);
  const planned = plan.clients.flatMap(({ operations }) => operations).length;
  const calls = { ended: 0, hasWorked: false };
  const counting = listening({
    completed({ outcome }) {
      calls.ended += 1;
      calls.hasWorked ||= outcome === 'ok';
    },
  });
  let nowUs = 0;
  // A worker may crash while the calls work. The seeds check that, with all the rest.
  const isDown = (): boolean =>
    watch.isCrashLoop(nowUs) &&
    planned > 0 &&
    !calls.hasWorked &&
    (!watch.isServing || calls.ended >= planned);
  const isUp = (): boolean =>
    planned === 0 || calls.hasWorked || (watch.isServing && watch.deaths.length === 0);
  const isKnown = (): boolean => {
    if (isDown()) return true;
    if (nowUs >= PATIENCE_US && calls.ended >= planned && watch.isServing) return true;
    if (!isUp()) return false;
    return !watch.isInDoubt(nowUs) || (calls.ended >= planned && watch.whyUnreached(nowUs) === undefined);
  };
  let isOver = false;
  const { system } = watch;
  const watched = {
    ...scenario,
    system,
    properties: [processAlive, watch.property, counting],
    goals: [],
  };
  const { unserved, refusals = [] }: SeedResult = leavingRefusals(() =>
    runSeed(watched, plan.world.seed, {
      plan: { ...plan, ignore: [EVERY_FINDING] },
      withTimeline: false,
      onProgress: heartbeat,
      eachSecond(run) {
        if (isOver) return;
        run();
        nowUs += SECOND_US;
        isOver = isKnown();
      },
    }),
  );
  const failureOf = (): Start['failure'] => {
    if (isDown()) return crashIn(loopsIn(watch.deaths, nowUs));
    // The program may have failed for want of what the simulator has refused. The seeds say that.
    const why = refusals.some(({ met }) => met !== 'start') ? undefined : watch.whyUnreached(nowUs);
    if (why !== undefined) return { type: 'unreached', why };
    const isSilent = !isOver && !watch.hasTakenAny && watch.deaths.length === 0;
    return isSilent && planned > 0 && unserved !== undefined
      ? { type: 'never-ready', why: unserved }
      : undefined;
  };
  return { firstDeath: watch.deaths[0], failure: failureOf() };
}

/** `no-crashes` takes an exit for a failure only when it comes again. */
function crashIn(loops: readonly (readonly Death[])[]): Start['failure'] {
  const seconds = loops.flatMap((deaths) => deaths.slice(1, 2));
  const untilUs = Math.max(...seconds.map(({ atUs }) => atUs)) + SECOND_US;
  return { type: 'crash', why: seconds.map(({ message }) => message).join('; '), untilUs };
}
