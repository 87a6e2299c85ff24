/** The lines of the summary for what runs have counted. */
import { counterKinds, type Counter, type SummaryLine } from '../layer.ts';
import type { CampaignTally, ScenarioTally } from '../result/tally.ts';
import { counted, hanging, label } from '../words/figures.ts';
import { oneLine } from '../words/visible-text.ts';

const ignoredTexts: Counter = {
  section: 'ignored',
  lines: (counts) =>
    Object.entries(counts).map(([whole, times]) => {
      const text = oneLine(whole, 120);
      return times === 0
        ? ['warning', `findings with the text "${text}" are ignored, but no finding had that text`]
        : ['ignored', `"${text}" ${counted(times, 'time')}`];
    }),
};

/** For a section whose keys are the texts of its lines. */
export function textsAs(name: string, lengthMax: number): NonNullable<Counter['lines']> {
  return (counts) => Object.keys(counts).map((text) => [name, oneLine(text, lengthMax)]);
}

export function counterLines({ scenarios }: CampaignTally): string[] {
  return scenarios.flatMap((tally) => {
    const whose = scenarios.length === 1 ? '' : `${tally.about.name}: `;
    return summaryLinesOf(tally).flatMap(([name, text]) =>
      hanging(label(name) + indentOf(text), whose + text.trim()),
    );
  });
}

/** If there are several scenarios, each line begins with the name of its own. */
export function linesOfEach(
  scenarios: readonly ScenarioTally[],
  linesOf: (tally: ScenarioTally) => readonly SummaryLine[],
): readonly SummaryLine[] {
  if (scenarios.length === 1) return linesOf(scenarios[0]!);
  return scenarios.flatMap((tally) =>
    linesOf(tally).map(([name, text]): SummaryLine => [name, `${tally.about.name}: ${text}`]),
  );
}

/** A line that belongs to the one above it begins with spaces. */
export function indentOf(text: string): string {
  return text.slice(0, text.length - text.trimStart().length);
}

/** Only the warnings, for a test that passes. */
export function warningLines(tally: ScenarioTally): string[] {
  return warningLinesOf(tally).flatMap(([, text]) =>
    hanging(label('warning'), `${tally.about.name}: ${text}`),
  );
}

export function warningLinesOf(tally: ScenarioTally): readonly SummaryLine[] {
  return summaryLinesOf(tally).filter(([name]) => name === 'warning');
}

/** The lines with which a short summary begins. @param most as in `Counter` */
export function leadingLinesOf(tally: ScenarioTally, most: number): readonly SummaryLine[] {
  const leading = counterKinds.filter(({ leadsSummary }) => leadsSummary);
  return summaryLinesOf(tally, leading, most);
}

function summaryLinesOf(
  tally: ScenarioTally,
  kinds: readonly Counter[] = [...counterKinds, ignoredTexts],
  most = Infinity,
): readonly SummaryLine[] {
  return kinds.flatMap((kind) => {
    const counts = tally.counters?.[kind.section];
    return counts === undefined ? [] : (kind.lines?.(counts, tally, most) ?? []);
  });
}
