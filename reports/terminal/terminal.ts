/**
 * The text of a campaign for the terminal: first the verdict, then the evidence, then the next command. Pure
 * functions from plain data to lines. Times are virtual unless they say "real time".
 */
import { groups, rollup, sum as sumOf } from 'd3-array';
import { byHeadline } from '../../properties/finding.ts';
import { newFindingsOf } from '../result/findings.ts';
import { hasNoWorkingCall } from '../result/idle-baseline.ts';
import { counted, duration, exact, hanging, label, short, columns, wrap } from '../words/figures.ts';
import { rerunCommand, seedCommand } from '../words/commands.ts';
import { isFailedAssertion } from '../words/heading.ts';
import type { Style } from '../words/style.ts';
import { idleIn, unservedReason, whyNotBegun } from '../result/idle-runs.ts';
import { campaignHash } from '../result/tally.ts';
import type { CampaignTally, ScenarioTally, Trouble, ViolationKind } from '../result/tally.ts';
import { summaryOf } from '../result/summary.ts';
import { isPartial } from '../result/selection.ts';
import { unexpectedlyUnchecked, uncheckedGroups } from '../result/unchecked.ts';
import {
  checkedRunsIn,
  coverageChecked,
  inWords,
  missedIn,
  untestedIn,
  untriedIn,
} from '../result/untested.ts';
import { lacksRuns, uncalledChecks, verdictOf } from '../result/verdict.ts';
import { formatUncalled } from '../words/uncalled-checks.ts';
import { checkedProperties, linearizableOperations, verifiedRuns } from './checked-properties.ts';
import { busiestSentences } from './computed-lines.ts';
import { counterLines, warningLinesOf } from './counter-lines.ts';
import { formatSelections } from './selection-lines.ts';
import { formatWarnings } from './warnings.ts';
import { formatAllUnchecked } from './unchecked-lines.ts';
import { someSeeds, formatKind } from './why.ts';
import { injectedFaults } from './injected-faults.ts';
import { noFailureTitle, NOT_THIS_PROJECT, whatIsLeft, whatWeakens } from './no-failure.ts';
import { isCovered } from '../result/left-to-try.ts';
import { sections } from '../layer.ts';

const maxGoalsNamed = 8;
const troublesListedMax = 3;
const maxSilentNamed = 6;
const maxOpenNamed = 3;

/** `stormglass 0.1.0 · node 20.20.2 · 2 workers · 16 scenarios × seeds 1–40` */
export function formatHeader(campaign: CampaignTally, untilCovered = false, isChanged = false): string {
  const { version, node, workers, scenarios, first, seeds, shard } = campaign;
  const fixed = seeds === 1 ? `seed ${first}` : `seeds ${first}–${first + seeds - 1}`;
  const all = scenarios.every(({ about }) => about.traits?.hasOwnSeedCount)
    ? 'all scripts and samples'
    : 'all tests';
  const from = first === 1 ? '' : `, from seed ${first}`;
  const range = untilCovered ? `as many seeds as ${isChanged ? 'the changes' : all} need${from}` : fixed;
  const part = shard.of === 1 ? '' : `, shard ${shard.index}/${shard.of}`;
  return `stormglass ${version} · node ${node} · ${counted(workers, 'worker')} · ${counted(scenarios.length, 'scenario')} × ${range}${part}`;
}

function formatSeedsOf(
  { property, seeds }: Pick<ViolationKind, 'property' | 'seeds'>,
  { violations }: ScenarioTally,
): string[] {
  const rules = new Map(
    violations.filter((one) => one.property === property).map((one) => [one.seed, one.rule]),
  );
  const whatHappened = (seed: number): string => {
    const rule = rules.get(seed);
    if (isFailedAssertion({ property, rule })) return 'an assertion failed';
    // A final check that could not run fails its seed, but does not show that its property is violated.
    return `${property} ${rule === 'could-not-run' ? 'could not run' : 'violated'}`;
  };
  // "violated" comes before "could not run".
  return groups(seeds, whatHappened)
    .sort(([a], [b]) => (a < b ? 1 : -1))
    .map(([what, some]) => `${what} in ${counted(some.length, 'seed')}: ${someSeeds(some)}`);
}

/** One line a scenario, once it is done: what was run and whether it held. */
export function formatScenario(tally: ScenarioTally, style: Style): string[] {
  const { runs, virtualUs, operations } = summaryOf([tally]);
  const seeds = `${exact(runs)} ${runs === 1 ? 'seed ' : 'seeds'}`;
  const { name } = tally.about;
  const nameWidth = 25;
  const figures = `${seeds.padStart(12)}${duration(virtualUs).padStart(13)} simulated${exact(operations).padStart(11)} ops`;
  const { warnings } = tally;
  const notes = [
    ...groups(tally.kinds, ({ property }) => property).flatMap(([property, kinds]) =>
      formatSeedsOf({ property, seeds: [...new Set(kinds.flatMap(({ seeds }) => seeds))] }, tally),
    ),
    ...(tally.undecided.length > 0 ? [`${counted(tally.undecided.length, 'check')} undecided`] : []),
    ...(warnings === undefined ? [] : [counted(warnings.length, 'warning')]),
    ...(tally.troubled > 0
      ? [`${counted(tally.troubled, 'seed')} could not be run, or did not repeat exactly`]
      : []),
  ];
  const start = `  ${mark(tally, style)} `;
  const hasLongOptions = name.includes(' --') && name.length > nameWidth;
  const head = hasLongOptions
    ? [start + name, ' '.repeat(4 + nameWidth) + figures]
    : [start + name.padEnd(nameWidth) + figures];
  return [...head, ...notes.map((note) => `      ${note}`)];
}

function mark(tally: ScenarioTally, style: Style): string {
  if (tally.kinds.length + tally.troubled > 0) return style.bad('✗');
  if (tally.undecided.length > 0 || untestedIn(tally).length > 0) return style.warn('?');
  return tally.seeds < tally.planned || tally.known !== undefined || isPartial(tally)
    ? style.faint('·')
    : style.good('✓');
}

/**
 * A progress bar with the rate, for a terminal's last line; `done` of `planned` seeds of the scenario at
 * work.
 */
export function formatProgress(at: {
  readonly scenario: string;
  readonly done: number;
  readonly planned: number;
  readonly pace: Pace | null;
  readonly violations: number;
  /** The current activity of a worker with programs. */
  readonly activity?: string | null;
}): string {
  if (at.activity != null) return clip(`  ▸ ${runsOf(at.done, at.planned)} · ${at.activity}`);
  const width = 12;
  const full = Math.floor((at.done / Math.max(1, at.planned)) * width);
  const bar = '▇'.repeat(full) + '▁'.repeat(width - full);
  return clip(
    `  ▸ ${at.scenario.padEnd(20)} ${exact(at.done)}/${exact(at.planned)}  ${bar}  ${violationsSoFar(at.violations)}${formatPace(at.pace)}`,
  );
}

/** The same as a plain line, where nothing can be redrawn. */
export function formatProgressPlainly(at: {
  readonly scenario: string;
  readonly runs: number;
  readonly planned: number;
  readonly pace: Pace | null;
  readonly violations: number;
  readonly activity?: string | null;
}): string {
  const found = at.violations === 0 ? 'no violation' : counted(at.violations, 'violation');
  return `  … ${runsOf(at.runs, at.planned)}, now ${at.activity ?? at.scenario} · ${formatPace(at.pace)} · ${found}`;
}

/** @param planned Infinity: it is not known yet */
function runsOf(done: number, planned: number): string {
  return planned === Infinity ? counted(done, 'run') : `${exact(done)}/${exact(planned)} runs`;
}

interface Pace {
  readonly seedsPerMinute: number;
  /** Wall time. Infinity: it is not known. */
  readonly leftMs: number;
}

/** @param pace null before the first seed has ended */
function formatPace(pace: Pace | null): string {
  if (pace === null) return 'first seed';
  const { seedsPerMinute, leftMs } = pace;
  const rate = seedsPerMinute < 10 ? seedsPerMinute.toFixed(1) : exact(seedsPerMinute);
  const stepMs = leftMs < 60_000 ? 1_000 : 60_000;
  if (leftMs === Infinity) return `${rate} seeds/min`;
  const left = Math.max(1, Math.round(leftMs / stepMs)) * stepMs;
  return `${rate} seeds/min · ${duration(left * 1_000)} left`;
}

function violationsSoFar(violations: number): string {
  return violations === 0 ? '' : `✗ ${exact(violations)} · `;
}

function clip(line: string): string {
  return line.length <= columns - 1 ? line : `${line.slice(0, columns - 2)}…`;
}

/**
 * @forTests The end of a campaign: each kind of violation once, lowest seed first, then the summary.
 * @param traces whether to show where errors outside the simulated world were thrown
 */
export function formatCampaign(campaign: CampaignTally, style: Style, traces = false): string[] {
  return [...formatViolations(campaign, style), ...formatEnd(campaign, style, traces)];
}

/** Each kind of violation once, lowest seed first. @param known a kind that was reported before */
export function formatViolations(campaign: CampaignTally, style: Style, known?: ViolationKind): string[] {
  const kinds = campaign.scenarios.flatMap((tally) =>
    tally.kinds.filter((kind) => kind !== known).map((kind) => ({ kind, runs: tally.seeds })),
  );
  kinds.sort(
    (a, b) =>
      a.kind.example.seed - b.kind.example.seed || byHeadline(a.kind.example.finding, b.kind.example.finding),
  );
  return kinds.flatMap(({ kind, runs }) => [...formatKind(kind, runs, style), '']);
}

/** Warnings, what could not be trusted, then the summary. */
export function formatEnd(campaign: CampaignTally, style: Style, traces = false): string[] {
  const rest = [...formatTroubles(campaign, style, traces), ...formatLostRepros(campaign)];
  const warnings = campaign.scenarios.flatMap((tally) => formatWarnings(tally, style));
  return [...warnings, ...rest, ...formatSummary(campaign, style)];
}

/** The first seeds that differed when they were run again, and the first that could not be run. */
export function formatTroubles(campaign: CampaignTally, style: Style, traces = false): string[] {
  return [
    ...campaign.nondeterminism
      .slice(0, troublesListedMax)
      .flatMap((t) => formatTrouble(t, 'is not deterministic', style, [])),
    ...campaign.failures
      .slice(0, troublesListedMax)
      .flatMap((t) => formatTrouble(t, 'could not be run', style, whereItBroke(t, traces))),
  ];
}

function formatTrouble(trouble: Trouble, what: string, style: Style, more: readonly string[]): string[] {
  return [
    `${style.bad('✗')} ${style.strong(trouble.scenario)}, seed ${trouble.seed}, ${what}`,
    '',
    ...wrap(trouble.message, columns - 2).map((line) => `  ${line}`),
    '',
    ...more,
  ];
}

/**
 * An error in what a scenario's author wrote outside its processes (a property, a workload), or of the
 * testbed: the trace tells which.
 */
function whereItBroke({ scenario, file, seed, trace }: Trouble, traces: boolean): string[] {
  if (traces && trace !== null) return [...trace.split('\n').map((line) => `  ${line}`), ''];
  return [`  See where:  ${seedCommand('run', scenario, file)} --seed ${seed} --debug`, ''];
}

export function formatLostRepros({ reproLost }: CampaignTally): string[] {
  if (reproLost === null) return [];
  return [
    ...wrap(
      `Repro files are missing: ${reproLost} To replay a failure, give replay its scenario and --seed.`,
      columns,
    ),
    '',
  ];
}

/**
 * The summary: the verdict, the properties, the faults, the coverage goals, the hash, and what to type next.
 */
export function formatSummary(campaign: CampaignTally, style: Style): string[] {
  return [
    ...wrap(verdictSentence(campaign), columns).map((line, i) =>
      i === 0 ? paint(line, campaign, style) : line,
    ),
    ...formatFigures(campaign),
    '',
    ...nextSteps(campaign),
  ];
}

export function formatFigures(campaign: CampaignTally): string[] {
  return [
    ...formatSelections(campaign),
    ...hanging(label('properties'), propertiesSentence(campaign)),
    ...hanging(label('faults'), faultsSentence(campaign)),
    ...counterLines(campaign),
    ...busiestSentences(campaign).flatMap((text) => hanging(label('slow'), text)),
    ...suspectedLines(campaign),
    ...reachedLines(campaign),
    ...formatOpen(campaign, true),
    ...verifiedLines(campaign),
    hashLine(campaign),
  ];
}

export function hashLine(campaign: CampaignTally): string {
  return `${label('hash')}${campaignHash(campaign)} (of all events; the same seeds reproduce it)`;
}

/** Colours the first words of a verdict. */
export function paint(line: string, campaign: CampaignTally, style: Style): string {
  const verdict = verdictOf(campaign);
  const colon = line.indexOf(':') + 1;
  const isPassed = verdict === 'held' && isCovered(campaign) && campaign.isFallback !== true;
  const brush = isPassed ? style.good : verdict === 'violated' ? style.bad : style.warn;
  return brush(line.slice(0, colon)) + line.slice(colon);
}

const sum = (campaign: CampaignTally, of: (tally: ScenarioTally) => number): number =>
  sumOf(campaign.scenarios, of);

export function verdictSentence(campaign: CampaignTally): string {
  return verdictOfRuns(campaign) + (campaign.isFallback === true ? ` ${NOT_THIS_PROJECT}` : '');
}

function verdictOfRuns(campaign: CampaignTally): string {
  const { runs, violatingRuns, virtualUs } = summaryOf(campaign.scenarios);
  const times = `${duration(virtualUs)} of virtual time in ${duration(campaign.wallMs * 1000)} of real time.`;
  const did = `${counted(runs, 'run')}, ${times}`;
  const cut = campaign.complete
    ? ''
    : ` Cut short: ${exact(runs)} of ${exact(sum(campaign, (s) => s.planned))} runs done.`;
  const violations = newFindingsOf(campaign).length;
  const open = sum(campaign, (s) => s.undecided.length);
  const idle = sum(campaign, (s) => (lacksRuns(s, campaign) ? 1 : 0));
  switch (verdictOf(campaign)) {
    case 'held':
      if (runs === 0) return `${noFailureTitle(campaign)}: the changes select no test.`;
      return `${noFailureTitle(campaign)}: ${counted(sum(campaign, checkedRunsIn), 'run')}, ${times}${cut}${whatWeakens(campaign)}${whatIsLeft(campaign)}${whatIsUnchecked(campaign) ?? seeWarnings(campaign)}`;
    case 'violated':
      return `Violated: ${counted(violations, 'kind')} of violation in ${exact(violatingRuns)} of ${did}${cut}`;
    case 'interrupted':
      return `Interrupted: ${resultSoFar(campaign)}; ${did}${cut}`;
    case 'coverage-not-met':
      return `Coverage not met: ${whyNotCovered(campaign)}; ${did}${cut}`;
    case 'undecided':
      if (runs === 0) return `Undecided: nothing was run.${cut}`;
      return open === 0
        ? `Undecided: nothing was violated, but ${counted(idle, 'scenario')} did not run; ${did}${cut}`
        : `Undecided: nothing was violated, but ${counted(open, 'check')} could not reach a verdict; ${did}${cut}`;
    case 'nondeterministic':
      return `Not deterministic: one seed gave two different runs, so no result here can be trusted; ${did}${cut}`;
    case 'internal-error':
      return `No verdict: Stormglass could not finish ${counted(campaign.failures.length, 'run')}; ${did}${cut}`;
  }
}

/** The first reason. The lines `not covered` have all of them, with their details. */
function whyNotCovered({ scenarios }: CampaignTally): string {
  const [notBegun] = scenarios.flatMap((tally) => whyNotBegun(tally) ?? []);
  if (notBegun !== undefined) return unservedReason(notBegun);
  if (scenarios.some(hasNoWorkingCall))
    return 'no call succeeded, not even in the baseline run without faults';
  const [first, ...others] = scenarios.flatMap(missedIn);
  const more = others.length === 0 ? '' : ` (and ${counted(others.length, 'more reason')})`;
  return unservedReason(first?.why ?? '') + more;
}

function resultSoFar(campaign: CampaignTally): string {
  if (campaign.nondeterminism.length > 0) return 'not deterministic';
  const violations = newFindingsOf(campaign).length;
  if (violations > 0) return `${counted(violations, 'kind')} of violation`;
  const scenarios = campaign.scenarios.filter((s) => s.seeds > 0);
  if (scenarios.length === 0) return 'no run finished';
  const finished = { ...campaign, scenarios, interrupted: false };
  if (verdictOf(finished) !== 'held') return 'no verdict';
  const title = noFailureTitle(finished);
  return title === 'Passed' ? 'what was run passed' : title.toLowerCase();
}

/** Whether `verdictSentence` sends the reader to the warnings, so that the summary must show them all. */
export function verdictMentionsWarnings(campaign: CampaignTally): boolean {
  if (verdictOf(campaign) !== 'held' || sum(campaign, (s) => s.seeds) === 0) return false;
  return whatIsUnchecked(campaign) === null && warningCount(campaign) > 0;
}

/** Sentences, each after a space. Null if everything was checked. */
function whatIsUnchecked(campaign: CampaignTally): string | null {
  const unchecked = [
    ...new Set(campaign.scenarios.flatMap(unexpectedlyUnchecked).map(({ property }) => property)),
  ];
  if (unchecked.length > 0) return ` ${unchecked.join(', ')} had nothing to check.`;
  if (
    campaign.scenarios.some((s) => idleIn(s) !== null || untestedIn(s).length + uncheckedGroups(s).length > 0)
  )
    return ' See the line "not checked".';
  const uncalled = uncalledChecks(campaign);
  return uncalled.length > 0 ? ` ${formatUncalled(uncalled)}` : null;
}

function warningCount(campaign: CampaignTally): number {
  return sum(campaign, (tally) => warningLinesOf(tally).length);
}

function seeWarnings(campaign: CampaignTally): string {
  const warnings = warningCount(campaign);
  return warnings === 0 ? '' : ` See the ${warnings === 1 ? 'warning' : `${exact(warnings)} warnings`}.`;
}

/** `progress (3 of 10 runs)`, of the scenarios that have the property. */
function skippedShare(campaign: CampaignTally, property: string): string {
  const skipped = sum(campaign, (s) => s.switchedOff.find((off) => off.property === property)?.seeds ?? 0);
  const runs = sum(campaign, (s) => (s.about.properties.includes(property) ? s.seeds : 0));
  return `${property} (${exact(skipped)} of ${counted(runs, 'run')})`;
}

function propertiesSentence(campaign: CampaignTally): string {
  const switchedOff = new Set(campaign.scenarios.flatMap((s) => s.switchedOff.map((off) => off.property)));
  const { operations: ended, observations } = summaryOf(campaign.scenarios);
  const operations = linearizableOperations(campaign) ?? counted(ended, 'operation');
  const shares = [...switchedOff].map((one) => skippedShare(campaign, one)).join(', ');
  const [why = `skipped in seeds that break their assumptions: ${shares}`] = sections.flatMap(
    (section) => section.whySkipped?.(campaign.scenarios) ?? [],
  );
  const off = switchedOff.size === 0 ? '' : `; ${why}`;
  return `checked ${checkedProperties(campaign)}, over ${short(observations)} observations (facts that the runs recorded); ${operations}${off}`;
}

function faultsSentence(campaign: CampaignTally): string {
  const classes = totals(campaign, (s) => s.faults);
  const touched = totals(campaign, (s) => s.touched);
  const silent = [...classes.keys()].filter((name) => classes.get(name) === 0 || touched.get(name) === 0);
  // One that fired and cut nothing tried as little as one that never did.
  const did = silent.some((name) => classes.get(name) !== 0) ? 'had an effect' : 'occurred';
  const fired =
    classes.size === 0
      ? 'no faults enabled'
      : silent.length === 0
        ? classes.size === 1
          ? 'the only kind of fault occurred'
          : `all ${exact(classes.size)} kinds of fault occurred`
        : `${exact(classes.size - silent.length)} of ${counted(classes.size, 'kind of fault', 'kinds of fault')} ${did} (missing: ${silent.slice(0, maxSilentNamed).join(', ')}${silent.length > maxSilentNamed ? ', …' : ''})`;
  if (campaign.scenarios.every(({ about }) => about.traits?.hasConnections === true))
    return `${injectedFaults(campaign, Infinity)}${silent.length === 0 ? '' : `; ${fired}`}`;
  const { crashes, crashesInFsync: inFsync, partitions, messagesLost: lost } = summaryOf(campaign.scenarios);
  const aimed = inFsync === 0 ? '' : ` (${exact(inFsync)} during an fsync)`;
  return `${counted(crashes, 'crash', 'crashes')}${aimed}, ${counted(partitions, 'partition')}, ${short(lost)} ${lost === 1 ? 'message' : 'messages'} lost; ${fired}`;
}

function reachedLines(campaign: CampaignTally): string[] {
  const all = [...totals(campaign, ({ goalHits }) => goalHits)];
  if (all.length === 0) return [];
  const reached = all.filter(([, hits]) => hits > 0);
  const named = reached
    .slice(0, maxGoalsNamed)
    .map(([name, hits]) => `${name} ×${exact(hits)}`)
    .join(', ');
  const rest = reached.length > maxGoalsNamed ? ', …' : '';
  const sentence = `${exact(reached.length)} of ${counted(all.length, 'coverage goal')} (states that some run should reach)${named === '' ? '' : `: ${named}${rest}`}`;
  return hanging(label('reached'), sentence);
}

function suspectedLines(campaign: CampaignTally): string[] {
  const kinds = sum(campaign, (s) => s.warnings?.length ?? 0);
  const sentence = `${counted(kinds, 'warning')}; a warning may be a false alarm, so it does not change the verdict`;
  return kinds === 0 ? [] : hanging(label('warnings'), sentence);
}

function verifiedLines(campaign: CampaignTally): string[] {
  const verified = verifiedRuns(campaign);
  return verified === null ? [] : hanging(label('verified'), verified);
}

function totals(
  campaign: CampaignTally,
  of: (tally: ScenarioTally) => { readonly [name: string]: number },
): ReadonlyMap<string, number> {
  return rollup(
    campaign.scenarios.flatMap((tally) => Object.entries(of(tally))),
    (hits) => sumOf(hits, ([, count]) => count),
    ([name]) => name,
  );
}

/**
 * Faults and reaches that were never tried: by name if coverage is checked, otherwise as a count. Then the
 * undecided searches.
 */
export function formatOpen(campaign: CampaignTally, countsUntried: boolean): string[] {
  const unchecked = campaign.scenarios.filter(
    (tally) =>
      !coverageChecked(tally) && !isPartial(tally) && tally.part !== 'shard' && untriedIn(tally).length > 0,
  );
  const few = sumOf(unchecked, (tally) => untriedIn(tally).length);
  return [
    ...campaign.scenarios.flatMap(formatUntested),
    ...formatAllUnchecked(campaign.scenarios),
    ...(few === 0 || !countsUntried ? [] : hanging(label('not checked'), fewSeedsSentence(few, unchecked))),
    ...campaign.scenarios.flatMap((tally) =>
      tally.undecided
        .slice(0, maxOpenNamed)
        .flatMap((open) =>
          hanging(
            label('undecided'),
            `${tally.about.name}, seed ${open.seed}: ${open.property}: ${open.message}`,
          ),
        ),
    ),
  ];
}

/** `not covered` if it keeps the scenario from passing, and else `not checked`. */
export function formatUntested(tally: ScenarioTally): string[] {
  const untested = untestedIn(tally);
  const name = missedIn(tally).length > 0 ? 'not covered' : 'not checked';
  const short = untested.filter(({ details }) => details === undefined).map(inWords);
  const long = untested.filter(({ details }) => details !== undefined).map(inWords);
  // The author of a written run may mean it to be idle, so that is no reason, but worth a line.
  const idle = untested.some(({ isIdle }) => isIdle) ? null : idleIn(tally);
  return [
    ...[...(short.length === 0 ? [] : [short.join(', ')]), ...long].flatMap((text) =>
      hanging(label(name), `${tally.about.name}: ${text}`),
    ),
    ...(idle === null ? [] : hanging(label('not checked'), `${tally.about.name}: ${idle}`)),
  ];
}

function fewSeedsSentence(few: number, scenarios: readonly ScenarioTally[]): string {
  const from = Math.max(...scenarios.map((tally) => tally.about.minSeeds));
  return `${counted(few, 'kind of fault or coverage goal has', 'kinds of fault or coverage goals have')} not occurred yet, in ${counted(scenarios.length, 'scenario')}. With ${counted(from, 'seed')} or more, that would be reported as "Coverage not met"`;
}

export function nextSteps(campaign: CampaignTally): string[] {
  if (campaign.nondeterminism.length > 0) {
    return hanging(
      '  Look for:  ',
      'Math.random, Date, promises, state kept outside the process, and inputs from outside whose order varies. A process must take random numbers from ports.random, and the time from ports.clock.',
    );
  }
  const [kind] = campaign.scenarios.flatMap((s) => s.kinds).sort((a, b) => a.example.seed - b.example.seed);
  if (kind !== undefined) {
    return [`  Rerun the first failure:  ${rerunCommand(kind.example, campaign.eventLimitMs)}`];
  }
  for (const { about, undecided } of campaign.scenarios) {
    const [open] = undecided;
    if (open === undefined) continue;
    const command = seedCommand('replay', about.name, about.file);
    return [`  Trace the undecided run:  ${command} --seed ${open.seed} --trace`];
  }
  const busiest = [...campaign.scenarios].sort((a, b) => b.counts.crashes - a.counts.crashes)[0];
  if (busiest === undefined || busiest.seeds === 0) return [];
  const { name, file } = busiest.about;
  return [`  Trace one run:  ${seedCommand('replay', name, file)} --seed ${busiest.firstSeed} --trace`];
}
