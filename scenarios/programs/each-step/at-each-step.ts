/** `atEachStep()`: faults for the windows of milliseconds between two steps of a program. */
import { zeroCounts } from '../../../reports/result/counts/counters.ts';
import type { Fault, Nemesis } from '../../../sim/faults/faults.ts';
import { crash } from '../../../sim/faults/nemesis/crashes.ts';
import { serversNamed, type Only } from '../../../sim/faults/nemesis/only.ts';
import { pause } from '../../../sim/faults/nemesis/pauses.ts';
import { BadFaultError, withDefaults } from '../../../sim/faults/nemesis/storm.ts';
import { matched } from '../../../sim/faults/targets.ts';
import { hostName, type WorldPlan } from '../../../sim/plan.ts';
import { withWorld } from '../../engine/author/plan-parts.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';
import type { Experiment, PlanContext } from '../schedule/experiments.ts';
import type { Mix } from '../schedule/fault-mix.ts';
import { learnSteps } from './learn-steps.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const atEachStepOptions = {
  /** The services or replicas that faults may hit. Default: all of your own programs. */
  only: optional<Only | undefined>(),
  /**
   * How long each fault lasts. Default: three seconds more than the longest lease of a `group()` or of a
   * note, and 33 s if the programs take no such lease.
   */
  lastMs: optional<number | undefined>(),
};

/** Options of `atEachStep()`. */
export interface AtEachStepOptions extends OptionsOf<typeof atEachStepOptions> {}

const faults: readonly Fault[] = [
  { ...crash, id: 'crash-at-step', sentence: 'A program dies just after one of its steps, and restarts.' },
  { ...pause, id: 'pause-at-step', sentence: 'A program freezes just after one of its steps.' },
];

/** A fault outlasts the longest lease by this time, so that another program takes over and does some work. */
const TAKEOVER_US = 3_000_000;
/** Other leases, such as a key that expires or a session of a group, seldom last longer. */
const UNSEEN_LEASE_US = 30_000_000;
/** The load goes on for this time after the fault, and meets what the program does when it is back. */
const AFTERMATH_US = 2_000_000;

/**
 * Crashes and pauses your programs at each of their steps in turn: `faults: [atEachStep()]`. A step is a
 * note, or a request to a server such as `group()`. Other faults get seeds of their own.
 * @throws BadFaultError if an option is wrong
 */
export function atEachStep(options: AtEachStepOptions = {}): Nemesis {
  const { only, lastMs } = withDefaults('atEachStep()', options, atEachStepOptions);
  if (lastMs !== undefined && !(Number.isSafeInteger(lastMs) && lastMs > 0))
    throw new BadFaultError(
      `lastMs of atEachStep() is ${lastMs}; it takes a whole number from 1.`,
      'lastMs: 15_000',
    );
  const plansOf = (context: PlanContext, pass: number): readonly ScenarioPlan[] => {
    requireFit(context, sweep);
    const { plan, moments, leaseUs } = learnSteps(context, pass);
    const hosts = serversNamed({ ...plan.world, services: context.scenario.system.services }, only);
    const durationUs = lastMs === undefined ? (leaseUs || UNSEEN_LEASE_US) + TAKEOVER_US : lastMs * 1_000;
    return moments
      .filter(({ host }) => only === undefined || hosts.includes(host))
      .flatMap(({ match, nth, atUs }) =>
        faults.map(({ id: fault }) => {
          const when = { match, nth, afterUs: 0, delayUs: 0 };
          return withWorld(plan, {
            episodes: [{ id: 1, fault, when, durationUs, target: matched, args: {} }],
            phases: { ...plan.world.phases, faultPhaseUs: atUs + durationUs + AFTERMATH_US },
          });
        }),
      );
  };
  const sweep: Experiment = {
    kind: 'sweep',
    batches(context) {
      const { length } = plansOf(context, 0);
      if (length > 0) return length;
      const whose = only === undefined ? 'your programs' : `your programs in ${String(only)}`;
      throw new BadFaultError(
        `atEachStep() has nothing to try: in a run without faults, ${whose} made no note, and got no response to a request.`,
        "record('prepared') from stormglass/notes at each step of a program",
      );
    },
    plan(drawn, { index, pass }, context) {
      const plans = plansOf(context, pass);
      return plans[index % plans.length] ?? drawn;
    },
    listed: (context) => zeroCounts({ pairs: plansOf(context, 0).flatMap(({ world }) => nameOf(world, 1)) }),
  };
  const mix: Mix = {
    faults,
    drawEpisodes: () => [],
    experiments: [sweep],
    counter: (_, { world }, count) => ({
      on: {
        faultStarted({ episode }) {
          for (const name of nameOf(world, episode)) count('pairs', name, 1);
        },
      },
    }),
  };
  return mix;
}

/** `crash just after: coord → a: prepare, number 3 of coord-1`. Empty for an episode of another fault. */
function nameOf(world: WorldPlan, episode: number): readonly string[] {
  const { fault, when } = world.episodes.find(({ id }) => id === episode)!;
  if (!faults.some(({ id }) => id === fault) || !('match' in when)) return [];
  const { step, type, kind, host } = when.match;
  const where = host === undefined ? '' : ` of ${hostName(host, world)}`;
  return [
    `${fault.split('-')[0]} just after: ${step ?? type ?? `a call of ${kind}()`}, number ${when.nth}${where}`,
  ];
}

function requireFit({ scenario: { system, mixed } }: PlanContext, own: Experiment): void {
  if (system.services === undefined) {
    const what = `atEachStep() is for programs, and the system "${system.name}" runs none.`;
    throw new BadFaultError(what, 'process: services({ … })');
  }
  const offered = (mixed?.mixes as readonly Mix[]).flatMap(({ experiments = [] }) => experiments);
  if (offered.some((one) => one !== own && one.kind === 'sweep')) {
    const what = 'atEachStep() and another fault sweep of this scenario would need the same seeds.';
    throw new BadFaultError(what, "production({ without: ['sweep'] }), or a scenario for each sweep");
  }
}
