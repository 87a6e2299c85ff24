/** Smaller plans for a run whose load has stages (`../../programs/load/load-stages.ts`). */
import { defined } from '../../../core/assert.ts';
import { withWorld } from '../author/plan-parts.ts';
import type { ScenarioPlan } from '../author/scenario.ts';
import { plannedId } from '../run/load-driver.ts';
import { operationsOf, plannedOf, withOperations } from './smaller-plans.ts';
import type { Shown } from './try-run.ts';

/** Time for the start, and for stages that take longer in a smaller run. */
const SPARE_US = 5_000_000;
/** The clocks of clients drift, so a call may begin a little sooner than it did. */
const DRIFT_US = 500;

/** The stages up to a check, as far as they began. */
export interface Part {
  readonly stages: readonly number[];
  /** The ids of its calls. */
  readonly calls: readonly number[];
  readonly tookUs: number;
}

interface BegunCall {
  readonly id: number;
  readonly stage: number;
  readonly fromUs: number;
}

function callsOf(shown: Shown): readonly BegunCall[] {
  return operationsOf(shown).flatMap((one) => {
    const { stage } = plannedOf(shown, one);
    return stage === undefined ? [] : { id: plannedId(one.client, one.position), stage, fromUs: one.fromUs };
  });
}

export function partsOf(shown: Shown): readonly Part[] {
  const { stages = [] } = shown.run.plan;
  const checks = stages.flatMap(({ isCheck }, i) => (isCheck === true ? i : []));
  const begun = callsOf(shown);
  return checks.flatMap((last, i) => {
    const own = [...stages.keys()].slice((checks[i - 1] ?? -1) + 1, last + 1);
    const calls = begun.filter(({ stage }) => own.includes(stage));
    const [first] = calls;
    if (first === undefined) return [];
    const lastUs = defined(calls.at(-1), 'there is a call').fromUs;
    return { stages: own, calls: calls.map(({ id }) => id), tookUs: lastUs - first.fromUs };
  });
}

/** Guesses: the parts that have the calls of the timeline, and the last one, after which the system broke. */
export function likelyParts(
  all: readonly Part[],
  timelineCalls: readonly number[],
): readonly (readonly Part[])[] {
  const ofTimeline = all.filter(({ calls }) => calls.some((id) => timelineCalls.includes(id)));
  return [ofTimeline, all.slice(-1)].filter(({ length }) => length > 0 && length < all.length);
}

export function withParts(plan: ScenarioPlan, parts: readonly Part[]): ScenarioPlan {
  const kept = new Set(parts.flatMap(({ stages }) => stages));
  const all = defined(plan.stages, 'a plan with parts has stages');
  const dropped = all.flatMap(({ faults = [] }, stage) => (kept.has(stage) ? [] : faults));
  const { episodes, phases } = plan.world;
  const neededUs = parts.reduce((us, { tookUs }) => us + 2 * tookUs, SPARE_US);
  const clients = plan.clients.map((client) => ({
    ...client,
    operations: client.operations.filter(({ stage }) => stage === undefined || kept.has(stage)),
  }));
  return withWorld(
    { ...plan, clients },
    {
      episodes: episodes.filter(({ id }) => !dropped.includes(id)),
      phases: { ...phases, faultPhaseUs: Math.min(phases.faultPhaseUs, neededUs) },
    },
  );
}

/** The same run as an ordinary plan: only the calls that were made, and the faults that came. */
export function withoutStages(shown: Shown): ScenarioPlan {
  const { stages = [], ...plan } = withOperations(shown.run.plan, shown, operationsOf(shown));
  const begun = callsOf(shown);
  const episodes = plan.world.episodes.flatMap((episode) => {
    const own = stages.findIndex(({ faults }) => faults?.includes(episode.id));
    if (own < 0 || 'atUs' in episode.when) return episode;
    if (!shown.result.resolutions.some((one) => one.episode === episode.id && one.hosts.length > 0))
      return [];
    const armedUs = begun.find(({ stage }) => stage === own)?.fromUs ?? 0;
    const afterUs = Math.min(episode.when.afterUs, Math.max(0, armedUs - DRIFT_US));
    return { ...episode, when: { ...episode.when, afterUs } };
  });
  const clients = plan.clients.map((client) => ({
    ...client,
    operations: client.operations.map(({ stage: _, ...operation }) => operation),
  }));
  return withWorld({ ...plan, clients }, { episodes });
}
