/** Names findings. The names stay the same in other seeds, when lines move, and when routes are added. */
import { IN_QUEUE, type Mistake } from '../../../properties/data/mistake.ts';
import type { Finding } from '../../../properties/finding.ts';
import { earlierFingerprintsOf, type Naming } from '../../../reports/migrations/fingerprints.ts';
import { mistakeOf, placesOf, placesWithoutMistake, thrownAt } from '../../../reports/result/places.ts';
import type { ExplainedViolation, Identity } from '../../../reports/result/tally.ts';
import { digestOf, relatedChecksOf } from './fingerprints.ts';
import type { SourceFiles } from './source-files.ts';
import { stableName, withStableNames } from './stable-name.ts';
import { kindOfDetail, treatmentOf } from '../../../reports/layer.ts';
import { detailOf } from '../../../properties/finding.ts';

type Run = Pick<ExplainedViolation, 'scenario' | 'finding' | 'servers' | 'timeline'>;
type Names = Pick<Identity, 'fingerprints' | 'matches'>;

/** The engine throws these at the line that is wrong. A helper throws others for a mistake of its caller. */
const ENGINE_ERROR = /\b(Type|Reference|Range|Syntax)Error\b/;
const GO_RUNTIME_ERROR = /runtime error|nil map|closed channel/;

/** Needs only the finding, so a run can tell its findings apart while it goes on. */
export function idOf(scenario: string, finding: Finding, sources: SourceFiles): string {
  const { property, rule = '', subject, topic = '', variant = '' } = finding;
  const raftRule = detailOf(finding, 'raft')?.raftRule;
  const thrown = thrownLinesOf(finding, sources);
  return digestOf([
    scenario,
    property,
    rule,
    ...(thrown.length > 0
      ? thrown
      : [subject ?? topic, variant].map((text) => withStableNames(text, sources))),
    ...(raftRule === undefined ? [] : [raftRule]),
  ]);
}

function isHang({ rule, variant }: Finding): boolean {
  return rule === 'never-ends' && variant !== undefined;
}

/** Adds the lines, which for many findings only their timeline knows. */
export function identityOf(run: Run, sources: SourceFiles): Identity {
  const { fingerprints, matches } = namesOf(run, sources);
  const places = { ofMistake: mistakeOf(run)?.lines, others: placesWithoutMistake(run) };
  const earlier = earlierFingerprintsOf(run.finding, places, namingIn(run.scenario, sources));
  return {
    places: placesOf(run).flatMap((place) => sources.find(place) ?? []),
    fingerprints: [...new Set(fingerprints)],
    matches: [...new Set([...matches, ...earlier])],
  };
}

function namingIn(scenario: string, sources: SourceFiles): Naming {
  const stable = (place: string): string => withStableNames(place, sources);
  return {
    scenario,
    digestOf,
    idOf: (finding) => idOf(scenario, finding, sources),
    stableName: (place) => stableName(place, sources),
    matchesAt: (property, places) => namesAt(property, places.map(stable), '').matches,
  };
}

function namesOf(run: Run, sources: SourceFiles): Names {
  const { scenario, finding } = run;
  const { property, rule = '', detail, id = idOf(scenario, finding, sources) } = finding;
  const { data = '' } = treatmentOf(finding);
  const onlyId = { fingerprints: [id], matches: [id] };
  // All lost folders of a scenario are one finding, whichever host and property they hit.
  if (detail?.kind === 'lost-folder') return onlyId;
  if (detail?.kind === 'raft') return namesInRaft(scenario, detail.raftRule, id);
  const ofLayer = detail && kindOfDetail(finding)?.names?.(detail, finding, namingIn(scenario, sources));
  if (ofLayer !== undefined) return ofLayer;
  // Without an id, one kind has all violations of a rule. The line of one must not excuse the others.
  if (finding.id === undefined && finding.mistake === undefined) return onlyId;
  const mistake = mistakeOf(run);
  if (mistake !== undefined) {
    const lines = mistake.lines.map((line) => withStableNames(line, sources));
    if (isHang(finding)) return namesOfHang(finding, lines, id);
    const { fingerprints, matches } =
      mistake.data.length > 0 ? namesOfRace(finding, lines, mistake) : namesAt(property, lines, data);
    // Two mistakes may have one id. It counts only for a finding whose timeline a time limit has cut off.
    return { fingerprints: [...fingerprints, id], matches };
  }
  const thrown = thrownLinesOf(finding, sources);
  const own = placesOf(run).filter((place) => sources.find(place) !== null);
  const lines = thrown.length > 1 ? thrown : own.slice(0, 1).map((place) => stableName(place, sources));
  const { fingerprints = [], matches = [] } = lines.length === 0 ? {} : namesAt(property, lines, data, rule);
  return { fingerprints: [id, ...fingerprints], matches: [id, ...matches] };
}

/**
 * Violations in a program's Raft are the same if they follow from the same broken rule of Raft, whichever
 * property has noticed it.
 */
function namesInRaft(scenario: string, raftRule: string, id: string): Names {
  const fingerprints = raftRule === 'unknown' ? [id] : [digestOf([scenario, 'raft', raftRule]), id];
  return { fingerprints, matches: fingerprints };
}

/**
 * Hangs are the same if their handler and their last step are. Those in the queue of a pool are the same at
 * any step, and by their id also in any function. Related checks know only the handler.
 * @param lines the handler, then those of the last step
 */
function namesOfHang(
  { property, topic = '', variant }: Finding,
  lines: readonly string[],
  id: string,
): Names {
  const handler = lines.slice(0, 1);
  const isBeforeServer = topic.includes(' to ');
  const inQueue = [digestOf([property, IN_QUEUE, ...handler]), ...(isBeforeServer ? [id] : [])];
  const own = [digestOf([property, 'waits', ...lines]), ...(variant === IN_QUEUE ? inQueue : [])];
  const byHandler = (check: string): string => digestOf([check, ...handler]);
  return {
    fingerprints: [...own, byHandler(property), id],
    matches: [...own, ...relatedChecksOf(property).map(byHandler)],
  };
}

/**
 * Races are the same if their lines, their tables and their columns are. `lostUpdates()` sees only one
 * column, so the two checks meet by that.
 */
function namesOfRace({ property, rule = '' }: Finding, lines: readonly string[], { data }: Mistake): Names {
  const own = digestOf([property, rule, ...lines, ...data]);
  const seenBy = (check: string): readonly string[] =>
    rule === 'half-done' ? [] : data.map((column) => digestOf([check, ...lines, column]));
  return {
    fingerprints: [own, ...seenBy(property)],
    matches: [own, ...relatedChecksOf(property).flatMap(seenBy)],
  };
}

/**
 * Related checks name their data differently, so they find each other by the lines alone.
 * @param rule keeps two rules apart at one line. A fingerprint without it covers both
 */
function namesAt(property: string, lines: readonly string[], data: string, rule?: string): Names {
  const ofAnyRule = digestOf([property, ...lines, data]);
  const own = rule === undefined ? ofAnyRule : digestOf([ofAnyRule, rule]);
  const related = relatedChecksOf(property);
  const byLines = (check: string): string => digestOf([check, ...lines]);
  return {
    fingerprints: related.length === 0 ? [own] : [own, byLines(property)],
    matches: [own, ofAnyRule, ...related.map(byLines)],
  };
}

function thrownLinesOf(finding: Finding, sources: SourceFiles): readonly string[] {
  const thrown = thrownAt(finding);
  if (thrown[0]?.includes('.go:') === true) return panicLinesOf(finding, thrown, sources);
  const needsCaller = finding.property === 'no-crashes' && !ENGINE_ERROR.test(finding.message);
  const own = thrown.filter((place) => sources.find(place) !== null);
  return own.slice(0, needsCaller ? 2 : 1).map((place) => stableName(place, sources));
}

/**
 * The lines of Go's modules count, too, because most panics of a Raft are in its library. A helper such as
 * `must(err)` ends a program for a mistake of its caller. There are always two lines, so that no other is
 * used.
 */
function panicLinesOf(
  { message }: Finding,
  thrown: readonly string[],
  sources: SourceFiles,
): readonly string[] {
  const [first = '', caller = ''] = thrown.map((place) => stableName(place, sources));
  return [first, GO_RUNTIME_ERROR.test(message) ? '' : caller];
}
