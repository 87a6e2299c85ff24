import { tmpdir } from 'node:os';
import { describe, expect, test } from 'vitest';
import type { Observation } from '../../../core/observe.ts';
import { bugs } from '../../bugs/all.ts';
import { plant } from '../../bugs/bug.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import type { Scenario } from '../../engine/author/scenario.ts';
import { runCommand } from '../tests/installed-package.test-support.ts';
import { Narrator } from './narrator.ts';
import type { Line } from './narrator.ts';
import { demonstration } from './script.ts';

function reported(seed: number, change: (play: Scenario) => Scenario = (play) => play) {
  const lines: Line[] = [];
  const narrator = new Narrator((_, line) => lines.push(line));
  const observed = new Set<Observation>();
  const play = change(demonstration([narrator.goal]));
  const all = {
    id: 'all',
    sentence: 'Everything is kept.',
    assumes: [],
    needs: 'nothing' as const,
    watch: () => ({
      on: Object.fromEntries(lineKinds.map((kind) => [kind, (o: Observation) => void observed.add(o)])),
    }),
  };
  const result = runSeed({ ...play, properties: [all, ...play.properties] }, seed);
  return { lines, chapters: narrator.chapters, observed, result };
}

/** The kinds of observations that a timeline may describe. */
const lineKinds = [
  ...['campaigned', 'voted', 'leaderElected', 'steppedDown', 'logTruncated', 'entryAppended', 'committed'],
  ...['snapshotTaken', 'snapshotRestored', 'crashed', 'recovered', 'completed', 'paused', 'resumed'],
  ...[
    'lockGranted',
    'lockQueued',
    'lockFreed',
    'fenceChecked',
    'barrierArrived',
    'barrierTripped',
    'barrierBroken',
    'siblingsWritten',
  ],
];

describe('the command', () => {
  test('prints each chapter and each line of the run, and then the verdict', async () => {
    const { code, out, err } = await runCommand(tmpdir(), ['consensus']);
    const { chapters, lines } = reported(1);
    const titles = chapters.map(({ title }) => title);
    expect(out.split('\n').filter((line) => titles.includes(line))).toEqual(titles);
    expect(out.match(/^ +\d+\.\d{3} s /gm)).toHaveLength(lines.length);
    const unwrapped = out.replace(/\s+/g, ' ');
    for (const { host, text } of lines) expect(unwrapped).toContain(`${host} ${text}`);
    expect(unwrapped).toContain(`${lines.at(-1)?.text} Passed:`);
    expect({ code, err }).toEqual({ code: 0, err: '' });
  });

  test('prints the step that a planted bug gets wrong', async () => {
    const { code, out } = await runCommand(tmpdir(), ['consensus', '--plant', 'no-fence']);
    expect(out).toMatch(/APPLIES A STALE WRITE[^]*Violated: no-stale-write/);
    expect(code).toBe(1);
  });
});

describe('the demonstration', () => {
  test('has every chapter, and violates nothing', () => {
    const { chapters, result } = reported(1);
    expect(result.findings).toEqual([]);
    expect(chapters.map(({ title }) => title)).toEqual([
      'A leader is elected',
      'An entry is replicated',
      'The leader dies, and another takes over',
      'A replica was down for too long, and gets a snapshot',
      'A lock holder is paused until its lease has expired',
      'Barriers: full, partial, timed, cascading',
      'Concurrent writes, under each strategy',
    ]);
    for (const { title, lines } of chapters) expect(lines.length, title).toBeGreaterThan(3);
  });

  test.each([1, 7, 42])('of seed %i has only terms, indexes and tokens that were observed', (seed) => {
    const { lines, observed } = reported(seed);
    for (const { of, text } of lines) {
      expect(observed.has(of), text).toBe(true);
      const lastIndex = of.kind === 'recovered' ? of.base + of.terms.length : null;
      const numbers = JSON.stringify([of, lastIndex]).match(/\d+/g) ?? [];
      const spoken = [...text.matchAll(/(?:token|term|index|entry|entries|generation) (\d+)/g)].map(
        (match) => match[1],
      );
      expect(numbers, text).toEqual(expect.arrayContaining(spoken));
    }
  });

  test('shows that a write with a stale token is refused', () => {
    const { lines } = reported(1);
    const refused = lines.find(({ of }) => of.kind === 'fenceChecked' && !of.passed)!;
    const { token, current } = refused.of as { token: number; current: number };
    expect(token).toBeLessThan(current);
    const granted = lines.flatMap(({ of }) => (of.kind === 'lockGranted' ? [of.token] : []));
    expect(granted).toEqual([token, current]);
    expect(
      lines.some(
        ({ text }) =>
          text === `learns that token ${token} is stale, so its value "by c0, who slept" was not written`,
      ),
    ).toBe(true);
  });

  test('with the bug no-fence shows the stale write, and the violation', () => {
    const { lines, result } = reported(1, (play) =>
      plant(
        play,
        bugs.find(({ id }) => id === 'no-fence')!,
      ),
    );
    expect(lines.at(-1)?.text).toMatch(
      /^APPLIES A STALE WRITE with token \d+, although the current token is \d+$/,
    );
    expect(result.findings.map(({ property }) => property)).toEqual(['no-stale-write']);
  });

  test('depends only on the seed', () => {
    const texts = (seed: number): string[] =>
      reported(seed).lines.map(({ atUs, host, text }) => `${atUs} ${host} ${text}`);
    expect(texts(3)).toEqual(texts(3));
    expect(texts(3)).not.toEqual(texts(4));
  });
});
