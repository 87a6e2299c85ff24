import { expect, test } from 'vitest';
import type { Finding } from '../../../properties/finding.ts';
import { lostEntry } from '../../result/campaign.test-support.ts';
import type { ExplainedViolation } from '../../result/tally.ts';
import { style } from '../../words/style.ts';
import { formatShortFailure } from './short-failure.ts';

const sources = {
  find: (place: string) => ({ file: 'src/shop.ts', line: Number(place.split(':')[1]) }),
  textAt: (place: string) => `    code of ${place}`,
};

function shortOf(text: string, steps: number, more: Partial<Finding> = {}, deciding = -1): string[] {
  const run: ExplainedViolation = {
    scenario: 'shop',
    seed: 1,
    servers: 1,
    file: null,
    repro: 'shop-1.json',
    inForce: [],
    lastEvents: [],
    finding: { ...lostEntry, message: text, rule: 'assertion-failed', ...more },
    timeline: Array.from({ length: steps }, (_, i) => ({
      number: i + 1,
      seq: i,
      at: i * 1_000,
      node: 0,
      text,
      rule: 'object',
      ...(i === deciding && { decides: true }),
      place: `src/shop.ts:${i + 12}`,
    })),
    explanation: {
      outcome: 'condition',
      condition: 'long',
      cause: `Fails between shop.ts:12 and shop.ts:13. ${text}`,
      also: [],
      waits: Array.from({ length: steps }, () => ({ kind: 'call', node: 0, seq: 1, at: 1, text })),
      runs: 1,
      isComplete: true,
    },
  };
  return formatShortFailure(run, { ...sources, findAnywhere: sources.find }, style(false));
}

test('the cause comes first, then the lines that it names, the steps, and one command', () =>
  expect(shortOf('paid', 2).join('\n')).toBe(`✗ committed-durable — shop, seed 1
  paid
  Cause: Fails between shop.ts:12 and shop.ts:13. paid

  src/shop.ts:12
    11 | code of src/shop.ts:11
  > 12 | code of src/shop.ts:12
  > 13 | code of src/shop.ts:13

    0.000 s  n0 paid (shop.ts:12)
    0.001 s  n0 paid (shop.ts:13)
  Pending: n0 paid.
  Pending: n0 paid.

  Replay: npx stormglass replay shop-1.json`));

test.each(['word '.repeat(400), 'x'.repeat(5_000), 'a\nb\n'.repeat(99)])(
  'long texts fit into 30 lines: %#',
  (text) => {
    const lines = shortOf(text, 25);
    expect(lines.length).toBeLessThanOrEqual(30);
    expect(lines.filter((line) => line.length > 100 || line.includes('\n'))).toEqual([]);
    expect(lines.findIndex((line) => line.includes('Cause:'))).toBeLessThan(10);
    expect(lines.filter((line) => /^ +0\.\d+ s /.test(line)).length).toBeLessThanOrEqual(10);
  },
);

test.each([0, 24])('the deciding step is shown whole, also as step %i of 25', (deciding) => {
  const text = `${'word '.repeat(80)}${'x'.repeat(150)} was not synced`;
  const shown = shortOf(text, 25, {}, deciding).join(' ').replaceAll(/ +/g, ' ');
  expect(shown).toContain(
    `> 0.0${String(deciding).padStart(2, '0')} s n0 ${text} (shop.ts:${deciding + 12})`,
  );
});

test.each([0, 40])('the line about an edited account is never cut, with %i steps', (steps) => {
  const line = 'It needs an account that was changed in the simulated database: users.role = "warden".';
  const lines = shortOf('text', steps, {
    details: [...Array<string>(20).fill('a detail'), line],
    editLine: line,
  });
  expect(lines.filter((one) => one.includes(line))).toHaveLength(1);
  expect(lines.length).toBeLessThanOrEqual(30);
});
