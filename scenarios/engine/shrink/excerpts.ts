/**
 * Short plans that keep only the part of a long run around a few faults.
 *
 * Where timeouts are random, as in elections, one operation less gives another leader, and a fault then hits
 * the wrong host. So removing one thing after the other fails. But an excerpt is cheap, and with some random
 * numbers its hosts have the same roles again.
 */
import { sum } from 'd3-array';
import type { Episode } from '../../../sim/plan.ts';
import type { FaultModel } from '../author/fault-model.ts';
import { faultsOf, startOf, withWorld } from '../author/plan-parts.ts';
import { traitsOf } from '../author/system-kind.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { plannedId } from '../run/load-driver.ts';
import { endingAfter, violationUs } from './cut.ts';
import * as smaller from './smaller-plans.ts';
import type { BegunOperation } from './smaller-plans.ts';
import type { Shown } from './try-run.ts';

/** From this many events on, a run of programs is long. */
const LONG_EVENTS = 2_000;
/** Time for a system to start, or to recover from a fault, if no call has shown that it needs more. */
const SETTLE_US = 700_000;
/** Operations that began this long before a fault may have met it. */
const BEFORE_US = 300_000;
/** A client may need some calls to find the server that answers. */
const RETRIES = 3;
const RETRY_US = 1_000;

interface Span {
  readonly fromUs: number;
  readonly toUs: number;
}

/** A long run of programs, whose violation came while its faults went on. */
function isLong({ system }: Scenario, shown: Shown): boolean {
  const { run, result } = shown;
  if (!traitsOf(system).isSlow || run.plan.stages !== undefined) return false;
  return result.events >= LONG_EVENTS && faultsOf(run.plan).length > 0 && violationUs(shown) !== null;
}

/** A timeline names the calls to try first. It costs a recorded run, and a wrong answer cites them itself. */
export function needsTimeline(scenario: Scenario, shown: Shown): boolean {
  return shown.finding.wrongAnswer === undefined || !isLong(scenario, shown);
}

export interface Excerpt {
  readonly plan: ScenarioPlan;
  /** It is tried with one of so many seeds, because it is longer than others, or less likely. */
  readonly every: number;
}

interface Choice<T> {
  readonly kept: readonly T[];
  readonly every: number;
}

/** Each has fewer faults or operations than the run. */
export function excerptsOf(shown: Shown, model: FaultModel): readonly Excerpt[] {
  const size = smaller.operationsOf(shown).length + faultsOf(shown.run.plan).length;
  const all = likelyFaults(shown).flatMap((faults) =>
    likelyOperations(shown, faults.kept)
      .filter(({ kept }) => kept.length + faults.kept.length < size)
      .map(({ kept, every }) => ({
        plan: excerpt(shown, faults.kept, kept, model),
        every: every * faults.every,
      })),
  );
  const texts = all.map(({ plan }) => JSON.stringify(plan));
  return all.filter((_, i) => texts.indexOf(texts[i] ?? '') === i);
}

/** Those that held up the cited operations longest, or else the latest. */
function likelyFaults(shown: Shown): readonly Choice<Episode>[] {
  const spans = citedOperations(shown)
    .map((one) => one.taken)
    .filter(({ isOk }) => isOk === true);
  const heldUs = (fault: Episode): number => sum(spans, (one) => overlapUs(one, spanOfFault(fault)));
  const ranked = faultsOf(shown.run.plan).toSorted(
    (a, b) => heldUs(b) - heldUs(a) || startOf(b) - startOf(a),
  );
  return [
    { kept: ranked.slice(0, 1), every: 1 },
    { kept: ranked.slice(0, 2), every: 3 },
    { kept: ranked.slice(1, 2), every: 5 },
    { kept: ranked.slice(0, 4), every: 7 },
  ];
}

function likelyOperations(shown: Shown, faults: readonly Episode[]): readonly Choice<BegunOperation>[] {
  const all = smaller.operationsOf(shown);
  const cited = citedOperations(shown, all);
  const near = all.filter(({ fromUs: atUs }) =>
    faults
      .map(spanOfFault)
      .some(({ fromUs, toUs }) => fromUs - BEFORE_US <= atUs && atUs <= toUs + SETTLE_US),
  );
  if (cited.length === 0) {
    const open = all.filter((one) =>
      shown.finding.evidence.some(({ at }) => one.fromUs <= at && at <= one.taken.toUs),
    );
    return [
      { kept: open, every: 2 },
      { kept: [...new Set([...open, ...near])], every: 1 },
    ];
  }
  const isEarly = (one: BegunOperation): boolean => faults.every((fault) => one.taken.toUs < startOf(fault));
  const late = cited.filter((one) => !isEarly(one));
  // With these, their clients have found a server before the first fault.
  const first = late.flatMap(
    ({ client }) =>
      all.findLast((one) => one.client === client && isEarly(one) && one.taken.isOk === true) ?? [],
  );
  return [
    { kept: late.length > 1 ? late : cited, every: 1 },
    { kept: [...new Set([...cited, ...first])], every: 1 },
    { kept: [...new Set([...cited, ...first, ...near])], every: 2 },
  ];
}

/** Only for histories: to other checks, a second call may be the violation. */
function withRetries(plan: ScenarioPlan, shown: Shown, kept: readonly BegunOperation[]): ScenarioPlan {
  if (shown.finding.wrongAnswer === undefined) return plan;
  const clients = plan.clients.map((client, i) => {
    const own = kept.filter((one) => one.client === i).sort((a, b) => a.position - b.position);
    const hadSucceeded = own.map((one) => client.mode === 'closed' && one.taken.isOk === true);
    const operations = client.operations.flatMap((planned, at) => {
      const retry = { ...planned, waitUs: RETRY_US, isRetry: true };
      return [planned, ...Array.from({ length: hadSucceeded[at] === true ? RETRIES : 0 }, () => retry)];
    });
    return { ...client, operations };
  });
  return { ...plan, clients };
}

/** The same run as an ordinary plan: only the calls that were made. */
export function withoutRetries({ run: { plan }, taken }: Shown): ScenarioPlan {
  const clients = plan.clients.map((client, i) => ({
    ...client,
    operations: client.operations
      .filter((_, at) => taken[i]?.has(at))
      .map(({ isRetry: _, ...planned }) => planned),
  }));
  return { ...plan, clients };
}

function citedOperations(
  shown: Shown,
  all: readonly BegunOperation[] = smaller.operationsOf(shown),
): readonly BegunOperation[] {
  const ids = shown.finding.evidence.map(({ operation }) => operation);
  return all.filter(({ client, position }) => ids.includes(plannedId(client, position)));
}

/** Keeps only these, and shortens the times in which none of them goes on. */
function excerpt(
  shown: Shown,
  faults: readonly Episode[],
  operations: readonly BegunOperation[],
  model: FaultModel,
): ScenarioPlan {
  const endUs = violationUs(shown) ?? shown.run.plan.world.phases.faultPhaseUs;
  const succeeded = shown.taken.flatMap((own) => [...own.values()]).filter(({ isOk }) => isOk === true);
  const firstFaultUs = Math.min(...faultsOf(shown.run.plan).map(startOf));
  const startedUs = Math.min(firstFaultUs, ...succeeded.map(({ toUs }) => toUs));
  const gaps = gapsBetween(
    [...faults.map(spanOfFault), ...operations.map((one) => one.taken), { fromUs: endUs, toUs: endUs }],
    Math.max(SETTLE_US, startedUs),
  );
  const { plan, moved } = withoutGaps(smaller.withFaults(shown.run.plan, faults), gaps, model);
  const few = smaller.withOperations(plan, shown, operations, moved);
  return endingAfter(withRetries(few, shown, operations), moved(endUs), model);
}

/** The idle times before and between the spans, without the first `keptUs` of each. */
function gapsBetween(spans: readonly Span[], keptUs: number): readonly Span[] {
  const gaps: Span[] = [];
  let busyUs = 0;
  for (const { fromUs, toUs } of spans.toSorted((a, b) => a.fromUs - b.fromUs)) {
    if (fromUs > busyUs + keptUs) gaps.push({ fromUs: busyUs + keptUs, toUs: fromUs });
    busyUs = Math.max(busyUs, toUs);
  }
  return gaps;
}

/** Takes as much of each gap out as the faults allow. `moved` says where an instant of the run is then. */
function withoutGaps(
  whole: ScenarioPlan,
  gaps: readonly Span[],
  model: FaultModel,
): { readonly plan: ScenarioPlan; readonly moved: (instantUs: number) => number } {
  const cuts: { readonly atUs: number; readonly lessUs: number }[] = [];
  const moved = (instantUs: number): number =>
    instantUs - sum(cuts, ({ atUs, lessUs }) => (atUs <= instantUs ? lessUs : 0));
  const planNow = (): ScenarioPlan =>
    withWorld(whole, { episodes: smaller.movedFaults(whole.world.episodes, moved) });
  for (const { fromUs, toUs } of gaps)
    cuts.push({ atUs: toUs, lessUs: Math.min(toUs - fromUs, model.roomUs(planNow(), moved(toUs))) });
  return { plan: planNow(), moved };
}

function spanOfFault(fault: Episode): Span {
  return { fromUs: startOf(fault), toUs: startOf(fault) + fault.durationUs };
}

function overlapUs(a: Span, b: Span): number {
  return Math.max(0, Math.min(a.toUs, b.toUs) - Math.max(a.fromUs, b.fromUs));
}
