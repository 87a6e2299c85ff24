/** The list of a campaign's findings: each mistake once, the worst first. */
import { ascending } from 'd3-array';
import { byHeadline, kindOfViolation, type Finding, breachOf } from '../../properties/finding.ts';
import { replayCommand, replayCommands } from '../words/commands.ts';
import { harmOf, harms, type Harm } from './harm.ts';
import { mistakeOf, type CodePlace } from './places.ts';
import { ignoredFor, type WarningKind } from './warnings.ts';
import { shownRun, type CampaignTally, type ScenarioTally, type ViolationKind } from './tally.ts';

interface Listed {
  /** From 1. */
  readonly number: number;
  readonly harm: Harm;
  readonly scenario: ScenarioTally;
  /** As its lowest seed shows it. */
  readonly finding: Finding;
  readonly seed: number;
  readonly places: readonly CodePlace[];
}

export interface ListedFailure extends Listed {
  readonly status: 'new' | 'known';
  /** The kind that stands for the finding, and all kinds that show it. */
  readonly kind: ViolationKind;
  readonly kinds: readonly ViolationKind[];
}

export interface ListedWarning extends Listed {
  readonly status: 'warning';
  readonly warning: WarningKind;
}

export type ListedFinding = ListedFailure | ListedWarning;

type Unnumbered<T> = Omit<T, 'number'>;

/** New findings, then warnings, then known findings. Shrinking does not change the numbers. */
export function findingsOf({ scenarios }: Pick<CampaignTally, 'scenarios'>): readonly ListedFinding[] {
  const warnings = scenarios.flatMap((scenario) =>
    (scenario.warnings ?? []).map((warning): Unnumbered<ListedWarning> => {
      const { finding, seed, places = [] } = warning;
      return {
        status: 'warning',
        harm: harmOf(finding),
        scenario,
        finding,
        seed,
        places,
        warning,
      };
    }),
  );
  return [...failures(scenarios, 'new'), ...warnings.sort(worstFirst), ...failures(scenarios, 'known')].map(
    (one, i) => ({ ...one, number: i + 1 }),
  );
}

/**
 * Drops a warning of a half-done request whose last write has passed the line at which a trial has placed
 * one. Several functions may reach that line, and a trial names only a step of a journey. Call it when the
 * warnings have their lines.
 */
export function dropRepeatedWarnings(scenario: ScenarioTally): void {
  const { kinds, known = [] } = scenario;
  const warnings = scenario.warnings ?? [];
  const places = [...[...kinds, ...known].map(({ example }) => example), ...warnings].flatMap(({ finding }) =>
    finding.rule === 'half-done' && finding.subject !== undefined ? (finding.place ?? []) : [],
  );
  const left = warnings.filter(
    ({ finding: { rule, passedLines = [] } }) =>
      rule !== 'half-done' || !passedLines.some((line) => places.includes(line)),
  );
  scenario.warnings = left.length === 0 ? undefined : left;
}

export function newFindingsOf(campaign: Pick<CampaignTally, 'scenarios'>): readonly ListedFailure[] {
  return findingsOf(campaign).filter((one): one is ListedFailure => one.status === 'new');
}

export function knownFindingsOf(campaign: Pick<CampaignTally, 'scenarios'>): readonly ListedFailure[] {
  return findingsOf(campaign).filter((one): one is ListedFailure => one.status === 'known');
}

/** The cause in a sentence. Null: no experiment has measured it. */
export function causeOf(listed: ListedFinding): string | null {
  if (listed.status === 'warning') return listed.finding.cause ?? null;
  const { finding, explanation } = shownRun(listed.kind);
  return finding.cause ?? explanation?.cause ?? null;
}

/** Replays the smallest run that is known of it. */
export function commandOf(listed: ListedFinding): string {
  if (listed.status !== 'warning') return replayCommands(shownRun(listed.kind))[0]![1];
  const { warning, scenario, seed } = listed;
  const { name, file, test } = scenario.about;
  const ignore = ignoredFor(warning, scenario.counters);
  return replayCommand({ scenario: name, file, test, seed, repro: null, ignore });
}

export function fingerprintsOf({ kinds }: Pick<ListedFailure, 'kinds'>): readonly string[] {
  return [...new Set(kinds.flatMap(({ identity }) => identity?.fingerprints ?? []))];
}

/** The routes or functions that reach its mistake. */
export function callersOf({ kinds }: Pick<ListedFailure, 'kinds'>): readonly string[] {
  return [...new Set(kinds.flatMap(({ example }) => mistakeOf(example)?.caller ?? []))];
}

/** Whether one of these fingerprints names the finding. */
export function isAmong({ kinds }: Pick<ListedFailure, 'kinds'>, fingerprints: readonly string[]): boolean {
  return kinds.some(({ identity }) => identity?.matches.some((one) => fingerprints.includes(one)));
}

function failures(
  scenarios: readonly ScenarioTally[],
  status: ListedFailure['status'],
): readonly Unnumbered<ListedFailure>[] {
  const single = scenarios.flatMap((scenario) =>
    (status === 'new' ? scenario.kinds : (scenario.known ?? [])).map((kind) => {
      const { finding, seed } = kind.example;
      const places = kind.identity?.places ?? [];
      return { status, harm: harmOf(finding), scenario, finding, seed, places, kind, kinds: [kind] };
    }),
  );
  // A finding may match two that do not match each other. All three are then one entry. Otherwise a known one
  // would cover more than itself.
  let joined: typeof single = [];
  for (const one of single.sort(worstFirst)) {
    const [same, ...others] = joined.filter(
      (earlier) => isAmong(one, fingerprintsOf(earlier)) || isAmong(earlier, fingerprintsOf(one)),
    );
    same?.kinds.push(one.kind, ...others.flatMap(({ kinds }) => kinds));
    joined = same === undefined ? [...joined, one] : joined.filter((earlier) => !others.includes(earlier));
  }
  return joined;
}

function worstFirst(a: Unnumbered<Listed>, b: Unnumbered<Listed>): number {
  return (
    Number(isLeak(b.finding)) - Number(isLeak(a.finding)) ||
    harms.indexOf(a.harm) - harms.indexOf(b.harm) ||
    Number(a.finding.isMinor ?? false) - Number(b.finding.isMinor ?? false) ||
    Number(tellsLess(a.finding)) - Number(tellsLess(b.finding)) ||
    // A Raft that has broken a rule often fails in further ways, which do not name the mistake.
    Number(breachOf(b.finding) !== undefined) - Number(breachOf(a.finding) !== undefined) ||
    a.seed - b.seed ||
    a.finding.seq - b.finding.seq ||
    byHeadline(a.finding, b.finding) ||
    ascending(kindOfViolation(a.finding), kindOfViolation(b.finding))
  );
}

/** One user has got the data of another. */
function isLeak({ property, rule }: Finding): boolean {
  return property === 'atomic-calls' && rule === 'other-users';
}

/** A trial of `atomicCalls()` knows the cause of a race at once, but has no timeline for a crash. */
function tellsLess({ property, subject }: Finding): boolean {
  return property === 'lost-updates' || (property !== 'atomic-calls' && subject !== undefined);
}
