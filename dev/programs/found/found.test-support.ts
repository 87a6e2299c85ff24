import { timelineSentence } from '../../../reports/timeline/step.ts';
import { formatViolation } from '../../../reports/terminal/why.ts';
import { style } from '../../../reports/words/style.ts';
import { explainRun } from '../../../scenarios/programs/explain/explain-run.ts';
import type { Scenario } from '../../../scenarios/backends/index.ts';
import { inMacrotask, runSeed } from '../../../scenarios/backends/index.ts';
import { shrunkViolation } from '../../../scenarios/engine/replay/shrunk-repro.ts';
import { standardEventsMax } from '../../../scenarios/engine/shrink/limits.ts';
import { shrinkRepro } from '../../../scenarios/engine/shrink/shrink-repro.ts';
import { formatShortFailure } from '../../../reports/terminal/short/short-failure.ts';
import { SourceFiles } from '../../../scenarios/engine/sources/source-files.ts';

export async function scenarioOf(service: string): Promise<Scenario> {
  return ((await import(`./${service}/${service}.scenario.mjs`)) as { default: Scenario }).default;
}

/** Shrinks and explains a seed as `stormglass run` does. Null if it holds. */
export async function explainedSeed(scenario: Scenario, seed: number) {
  const first = await inMacrotask(() => runSeed(scenario, seed, { findIsolation: false }));
  const [finding] = first.findings;
  if (finding === undefined) return null;
  const run = { plan: scenario.plan(seed), decisions: [], resolutions: [] };
  const onProgress = () => {};
  const options = {
    eventsMax: standardEventsMax,
    isNew: true,
    calls: first.calls,
    onSmaller() {},
    onProgress,
  };
  const shrunk = await inMacrotask(() => shrinkRepro(scenario, run, finding, options));
  if (shrunk.answer !== 'shrunk') throw new Error(`seed ${seed} was not shrunk: ${shrunk.answer}`);
  const explained = (await inMacrotask(() =>
    explainRun(scenario, shrunk.smallest.run, finding, { onProgress }),
  ))!;
  const about = { scenario: scenario.name, file: null };
  const violation = shrunkViolation(about, { ...shrunk, explained }, { seed, repro: null }, null);
  const deciding = explained.timeline.find(({ decides }) => decides === true);
  const shortLines = formatShortFailure(violation, new SourceFiles(scenario.system.folders), style(false));
  return {
    ...explained,
    firstTimeline: first.timeline!,
    decides: deciding === undefined ? null : timelineSentence(deciding, violation),
    terminal: inOneLine(formatViolation(violation, style(false))),
    short: inOneLine(shortLines),
    shortLines,
  };
}

export async function firstExplained(scenario: Scenario, from = 1) {
  for (let seed = from; seed < from + 20; seed += 1) {
    const explained = await explainedSeed(scenario, seed);
    if (explained !== null) return explained;
  }
  throw new Error('every seed holds');
}

/** Without the folder of the service. */
function inOneLine(lines: readonly string[]): string {
  return lines
    .join(' ')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/\S*programs\/found\/\w+\//g, '');
}
