/** Turns the scenario of a user's protocol into one whose faults are rounds (sim/rounds/). */
import { shown } from '../../../core/text/bad-option.ts';
import type { Property } from '../../../properties/property.ts';
import type { Nemesis } from '../../../sim/faults/faults.ts';
import { count } from '../../../sim/faults/nemesis/number-rules.ts';
import { planLengthUs } from '../../../sim/plan.ts';
import { streamOf } from '../../../sim/random/random.ts';
import { argsOf, round, type AllowedRestarts } from '../../../sim/rounds/round.ts';
import { drawRounds } from '../../../sim/rounds/themes.ts';
import { checkFields } from '../author/check-options.ts';
import { seen } from '../author/coverage-goal.ts';
import { scenario } from '../author/define.ts';
import { traitsOf } from '../author/system-kind.ts';
import { isHandWritten } from '../author/plan-parts.ts';
import type { Scenario, ScenarioPlan, ScenarioSpec } from '../author/scenario.ts';
import { settlesFromUs, settlingPlan } from '../author/settle-plan.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import { allowedRestarts } from './allowed-restarts.ts';
import { checksEndAtOnce } from './checks-end.ts';
import { measuredPace, type Pace } from './pace.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const roundsOptions = {
  /** The name of the new scenario. Default: that of the given one, followed by `-rounds`. */
  name: optional<string>(),
  /** After how long a server suspects one that is silent. Default: Stormglass measures it. */
  timeoutMs: optional<number>(count(1, 300)),
};

/** The options of `inRounds()`. */
export interface RoundsOptions extends OptionsOf<typeof roundsOptions> {}

/** The faults of a run last for so many timeouts. A plan has more rounds than most runs get to. */
const TIMEOUTS = 8;
const ROUNDS = 34;
/** Bugs mostly show with the fewest servers, and soonest. One seed in so many has up to five. */
const LARGER_EVERY = 8;
const LARGER = 5;
/** Clients go on for at least so long after the healing. The run ends once they have their answers. */
const HEALED_MS = 100;

const restarted = seen(
  'restarted-in-round',
  'A round has restarted a server.',
  'roundBegan',
  ({ restart }) => restart !== 'none',
);

/**
 * Makes a second scenario that looks for deep bugs of your protocol, with its load and its properties. Its
 * runs are small and short, and have one partition after another. Servers restart at new kinds of step, as
 * far as the faults of the given scenario restart them.
 *
 * ```ts
 * export const deep = inRounds(usual);
 * ```
 * @param usual a result of `scenario()`
 * @throws ScenarioError (`BAD_SCENARIO`) unless it runs a protocol of your own
 */
export function inRounds(usual: Scenario, options: RoundsOptions = {}): Scenario {
  const spec = specOf(usual);
  const { name = `${usual.name}-rounds`, timeoutMs } = checkFields('inRounds()', options, roundsOptions);
  const [fewest = 1, most = fewest] = [usual.nodes].flat();
  const larger = Math.max(fewest, Math.min(most, LARGER));
  // Measuring runs the protocol, so it waits until a plan is needed.
  let known: Pace | undefined;
  const pace = (): Pace => (known ??= paceOfRounds(measuredPace(usual), timeoutMs));
  const restarts = allowedRestarts(usual, spec, { servers: fewest, clients: [usual.clients].flat()[0] ?? 0 });
  const mayRestart = restarts.mayCrash.length + restarts.mayLosePower.length > 0;
  const { coverageGoals: _goals, ...kept } = spec;
  const short: ScenarioSpec = {
    ...kept,
    name,
    summary: `Short runs of ${usual.name}, with one partition after another, and restarts at new kinds of step.`,
    nodes: [fewest, larger],
    healMs: { quorum: 0, all: HEALED_MS },
    faults: [roundsOf(usual, spec, restarts.selectors, pace)],
    coverageGoals: mayRestart ? [restarted] : [],
    properties: spec.properties.map((one) => waiting(one, usual)),
    vary: false,
  };
  let knownHealedMs: number | undefined;
  const bySize = new Map<number, Scenario>();
  const plan = (seed: number): ScenarioPlan => {
    const nodes = streamOf(seed, 'rounds/servers').below(LARGER_EVERY) === 0 ? larger : fewest;
    const { readyUs, timeoutUs } = pace();
    const durationMs = Math.ceil((readyUs + TIMEOUTS * timeoutUs) / 1_000);
    knownHealedMs ??= HEALED_MS + (checksEndAtOnce(usual, short.properties) ? lengthMsOf(usual) : 0);
    const healMs = { quorum: 0, all: knownHealedMs };
    const drawn = bySize
      .getOrInsertComputed(nodes, () => scenario({ ...short, nodes, durationMs, healMs }))
      .plan(seed);
    return settlesFromUs(drawn) === null ? settlingPlan(drawn, [{ settleMs: 0 }]) : drawn;
  };
  return { ...scenario(short), endsEarly, plan };
}

/**
 * For how long the clients of a usual run work. The `end` of a property was written for such a run, and may
 * expect all of its work. So it gets that much time after the rounds, without faults.
 */
function lengthMsOf(usual: Scenario): number {
  const plan = usual.plan(1);
  return Math.ceil((settlesFromUs(plan) ?? planLengthUs(plan.world)) / 1_000);
}

/** Also true of a plan whose healing was cut off by shrinking. */
function endsEarly(plan: ScenarioPlan): boolean {
  return (settlesFromUs(plan) ?? 0) <= plan.world.phases.faultPhaseUs + HEALED_MS * 1_000;
}

/** Faults at the start of a run find bugs, too. So rounds wait for the servers only if those take long. */
function paceOfRounds(measured: Pace, timeoutMs: number | undefined): Pace {
  const timeoutUs = timeoutMs === undefined ? measured.timeoutUs : Math.round(timeoutMs * 1_000);
  return { timeoutUs, readyUs: measured.readyUs > 2 * timeoutUs ? measured.readyUs : 0 };
}

function specOf(usual: Scenario): ScenarioSpec {
  const { spec, system } = (usual as Partial<Scenario> | null | undefined) ?? {};
  const example = 'Write inRounds(scenario({ … })).';
  if (spec === undefined || system === undefined || isHandWritten(usual))
    throw new ScenarioError(`inRounds() takes a result of scenario(); got ${outlineOf(usual)}.`, example);
  if (!traitsOf(system).showsStates) {
    throw new ScenarioError(
      `inRounds() needs a protocol that is written against the ports, and scenario "${usual.name}" runs the system "${system.name}".`,
      'For a Raft, use the fault raftFaults().',
    );
  }
  return spec;
}

function outlineOf(value: unknown): string {
  return typeof value === 'object' && value !== null ? 'another object' : shown(value);
}

/** A short run goes on for as long as `progress` needs for its verdict. */
function waiting(property: Property, { progressBoundUs }: Scenario): Property {
  return property.id === 'progress' ? { ...property, settleMs: progressBoundUs / 1_000 + 1_000 } : property;
}

function roundsOf(
  usual: Scenario,
  spec: ScenarioSpec,
  restartSelectors: readonly string[],
  pace: () => Pace,
): Nemesis {
  const allowedBySize = new Map<number, AllowedRestarts>();
  return {
    faults: [{ ...round, restartSelectors }],
    drawEpisodes(context) {
      const allowed = allowedBySize.getOrInsertComputed(context.servers, () =>
        allowedRestarts(usual, spec, context),
      );
      const { readyUs, timeoutUs } = pace();
      return drawRounds(ROUNDS, timeoutUs, context.random).map((one) => ({
        fault: round.id,
        when: { atUs: readyUs },
        durationUs: TIMEOUTS * timeoutUs,
        target: { hosts: [0] },
        args: argsOf(one, allowed),
      }));
    },
  };
}
