/**
 * Decides whether a violation in a program's Raft follows from a synced file that a power cut has removed,
 * because its folder was not synced. The run is repeated as if the program had synced the folder.
 *
 * The two runs differ from the loss on, so the second may miss another bug of the first by chance. But it
 * tests the seed to its end, as a run of the mended program would, and a violation in it takes the place of
 * the lost folder. So a user who accepts the lost folder finds other bugs as often as one who mends it.
 */
import type { Finding, Warning } from '../../../properties/finding.ts';
import { textsIn } from '../../../properties/ignored-texts.ts';
import { lostFolderFinding, type FolderLoss } from '../../../properties/raft/lost-folder.ts';
import { addCounters } from '../../../reports/result/counts/counters.ts';
import { hostName } from '../../../sim/plan.ts';
import { withWorld } from '../../engine/author/plan-parts.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';
import type { SeedResult } from '../../engine/run/run-contract.ts';
import { isSameViolation, soughtOf } from '../../engine/run/same-violation.ts';
import { explainFinding } from '../../engine/run/explain-finding.ts';
import { withViolation, type FollowUp, type Runs } from '../../engine/run/second-runs/follow-up.ts';
import { repeating } from '../../engine/run/second-runs/further-options.ts';
import { checksRaft } from '../../engine/run/second-runs/near-misses.ts';
import type { Run } from '../../engine/run/system-runtime.ts';
import { happenedAtUs } from '../../engine/run/what-led-to.ts';
import { breachOf } from '../../../properties/finding.ts';

const reason = 'lost-folder';

export const syncingLostFolders: FollowUp = {
  reason,
  isOverOthers: true,
  appliesTo: ({ scenario, plan }) => plan.trials === undefined && checksRaft(scenario),
  decide,
};

function decide(run: Run, runs: Runs): SeedResult {
  const first = runs.first();
  const { plan, result: failed } = first.runs?.[0] ?? { plan: run.plan, result: first };
  // A warning, such as that of a near miss, blames the Raft, too.
  const isAfterLoss = ({ finding }: Warning): boolean => lossBefore(finding, first) !== undefined;
  const warning = runs.isOfSeed ? first.warnings?.find(isAfterLoss) : undefined;
  const suspect = failed.findings[0] ?? warning?.finding;
  const loss = suspect && lossBefore(suspect, failed);
  // A run that goes on past its findings has a plan for each of them.
  const hasOnePlan = first.runs === undefined || first.secondRun !== undefined;
  if (suspect === undefined || loss === undefined || !hasOnePlan) return first;

  const syncing = withWorld(plan, { disk: { ...plan.world.disk, syncsNewNames: true } });
  const second = runs.again(
    syncing,
    runs.isOfSeed ? {} : { options: { ...repeating(run.options), withTimeline: false } },
  );
  const inPlaceOfFirst = asSecondRun(syncing, second);
  if (runs.isOfSeed && (second.findings.length > 0 || failed.findings.length === 0)) return inPlaceOfFirst;
  if (second.findings.some((one) => isSameViolation(soughtOf(one), soughtOf(suspect)))) return first;

  const lost = lostFolderFinding(suspect, loss, hostName(loss.host, plan.world));
  const texts = textsIn(lost, plan.ignore ?? []);
  if (texts.length > 0) return ignored(runs.isOfSeed ? inPlaceOfFirst : withoutFindings(first), texts);
  const ledTo = run.options.withTimeline !== false ? explainFinding(unheard({ ...run, plan }), lost) : {};
  const renamed = { findings: [lost], ...ledTo };
  const own = first.runs && [{ plan, result: { ...failed, ...renamed } }];
  const warnings = first.warnings?.filter((one) => !isAfterLoss(one));
  return { ...first, ...renamed, warnings, ...(own && { runs: own }) };
}

/** A replay of the seed then shows this run, also if it has passed, because it was tested to its end. */
function asSecondRun(plan: ScenarioPlan, second: SeedResult): SeedResult {
  if (second.secondRun !== undefined) return second;
  if (second.findings.length > 0) return withViolation(second, { reason }, plan, second);
  return { ...second, secondRun: { reason, plan, hash: second.hash } };
}

/** The latest loss before the mistake. A rule that was broken before any loss cannot follow from one. */
function lossBefore(finding: Finding, { folderLosses = [] }: SeedResult): FolderLoss | undefined {
  const mistakeUs = breachOf(finding)?.at ?? happenedAtUs(finding);
  const before = folderLosses.filter(({ atUs }) => atUs <= mistakeUs).sort((a, b) => a.atUs - b.atUs);
  return before.findLast(({ host }) => finding.nodes.includes(host)) ?? before.at(-1);
}

/** The page of a replay is made from the record of the timeline, so its listener stays. */
function unheard(run: Run): Run {
  const onTimelineRecord = run.options.onTimelineRecord;
  const options = { ...repeating(run.options), withTimeline: false, findIsolation: false };
  return { ...run, options: { ...options, ...(onTimelineRecord && { onTimelineRecord }) } };
}

function withoutFindings({ calls: _calls, ...result }: SeedResult): SeedResult {
  const { timeline: _, ...rest } = result;
  return { ...rest, findings: [], inForce: [], lastEvents: [] };
}

function ignored(result: SeedResult, texts: readonly string[]): SeedResult {
  const counts = Object.fromEntries(texts.map((text) => [text, 1]));
  return { ...result, counters: addCounters(result.counters, { ignored: counts }) };
}
