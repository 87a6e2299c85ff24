/** Names findings so that the names stay the same in other seeds, and when lines move. */
import { createHash } from 'node:crypto';
import type { Finding } from '../../../properties/finding.ts';
import { isInSharedHelper, placesOf, thrownAt } from '../../../reports/result/places.ts';
import type { ExplainedViolation, Identity } from '../../../reports/result/tally.ts';
import type { SourceFiles } from './source-files.ts';

/** Checks that see one mistake from two sides. At one line, their findings are one. */
const relatedChecks: readonly (readonly string[])[] = [
  ['lost-updates', 'atomic-calls'],
  ['no-crashes', 'process-alive'],
  ['calls-end', 'calls-recover', 'handlers-end'],
];

/** Needs only the finding, so a run can tell its findings apart while it goes on. */
export function idOf(scenario: string, finding: Finding, sources: SourceFiles): string {
  const { property, rule = '', subject, topic = '' } = finding;
  const thrown = thrownAt(finding).flatMap((place) => sources.stableName(place) ?? []);
  const withStableLines = (subject ?? topic).replaceAll(
    /(\S+):\d+/g,
    (place, file: string) => sources.stableName(place) ?? file,
  );
  return digestOf([scenario, property, rule, thrown[0] ?? withStableLines]);
}

/** Adds the line, which for many findings only their timeline knows. */
export function identityOf(
  run: Pick<ExplainedViolation, 'scenario' | 'finding' | 'servers' | 'story'>,
  sources: SourceFiles,
): Identity {
  const { finding } = run;
  const { property, data = '', id = idOf(run.scenario, finding, sources) } = finding;
  const places = placesOf(run).filter((place) => sources.find(place) !== null);
  const inCode = places.map((place) => sources.find(place)!);
  const line = places.length === 0 || isInSharedHelper(finding) ? null : sources.stableName(places[0]!);
  // Without an id, one kind has all violations of a property. The line of one must not excuse the others.
  if (line === null || finding.id === undefined) return { places: inCode, fingerprints: [id], matches: [id] };
  const own = [id, digestOf([property, line, data])];
  // Related checks name their data differently, so they find each other by the line alone.
  const related = relatedChecks.find((checks) => checks.includes(property)) ?? [];
  const byLine = (check: string): string => digestOf([check, line]);
  return {
    places: inCode,
    fingerprints: related.length === 0 ? own : [...own, byLine(property)],
    matches: [...own, ...related.filter((check) => check !== property).map(byLine)],
  };
}

function digestOf(parts: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 12);
}
