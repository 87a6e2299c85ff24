/** A campaign as the document of `run --json` and `run --out`, and back. */
import { kindOfViolation } from '../../properties/finding.ts';
import { ignoredIn } from './counts/counters.ts';
import { isConsistent } from './counts/histogram.ts';
import { storedSmallest, withoutKnownSmallest } from './known-smallest.ts';
import { measures } from './counts/measures.ts';
import type { RunDocument, Unwritten } from './result.ts';
import { resultSchemaVersion } from './schema-versions.ts';
import { summaryOf } from './summary.ts';
import type { CampaignTally, ExplainedViolation, ScenarioTally, Trouble, ViolationKind } from './tally.ts';
import { campaignHash, shownRun } from './tally.ts';
import { uncheckedIn } from './unchecked.ts';
import { verdictOf } from './verdict.ts';
import { causeOf, commandOf, findingsOf, fingerprintsOf, type ListedFinding } from './findings.ts';
import { isCovered } from './left-to-try.ts';
import { kindOfDetail, sections } from '../layer.ts';
import { findingIn, storedFinding } from './stored-finding.ts';

type ScenarioDocument = RunDocument['scenarios'][number];
type ViolationRunDocument = ScenarioDocument['told'][number];
type TroubleDocument = RunDocument['failures'][number];

const bySeed = (a: { readonly seed: number }, b: { readonly seed: number }): number => a.seed - b.seed;
const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** The document of a campaign; violations by seed, scenarios in the order in which they were asked for. */
export function toRunDocument(campaign: CampaignTally): Unwritten<RunDocument> {
  const { version, commit, node, workers, complete, interrupted, first, seeds, shard, reproLost } = campaign;
  return {
    schema: resultSchemaVersion,
    version,
    commit,
    node,
    workers,
    verdict: verdictOf(campaign),
    covered: isCovered(campaign),
    summary: summaryOf(campaign.scenarios),
    findings: findingsOf(campaign).map(toListed),
    unseen: campaign.unseen,
    complete,
    isFallback: campaign.isFallback,
    interrupted,
    hash: campaignHash(campaign),
    first,
    seeds,
    shard,
    wallMs: Math.round(campaign.wallMs),
    scenarios: campaign.scenarios.map(toScenario),
    nondeterminism: toTroubles(campaign, campaign.nondeterminism),
    failures: toTroubles(campaign, campaign.failures),
    reproLost,
  };
}

function toListed(listed: ListedFinding): Unwritten<NonNullable<RunDocument['findings']>[number]> {
  const { number, status, harm, finding, seed, places } = listed;
  return {
    number,
    status,
    harm,
    check: finding.property,
    scenario: listed.scenario.about.name,
    seed,
    // The message must fit the cause and the command, which are those of the smallest run.
    message: (listed.status === 'warning' ? finding : shownRun(listed.kind).finding).message,
    places,
    cause: causeOf(listed),
    command: commandOf(listed),
    ...(finding.detail && kindOfDetail(finding)?.listed?.(finding.detail)),
    fingerprints: listed.status === 'warning' ? [] : fingerprintsOf(listed),
  };
}

/**
 * In the order of scenarios and seeds: that in which they were found depends on how a campaign was cut into
 * shards.
 */
function toTroubles({ scenarios }: CampaignTally, troubles: readonly Trouble[]): TroubleDocument[] {
  const place = new Map(scenarios.map((tally, i) => [tally.about.name, i]));
  return troubles
    .map(({ scenario, seed, message, trace }) => ({ scenario, seed, message, trace }))
    .sort((a, b) => (place.get(a.scenario) ?? 0) - (place.get(b.scenario) ?? 0) || bySeed(a, b));
}

function toScenario(tally: ScenarioTally): Unwritten<ScenarioDocument> {
  const { name, file, line, digest, minSeeds, properties, assumptions, families, test } = tally.about;
  const { firstSeed, planned, seeds, verified, troubled, events, hash, counts, unserved, measures } = tally;
  const { slowest, faults, touched, goalHits } = tally;
  const notChecked = uncheckedIn(tally);
  return {
    name,
    file,
    line,
    digest,
    firstSeed,
    planned,
    seeds,
    part: tally.part,
    lastSeed: tally.lastSeed,
    changed: tally.changed,
    isBaselineIdle: tally.isBaselineIdle,
    envFiles: tally.envFiles?.slice(),
    folders: tally.folders?.slice(),
    verified,
    troubled,
    minSeeds,
    properties,
    assumptions,
    families,
    ...Object.assign({}, ...sections.map(({ stored }) => stored?.write(tally))),
    optionalFaults: tally.about.optionalFaults,
    progressBoundUs: tally.about.progressBoundUs ?? null,
    goalSentences: tally.about.goalSentences ?? [],
    test,
    violations: tally.violations.toSorted(bySeed),
    told: tally.kinds.toSorted(inOrder).map((kind) => toKindDocument(kind, tally)),
    known: tally.known
      ?.toSorted(inOrder)
      .map((kind) => ({ ...toKindDocument(kind, tally), seeds: kind.seeds.toSorted((a, b) => a - b) })),
    undecided: tally.undecided.toSorted(bySeed),
    events,
    virtualMs: tally.virtualUs / 1000,
    elapsedMs: Math.round(tally.elapsedMs),
    hash,
    counts,
    counters: tally.counters,
    ...(notChecked.length > 0 && { notJudged: notChecked }),
    sample: tally.sample,
    suspicions: tally.warnings?.map((one) => ({
      ...one,
      finding: storedFinding(one.finding),
    })) as Unwritten<ScenarioDocument>['suspicions'],
    unserved,
    measures,
    slowest,
    faults,
    touched,
    goalHits,
    switchedOff: tally.switchedOff.toSorted((a, b) => byText(a.property, b.property)),
  };
}

function inOrder({ example: a }: ViolationKind, { example: b }: ViolationKind): number {
  return bySeed(a, b) || byText(kindOfViolation(a.finding), kindOfViolation(b.finding));
}

function toKindDocument(kind: ViolationKind, { counters }: ScenarioTally): Unwritten<ViolationRunDocument> {
  const whole = { ...toViolationRun(kind.example), identity: kind.identity };
  const smallest = storedSmallest(kind, counters);
  if (smallest?.shrunkFrom === undefined) return whole;
  return { ...whole, smallest: { ...toViolationRun(smallest), shrunkFrom: smallest.shrunkFrom } };
}

function toViolationRun(violation: ExplainedViolation): Unwritten<Omit<ViolationRunDocument, 'smallest'>> {
  const { seed, servers, hostNames, finding, timeline, explanation, isolation, secondRun, repro } = violation;
  return {
    seed,
    servers,
    hostNames,
    finding: storedFinding(finding) as Unwritten<ViolationRunDocument['finding']>,
    // JSON has no infinity.
    inForce: violation.inForce.map((fault) => ({
      ...fault,
      toUs: Number.isFinite(fault.toUs) ? fault.toUs : null,
    })),
    // Events may carry more than is reported.
    lastEvents: violation.lastEvents.map(({ seq, at, host, kind, text }) => ({ seq, at, host, kind, text })),
    story: timeline,
    explanation,
    isolation,
    secondRun,
    whyNotShrunk: violation.whyNotShrunk,
    repro,
  };
}

/**
 * The campaign of a document, as it was: what is reported of it reads the same.
 * @throws Error where a violation is reported of which no seed is listed, or the other way round, and where a
 *   measure contradicts itself.
 */
export function fromRunDocument(document: RunDocument): CampaignTally {
  const fileOf = (name: string): string | null =>
    document.scenarios.find((s) => s.name === name)?.file ?? null;
  const trouble = (one: TroubleDocument): Trouble => ({ ...one, file: fileOf(one.scenario) });
  const { version, commit, node, workers, first, seeds, shard, complete, interrupted } = document;
  return {
    version,
    commit,
    node,
    workers,
    first,
    seeds,
    shard,
    complete,
    interrupted,
    scenarios: document.scenarios.map(fromScenario),
    nondeterminism: document.nondeterminism.map(trouble),
    failures: document.failures.map(trouble),
    reproLost: document.reproLost,
    wallMs: document.wallMs,
    ...(document.isFallback && { isFallback: true }),
    ...(document.unseen !== undefined && { unseen: document.unseen }),
  };
}

function fromScenario(document: ScenarioDocument): ScenarioTally {
  const { name, file, line, digest, minSeeds, properties, assumptions, families, test } = document;
  const { faults, goalHits, goalSentences, progressBoundUs } = document;
  const kinds = document.told.map((reported) => fromKindDocument(reported, document));
  const lacksExample = document.violations.some((one) => exampleFindingOf(one, document) === undefined);
  if (lacksExample || kinds.some(({ seeds }) => seeds.length === 0)) {
    throw new Error(`the violations of ${name} that are told are not those that are listed`);
  }
  const odd = measures.find((measure) => !isConsistent(document.measures[measure]));
  if (odd !== undefined) throw new Error(`the counts of the measure "${odd}" of ${name} do not add up`);
  const { firstSeed, planned, seeds, verified, troubled, events, elapsedMs, hash, unserved } = document;
  const { switchedOff, slowest, violations, undecided } = document;
  const read = sections.map(({ stored }) => stored?.read(document as never));
  const { limits, ...ofLayers }: NonNullable<(typeof read)[number]> = Object.assign({}, ...read);
  return {
    about: {
      name,
      file,
      line,
      digest,
      minSeeds,
      properties,
      assumptions,
      families,
      optionalFaults: document.optionalFaults,
      ...ofLayers,
      test,
      goalSentences,
      progressBoundUs,
      faults: Object.keys(faults),
      goals: Object.keys(goalHits),
    },
    firstSeed,
    planned,
    seeds,
    ...(document.part !== undefined && { part: document.part }),
    ...(document.lastSeed !== undefined && { lastSeed: document.lastSeed }),
    ...(document.isBaselineIdle && { isBaselineIdle: true }),
    ...(document.changed !== undefined && { changed: document.changed }),
    verified,
    troubled,
    events,
    elapsedMs,
    hash,
    faults,
    goalHits,
    unserved,
    virtualUs: Math.round(document.virtualMs * 1000),
    touched: document.touched,
    counts: document.counts,
    counters: document.counters,
    ...(document.sample !== undefined && { sample: document.sample }),
    warnings: document.suspicions?.map((one) => ({
      ...one,
      finding: findingIn(one.finding),
    })) as ScenarioTally['warnings'],
    ...(limits !== undefined && { limits }),
    measures: document.measures,
    ...(document.envFiles !== undefined && { envFiles: document.envFiles }),
    ...(document.folders !== undefined && { folders: document.folders }),
    switchedOff,
    slowest,
    kinds,
    ...(document.known !== undefined && {
      known: document.known.map(({ seeds, ...one }) => ({ ...fromKindDocument(one, document), seeds })),
    }),
    violations,
    undecided,
  };
}

/** The finding that stands for a violation: that of its rule, or else another one of its property. */
function exampleFindingOf(
  violation: ScenarioDocument['violations'][number],
  { told: examples }: ScenarioDocument,
): ViolationRunDocument['finding'] | undefined {
  const findBy = (keyOf: typeof kindOfViolation): ViolationRunDocument | undefined =>
    examples.find(({ finding }) => keyOf(finding) === keyOf(violation));
  return (findBy(kindOfViolation) ?? findBy((one) => kindOfViolation({ ...one, rule: undefined })))?.finding;
}

function fromKindDocument(
  { smallest, identity, ...example }: ViolationRunDocument,
  scenario: ScenarioDocument,
): ViolationKind {
  return {
    property: example.finding.property,
    seeds: scenario.violations
      .filter((one) => exampleFindingOf(one, scenario) === example.finding)
      .map(({ seed }) => seed),
    ...withoutKnownSmallest({
      example: fromViolationRun(example, scenario),
      ...(smallest !== undefined && { smallest: fromViolationRun(smallest, scenario) }),
    }),
    ...(identity !== undefined && { identity }),
  };
}

function fromViolationRun(
  { story: timeline, ...reported }: Omit<ViolationRunDocument, 'smallest'>,
  { name, file, test, counters }: ScenarioDocument,
): ExplainedViolation {
  return {
    ...reported,
    ...(timeline !== undefined && { timeline }),
    scenario: name,
    file,
    test,
    ...ignoredIn(counters),
    finding: findingIn(reported.finding),
    inForce: reported.inForce.map((fault) => ({ ...fault, toUs: fault.toUs ?? Infinity })),
  };
}
