/** The story of docs/protocols/read-a-timeline.md is that of the run that it names. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { hostsOf } from '../../../properties/run/hosts.ts';
import type { ExplainedViolation } from '../../../reports/result/tally.ts';
import { formatViolation } from '../../../reports/terminal/why.ts';
import { style } from '../../../reports/words/style.ts';
import { bugs } from '../../raft/bugs/all.ts';
import { knownRun } from '../../raft/bugs/known-run.ts';
import { shrunkViolation } from '../../engine/replay/shrunk-repro.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { shrinkRepro } from '../../engine/shrink/shrink-repro.ts';
import { standardEventsMax } from '../../engine/shrink/limits.ts';

const page = readFileSync(new URL('../../../docs/protocols/read-a-timeline.md', import.meta.url), 'utf8');
const stories = [...page.matchAll(/^<!-- (whole run|shrunk run): (\S+) -->\n\n```text\n([\s\S]*?)^```$/gm)];
const storyOf = (kind: string, id: string): string | undefined =>
  stories.find((story) => story[1] === kind && story[2] === id)?.[3];

/** Without the commands at the end: readers do not have these repro files. */
function format(violation: ExplainedViolation): string {
  const lines = formatViolation(violation, style(false));
  return `${lines.slice(0, lines.findIndex((line) => line.startsWith('  Replay:')) - 1).join('\n')}\n`;
}

describe('docs/protocols/read-a-timeline.md', () => {
  const ids = [...new Set(stories.map(([, , id]) => id!))];

  test('tells a story', () => expect(ids).toHaveLength(1));

  test.each(ids)('tells the run of %s, before and after shrinking', (id) => {
    const { scenario, seed, plan, resolutions, finding } = knownRun(bugs.find((bug) => bug.id === id)!);
    const { inForce, lastEvents, story = [] } = runSeed(scenario, seed, { plan });
    const at = { scenario: scenario.name, file: null, repro: null };
    const whole = { ...hostsOf(plan.world), ...at, seed, finding, inForce, lastEvents, story };
    expect(format(whole)).toBe(storyOf('whole run', id));

    const shrunk = shrinkRepro(scenario, { plan, decisions: [], resolutions }, finding, {
      eventsMax: standardEventsMax,
      onSmaller: () => {},
      onProgress: () => {},
    });
    if (shrunk.answer !== 'shrunk') throw new Error(shrunk.answer);
    expect(format(shrunkViolation(at, shrunk, { seed, repro: null }, null))).toBe(storyOf('shrunk run', id));
  });
});
