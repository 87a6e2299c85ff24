/** `production()`: all faults that a backend meets, for those who do not know where their bug is. */
import assert from 'node:assert';
import type { DrawContext, Nemesis } from '../../../sim/faults/faults.ts';
import {
  callerLeaves,
  lateAnswer,
  lostAnswer,
  overtakenAnswer,
  stuckAnswer,
} from '../../../sim/faults/nemesis/answers.ts';
import { crash } from '../../../sim/faults/nemesis/crashes.ts';
import { deployment, withTimeForGrace } from '../../../sim/faults/nemesis/deployments.ts';
import { slow } from '../../../sim/faults/nemesis/links.ts';
import { serversNamed, type Only } from '../../../sim/faults/nemesis/only.ts';
import { overtakenStatement, slowStatement } from '../../../sim/faults/nemesis/statements.ts';
import { BadFaultError, withDefaults } from '../../../sim/faults/nemesis/storm.ts';
import { streamOf } from '../../../sim/random/random.ts';
import { confined, earliestUs } from '../../../sim/faults/targets.ts';
import { addCounters, zeroCounts } from '../../../reports/result/counts/counters.ts';
import { withWorld } from '../../engine/author/plan-parts.ts';
import type { Experiment, PlanContext } from '../../programs/schedule/experiments.ts';
import type { Mix } from '../../programs/schedule/fault-mix.ts';
import type { Mixed } from '../../engine/author/scenario.ts';
import { BASELINE_SEED, baselineOf } from './baseline/baseline-run.ts';
import { markedIfIdle, planOfCrashLoop } from './baseline/idle-baseline.ts';
import { withBursts } from './idle-gaps.ts';
import { namesOfPairs, pairCounter } from './pair-counter.ts';
import { delayRun, faultRun, firstThemesFor, type Choices, type Drawn } from './random-runs.ts';
import { stagedPlan } from './staged/staged-plan.ts';
import { storms, type StormName, type Theme } from './storms.ts';
import { sweepOf, type Sweep } from './sweep.ts';
import { selectableSweep } from './baseline/usage.ts';
import { traitsOf } from '../../engine/author/system-kind.ts';
import { runsPrograms } from '../../../properties/programs/traits.ts';
import type { ScenarioPlan } from '../../programs/types.ts';
import { optional, withDefault } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const productionOptions = {
  /** The services or replicas that faults may hit. Default: all. */
  only: optional<Only | undefined>(),
  /** Parts to leave out: `sweep`, or faults by the name of their function, such as `deployments`. */
  without: withDefault<readonly (StormName | 'sweep')[]>([], checkParts),
  /**
   * A program without a `restartMs` of its own is restarted this long after it has failed (default 1,000).
   */
  restartMs: withDefault(1_000, checkRestartMs),
};

/** Options of `production()`. */
export interface ProductionOptions extends OptionsOf<typeof productionOptions> {}

/**
 * The faults that backends meet in production, for a system of `services()`: `faults: production()`.
 *
 * If you call the scenario's `plan()` yourself, do not do that inside a promise: the first call makes a run
 * without faults.
 * @throws BadFaultError if an option is wrong
 */
export function production(options: ProductionOptions = {}): readonly Nemesis[] {
  const { only, without, restartMs } = withDefaults('production()', options, productionOptions);
  const isUsed = (name: StormName | 'sweep'): boolean => !without.includes(name);
  const ofStorms = Object.entries(storms).flatMap(([name, one]) =>
    isUsed(name as StormName) ? one.make('any', false).faults : [],
  );
  const ofSweep = isUsed('sweep')
    ? [
        lostAnswer,
        lateAnswer,
        overtakenAnswer,
        stuckAnswer,
        callerLeaves,
        crash,
        slowStatement,
        overtakenStatement,
      ]
    : [];
  const choicesFor = (plan: ScenarioPlan, planning: PlanContext): Choices => {
    const context = drawContextOf(plan, planning);
    return { context, facts: baselineOf(planning), hosts: serversNamed(context, only), isUsed };
  };
  // Scenarios may share these faults. Copies of a scenario keep its `mixed`.
  const sweeps = new WeakMap<Mixed, Sweep>();
  const sweepFor = (planning: PlanContext): Sweep => {
    const { mixed } = planning.scenario;
    assert(mixed !== undefined, 'a scenario with production() has a mix');
    const hostsOf = (): readonly number[] => choicesFor(planning.drawn(BASELINE_SEED), planning).hosts;
    const sweep = sweeps.get(mixed) ?? sweepOf(planning, hostsOf(), isUsed('repeatedCalls'));
    sweeps.set(mixed, sweep);
    return sweep;
  };
  const onlyPlan = (planning: PlanContext): ScenarioPlan | null => {
    const plan = runsPrograms(traitsOf(planning.scenario.system)) ? planOfCrashLoop(planning) : null;
    return plan && { ...plan, configuration: { restartMs } };
  };
  const delays: Experiment = {
    kind: 'delays',
    plan: (plan, { index }, planning) => withDrawn(plan, delayRun(index, choicesFor(plan, planning))),
  };
  // Each plan asks for them, and they are the same for all.
  const themes = new WeakMap<PlanContext, readonly Theme[]>();
  const themesFor = (planning: PlanContext): readonly Theme[] => {
    const usable =
      themes.get(planning) ??
      (onlyPlan(planning) === null
        ? firstThemesFor(choicesFor(planning.drawn(BASELINE_SEED), planning))
        : []);
    themes.set(planning, usable);
    return usable;
  };
  const faults: Experiment = {
    kind: 'faults',
    themes: (planning) => themesFor(planning).length,
    plan(plan, { index }, planning) {
      const run = faultRun(index, choicesFor(plan, planning));
      // Later seeds mix the storms into other themes, so the storms are counted.
      const tried = { storms: Object.fromEntries(run.theme.map((name) => [name, 1])) };
      return { ...withDrawn(plan, run), counters: addCounters(plan.counters, tried) ?? tried };
    },
    listed: (planning) => zeroCounts({ storms: themesFor(planning).flat() }),
  };
  const sweep: Experiment = {
    kind: 'sweep',
    batches: (planning) => (onlyPlan(planning) === null ? sweepFor(planning).runs : 0),
    plan(plan, turn, planning) {
      const { runs, draw } = sweepFor(planning);
      // Another `production()` of the scenario may have a longer list.
      if (turn.index >= runs) return plan;
      const context = drawContextOf(plan, planning);
      const run = draw(turn, context, plan.world.seed);
      const swept =
        'staged' in run ? stagedPlan(plan, planning.scenario.workload, run.staged) : withDrawn(plan, run);
      return only === undefined ? swept : withAddedConfined(plan, swept, serversNamed(context, only));
    },
    listed(planning) {
      if (onlyPlan(planning) !== null) return {};
      const { withSteps } = baselineOf(planning);
      const unswept = planning.scenario.workload?.functions?.filter((name) => !withSteps.includes(name));
      return zeroCounts({ pairs: namesOfPairs(sweepFor(planning)), unswept: unswept ?? [] });
    },
    selectable: selectableSweep(sweepFor),
  };
  const mix: Mix = {
    faults: [...new Set([slow, ...ofSweep, ...ofStorms])],
    drawEpisodes: () => [],
    experiments: [delays, faults, ...(isUsed('sweep') ? [sweep] : [])],
    onlyPlan,
    amendPlan: (plan, planning) => markedIfIdle({ ...plan, configuration: { restartMs } }, planning),
    counter: ({ mixed }, plan, count) => pairCounter(mixed && sweeps.get(mixed), plan, count),
  };
  return [mix];
}

function checkParts(without: readonly string[]): void {
  const parts = ['sweep', ...Object.keys(storms)];
  if (!Array.isArray(without) || without.some((name: string) => !parts.includes(name))) {
    throw new BadFaultError(
      `without of production() is ${JSON.stringify(without)}; it takes a list of: ${parts.join(', ')}.`,
      "without: ['deployments']",
    );
  }
}

function checkRestartMs(restartMs: number): void {
  if (!Number.isInteger(restartMs) || restartMs < 1) {
    throw new BadFaultError(
      `restartMs of production() is ${restartMs}; it takes a whole number from 1.`,
      'restartMs: 1_000',
    );
  }
}

function drawContextOf({ world }: ScenarioPlan, { scenario }: PlanContext): DrawContext {
  const { services } = scenario.system;
  if (services === undefined) {
    throw new BadFaultError(
      `production() is for programs, and the system "${scenario.system.name}" runs none.`,
      'process: services({ … })',
    );
  }
  const { servers, clients, phases, seed } = world;
  return {
    servers,
    clients,
    services,
    faultPhaseUs: phases.faultPhaseUs,
    atlas: [],
    random: streamOf(seed, 'plan/production'),
  };
}

/** Confines the episodes that `swept` adds to `plan`. The scenario's other faults stay as they are. */
function withAddedConfined(plan: ScenarioPlan, swept: ScenarioPlan, hosts: readonly number[]): ScenarioPlan {
  const episodes = swept.world.episodes.map((episode, i) =>
    i < plan.world.episodes.length ? episode : { ...episode, target: confined(episode.target, hosts) },
  );
  return withWorld(swept, { episodes });
}

function withDrawn(plan: ScenarioPlan, { drafts, bursts = [] }: Drawn): ScenarioPlan {
  const { episodes, phases } = plan.world;
  const added = drafts.map((draft, i) => ({ id: episodes.length + i + 1, ...draft }));
  // The length of a deployment is only a limit.
  const endsUs = drafts.map(
    ({ fault, when, durationUs }) => earliestUs(when) + (fault === deployment.id ? 0 : durationUs),
  );
  const faultPhaseUs = Math.max(phases.faultPhaseUs + (bursts.at(-1) ?? 0), ...endsUs);
  return withTimeForGrace({
    ...plan,
    world: {
      ...plan.world,
      episodes: [...episodes, ...added],
      phases: { ...phases, faultPhaseUs },
    },
    clients: plan.clients.map((client) => withBursts(client, bursts)),
  });
}
