/**
 * The pages of recorded histories, without a browser: they tell all without scripts, say what was left out,
 * and nobody's text is more than text.
 */
import { describe, expect, test } from 'vitest';
import { hostileTexts } from '../state/states.test-support.ts';
import { historiesHtml } from './histories-html.ts';
import { historyHtml } from './history-html.ts';
import type { HistoryPage, ShownOperation } from './history-page.ts';

const assets = { script: 'void 0;', scriptHash: 'sha256-x', style: '' };
const file = (page: HistoryPage): string => historyHtml(page, assets, { above: null });
/** The text between tags, with single spaces. */
const textOf = (page: string): string =>
  page
    .slice(page.indexOf('<body>'))
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ');

/** A write, and a read that does not see it. `text` replaces every text of the history. */
function staleRead(text: string | null = null): HistoryPage {
  const operation = (id: number, output: string, place: number): ShownOperation => ({
    id,
    process: id,
    host: -1,
    text: text ?? output,
    state: text ?? '3',
    place,
    fromUs: 2 * id,
    toUs: 2 * id + 1,
    when: `${2 * id}–${2 * id + 1}`,
    outcome: 'ok',
  });
  const odd = operation(1, 'read → null', 0);
  const all = [operation(0, 'write = 3', 1), odd];
  return {
    name: text ?? 'run.edn',
    state: 'not-linearizable',
    model: text ?? 'register',
    sentence: text ?? 'read → null by process 1 cannot be linearized',
    message: text ?? 'It found 3.',
    command: text ?? 'npx stormglass check run.edn',
    facts: [['cost', text ?? '7 states']],
    violation: {
      key: text ?? 'x',
      odd,
      possible: [text ?? '3'],
      smallest: all,
      smallestSize: 2,
      smallestText: (text ?? '{"history":1}').slice(0, 20_000),
      around: all,
      leftOut: { before: 99_998, after: 1 },
    },
    build: { version: '0.1.0', commit: 'abcdef012', node: '20.0.0' },
  };
}

test('a violation shows the verdict, possible and given answers, both histories, the command, and what was left out', () => {
  const page = textOf(file(staleRead()));
  for (const part of [
    'Not linearizable register',
    'read → null by process 1 cannot be linearized',
    'npx stormglass check run.edn',
    'Possible before it 3',
    'Observed read → null',
    '2 operations by themselves cannot be linearized',
    'Left out: 99,998 earlier operations and 1 later one.',
    '1 process 0 0–1 write = 3 3 ✕ process 1 2–3 read → null cannot be linearized',
    'cost 7 states',
  ]) {
    expect(page).toContain(part);
  }
});

test('a history that holds or is undecided gets a short page with the figures, and no red', () => {
  for (const state of ['linearizable', 'undecided'] as const) {
    const page = file({ ...staleRead(), state, violation: null });
    expect(page.slice(page.indexOf('<main'))).not.toMatch(/violation-mark|violated/);
    expect(textOf(page)).toContain('Figures cost 7 states');
  }
});

test('a history that was not kept has a sentence instead of the timeline', () => {
  const page = staleRead();
  const violation = { ...page.violation!, around: [] };
  expect(textOf(file({ ...page, violation }))).toContain('checked as it arrived, and was not kept');
});

describe('several histories', () => {
  const one = { name: 'run.edn', message: '', size: '4 operations (register)', href: null };

  test('are in one table with problems first, and link to their pages', () => {
    const page = historiesHtml(
      [
        { ...one, verdict: 'linearizable' },
        { ...one, name: 'bad.edn', verdict: 'not-linearizable', href: 'bad.edn.html' },
      ],
      assets,
    );
    expect(textOf(page)).toContain('2 histories: 1 not linearizable, 1 linearizable');
    expect(page).toContain('<a href="bad.edn.html">bad.edn</a>');
    expect(page.indexOf('bad.edn')).toBeLessThan(page.indexOf('run.edn'));
  });

  test('beyond a thousand are left out, and the page says how many', () => {
    const many = Array.from({ length: 1_200 }, () => ({ ...one, verdict: 'linearizable' }) as const);
    expect(textOf(historiesHtml(many, assets))).toContain('Left out: 200 more histories.');
  });
});

describe('texts of unknown origin', () => {
  const listed = (text: string): string =>
    historiesHtml([{ name: text, verdict: 'bad-input', message: text, size: '', href: null }], assets);
  const tags = (page: string): string[] =>
    [...page.matchAll(/<(\/?[a-z!][a-z0-9]*)/gi)]
      .map(([, name]) => name!)
      // Texts that are too long for their place have a tooltip. Blank ones, and labels without room, are left
      // out.
      .filter((name) => !/^\/?(span|text|p|code)$/.test(name));

  test.each(hostileTexts.map((one, i) => [i, one] as const))('%i stays text', (_, hostile) => {
    for (const make of [(text: string) => file(staleRead(text)), listed]) {
      const page = make(hostile);
      expect(tags(page)).toEqual(tags(make('plain')));
      expect(page).not.toMatch(/[\u0000-\u0008\u000e-\u001f\u202e]/);
      expect(page.length).toBeLessThan(80_000);
    }
  });
});
