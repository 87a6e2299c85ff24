/**
 * The fingerprints that release 0.5.0 gave a finding. Its repros name findings by them, and so do its known
 * findings whose repros are lost. So these rules must stay as they are.
 */
import type { Finding } from '../../../properties/finding.ts';
import { placesWithoutMistake, thrownAt, type RunWithTimeline } from '../../../reports/result/places.ts';
import { digestOf, relatedChecksOf } from './fingerprints.ts';
import type { SourceFiles } from './source-files.ts';

/** The start of a line without indentation: `function pay`, `const shop` or `app.post('/pay'`. */
const topLevelName = /^[\w$][^(={]*(?:\((['"`]).*?\1)?/;

export function formerIdOf(scenario: string, finding: Finding, sources: SourceFiles): string {
  const { property, rule = '', former, subject, topic = '' } = finding;
  const thrown = thrownAt(finding).flatMap((place) => nameOf(place, sources) ?? []);
  const withStableLines = (former?.subject ?? subject ?? topic).replaceAll(
    /(\S+):\d+/g,
    (place, file: string) => nameOf(place, sources) ?? file,
  );
  return digestOf([scenario, property, rule, thrown[0] ?? withStableLines]);
}

/** The findings with one of these match an entry with `formerCoverOf` as they did in 0.5.0. */
export function formerMatchesOf(
  run: RunWithTimeline & { readonly scenario: string },
  sources: SourceFiles,
): readonly string[] {
  const { finding, scenario } = run;
  const { property, data = '', former } = finding;
  const places = former === undefined ? placesWithoutMistake(run) : [former.place];
  const [line] = finding.id === undefined ? [] : places.flatMap((place) => nameOf(place, sources) ?? []);
  const byLine =
    line === undefined
      ? []
      : [
          digestOf([property, line, data]),
          ...relatedChecksOf(property).map((check) => digestOf([check, line])),
        ];
  return formerCoverOf([formerIdOf(scenario, finding, sources), ...byLine]);
}

/** They differ from today's fingerprints, so that only an entry without its repro matches by them. */
export function formerCoverOf(fingerprints: readonly string[]): readonly string[] {
  return fingerprints.map((one) => digestOf(['0.5.0', one]));
}

/** Null unless the line is in a file of the user. */
function nameOf(place: string, sources: SourceFiles): string | null {
  const found = sources.linesUpTo(place);
  if (found === null || found.isInPackage) return null;
  if (found.lines === null) return found.file;
  let outer = '';
  const names = found.lines.map((text) => {
    const name = topLevelName.exec(text)?.[0];
    if (name !== undefined) outer = /;\s*$/.test(text) ? '' : name;
    return `${outer}: ${text}`.replaceAll(/\s+/g, '');
  });
  return JSON.stringify([found.file, names.at(-1), names.filter((name) => name === names.at(-1)).length]);
}
