/** Runs one world of programs and checks it. These are the steps of `runSeed`, with what programs add. */
import type { Count, Counter } from '../../../properties/counters.ts';
import { withEditLine } from '../../../properties/programs/edit-line.ts';
import type { Finding } from '../../../properties/finding.ts';
import { processAlive } from '../../../properties/process-alive.ts';
import type { Property } from '../../../properties/property.ts';
import { addCounters } from '../../../reports/result/counts/counters.ts';
import { FOLDER_SYNCS, keyOfFolder, UNSYNCED_NAMES } from '../../../reports/result/counts/folder-syncs.ts';
import { selectorOf } from '../../../sim/faults/targets.ts';
import { takeZlibWarning } from '../../../sim/programs/index.ts';
import { definitionOf } from '../../../sim/programs/servers/index.ts';
import type { World } from '../../../sim/world.ts';
import { knownFaults } from '../../engine/author/faults.ts';
import { Checkers } from '../../engine/run/checkers.ts';
import { propertiesFor, type ChosenProperties } from '../../engine/run/properties-for.ts';
import { runToEnd } from '../../engine/run/run-to-end.ts';
import { withId } from '../../engine/run/same-violation.ts';
import type { LedTo } from '../../engine/run/what-led-to.ts';
import type { Mix } from '../schedule/fault-mix.ts';
import { installationOf } from './around-plan.ts';
import { AllFindings, endingOf, seeking, type Ending } from './going-on.ts';
import { countLongComputations } from './long-computations.ts';
import { propertyFor } from './plan-reader.ts';
import { makeProgramWorld } from './program-world.ts';
import { programsPlanOf } from '../programs-plan.ts';
import { checkListener, listenerOf, raftCounter } from './raft-messages.ts';
import type { Reviewed } from './review.ts';
import { serviceCounters } from './service-counters.ts';
import { steererOf } from './steerer.ts';
import { detailOf } from '../../../properties/finding.ts';
import type { SeedResult, Run } from '../types.ts';

/** Call it inside `aroundPlan`. @param explain returns what led to the first finding */
export function checkedRun(run: Run, explain?: (finding: Finding) => LedTo): SeedResult {
  const { scenario, plan, options } = run;
  const installation = installationOf(scenario.system);
  const review = installation.beginWorld(options.listener);
  const all = options.goesOn === true ? new AllFindings(scenario, endingAt) : null;
  const limits = new AllFindings(scenario, endingAt);
  const wentPast = new Set<string>();
  const goesPast =
    all?.add ?? (plan.seeks && seeking(scenario, plan.seeks, (one) => wentPast.add(one.property)));
  const programs = programsPlanOf(scenario.system, plan, knownFaults(scenario));
  // The harness of a report card makes all notes itself, before their events.
  const canNote =
    scenario.layout === undefined && options.expectsEarlyNotes !== true ? installation.canNote : undefined;
  const usesEncoding = (encoding: 'gRPC' | 'unknown'): boolean =>
    listenerOf(world.lan)?.encodings.has(encoding) === true;
  const checkers = new Checkers(
    { ...run, options: { ...options, ...(review.listener && { listener: review.listener }) } },
    propertiesOfPrograms(run),
    {
      programs: programs && { ...programs, canNote, usesEncoding },
      goesPast: (finding) =>
        detailOf(finding, 'limit')?.limit !== undefined && plan.seeks?.property !== finding.property
          ? limits.add(finding)
          : goesPast?.(finding) === true,
    },
  );
  const { count } = checkers.watchers.counters;
  const counters = countersOf(run, count);
  // The time for a script's fault is a generous limit, and nothing is left to see after the script.
  const atScriptEnd = { cardScriptEnded: () => world.stop() };
  checkers.watchers.alsoShow([all?.on ?? {}, atScriptEnd, ...counters.map(({ on }) => on)]);

  const simulation = makeProgramWorld(run, checkers.observe);
  const { world } = simulation;
  const look = (): void => {
    all?.look();
    limits.look();
  };
  world.betweenEvents = all === null && scenario.layout === undefined ? null : look;
  const stopTiming = countLongComputations(plan.world, count);
  runToEnd(run, simulation, checkers);
  stopTiming();
  checkListener(world, count);
  countFolderSyncs(world, count);
  const ofZlib = takeZlibWarning();
  if (ofZlib !== null) count('set-up-warnings', ofZlib);

  look();
  for (const property of all?.unchecked ?? []) count('unchecked', property);
  const found =
    all?.findings ?? checkers.watchers.findings.map((one) => (plan.seeks ? withId(scenario, one) : one));
  // reports/programs/counters/service-lines.ts reads this.
  const isCut = all === null && plan.trials === undefined && world.nowUs < plan.world.phases.faultPhaseUs;
  if (isCut && found.length > 0) count('ended-early', 'runs');
  for (const one of counters) one.end?.(world.nowUs, found.length > 0);
  const reviewed = review.end({ world, plan, findings: found, succeeded: checkers.tally.counts.ok, count });
  const checked = completed(run, checkers.resultOf(world, reviewed.findings), reviewed);
  const [first] = checked.findings;
  const ledTo = first && explain?.(first);
  // A trial gets its finding later, and a replay is compared with its repro.
  const hasLimits = limits.findings.length > 0;
  const mayHaveRepro =
    first !== undefined || hasLimits || plan.trials !== undefined || options.resolutions !== undefined;
  const files = mayHaveRepro ? installation.digestsOfFiles() : undefined;
  const folderLosses = world.lostNames;
  const result = {
    ...checked,
    ...ledTo,
    ...(files && { files }),
    ...(world.keptNames.some((names) => names.wasReliedOn) && { hasKeptNewNames: true as const }),
    ...(folderLosses.length > 0 && { folderLosses }),
    ...(wentPast.size > 0 && { wentPast: [...wentPast] }),
  };
  return {
    ...result,
    ...(all !== null && first !== undefined && { runs: all.runsOf(plan, result) }),
    ...(hasLimits && { limits: limits.runsOf(plan, { ...result, findings: limits.findings }) }),
  };

  function endingAt(finding: Finding): Ending {
    return endingOf(world, checkers.faultsAround(finding));
  }
}

function propertiesOfPrograms(run: Run): ChosenProperties {
  const { scenario, plan } = run;
  const only = (on: readonly Property[]): ChosenProperties => ({
    on,
    off: scenario.properties.filter((one) => !on.includes(one)).map(({ id }) => id),
  });
  if (plan.isUnchecked === true) return only([]);
  // Trials put data back and have no load, so other properties cannot check them.
  if (plan.trials !== undefined) return only([steererOf(scenario)!, processAlive]);
  const all = scenario.properties.map((one) => propertyFor(plan, one));
  return propertiesFor(run, all);
}

/** Counts what is known before the run, and returns the counters for the rest. */
function countersOf({ scenario, plan }: Run, count: Count): readonly Counter[] {
  const { system, mixed } = scenario;
  const hasTrials = plan.trials !== undefined;
  const mixes = hasTrials ? [] : ((mixed?.mixes ?? []) as readonly Mix[]);
  for (const name of system.addons ?? []) count('addons', name);
  for (const text of installationOf(system).warningsBefore?.() ?? []) count('set-up-warnings', text);
  // reports/result/unchecked.ts compares these roles with the notes.
  const roles = plan.world.episodes.flatMap(({ target }) => selectorOf(target) ?? []);
  const hasLeader = system.services?.some(({ kind }) => definitionOf(kind)?.faults.hasLeader) === true;
  const needsNote = (role: string): boolean => !hasLeader || (role !== 'leader' && role !== 'follower');
  for (const role of roles.filter(needsNote)) count('aimed-at', role);
  return [
    ...mixes.map((mix) => mix.counter(scenario, plan, count)),
    // A report card has a column of its own for crashes and calls that fail.
    ...(scenario.layout === undefined ? serviceCounters(system.services, count, hasTrials) : []),
    raftCounter(system, count),
  ];
}

function countFolderSyncs({ keptNames }: World, count: Count): void {
  for (const names of keptNames) {
    for (const folder of names.unsyncedFolders()) count(UNSYNCED_NAMES, keyOfFolder(folder));
    for (const [folder, times] of names.folderSyncs) count(FOLDER_SYNCS, keyOfFolder(folder), times);
  }
}

/** Adds to the engine's result what the plan and the review know. */
function completed({ scenario, plan }: Run, result: SeedResult, reviewed: Reviewed): SeedResult {
  const { undecided, unserved, refusals = [] } = reviewed;
  const withEdits = (one: Finding): Finding =>
    withEditLine(one, scenario.workload?.editsFor?.(one, plan) ?? []);
  const warnings = result.warnings?.map((one) => ({ ...one, finding: withEdits(one.finding) }));
  return {
    ...result,
    findings: result.findings.map(withEdits),
    undecided: [...result.undecided, ...undecided],
    ...(warnings && { warnings }),
    ...(plan.counters && { counters: addCounters(result.counters, plan.counters) }),
    ...(plan.lastSeed !== undefined && { lastSeed: plan.lastSeed }),
    ...(plan.isBaselineIdle && { isBaselineIdle: true }),
    ...(unserved !== null && { unserved }),
    ...(refusals.length > 0 && { refusals }),
  };
}
