/** The timeline of docs/testbed/read-a-failure.md is that of the run that it names. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { ExplainedViolation } from '../../reports/result/tally.ts';
import { formatProtocolFailure, screenLines } from '../../reports/terminal/protocol-failure.ts';
import { style } from '../../reports/words/style.ts';
import { bugs } from '../../scenarios/bugs/all.ts';
import { knownRun } from '../../scenarios/bugs/known-run.ts';
import { shrunkViolation } from '../../scenarios/engine/replay/shrunk-repro.ts';
import { shrinkRepro } from '../../scenarios/engine/shrink/shrink-repro.ts';
import { standardEventsMax } from '../../scenarios/engine/shrink/limits.ts';

const page = readFileSync(new URL('../../docs/testbed/read-a-failure.md', import.meta.url), 'utf8');
const [, id, shown] = /^<!-- shrunk run: (\S+) -->\n\n```text\n([^]*?)^```$/m.exec(page)!;

/** Without the commands at the end: readers do not have these repro files. */
function format(violation: ExplainedViolation): string {
  const lines = formatProtocolFailure(violation, screenLines, style(false));
  return `${lines.slice(0, lines.findIndex((line) => line.startsWith('  Replay:')) - 1).join('\n')}\n`;
}

test('the page shows the smallest run of its bug', () => {
  const { scenario, seed, plan, resolutions, finding } = knownRun(bugs.find((bug) => bug.id === id)!);
  const at = { scenario: scenario.name, file: null, repro: null };
  const shrunk = shrinkRepro(scenario, { plan, decisions: [], resolutions }, finding, {
    eventsMax: standardEventsMax,
    onSmaller: () => {},
    onProgress: () => {},
  });
  if (shrunk.answer !== 'shrunk') throw new Error(shrunk.answer);
  expect(format(shrunkViolation(at, shrunk, { seed, repro: null }, null))).toBe(shown);
});
