import { expect, test } from 'vitest';
import type { Explanation } from '../timeline/explanation.ts';
import { formatExplanation } from './explanation.ts';

const step = (number: number, at: number, text: string) =>
  ({ number, seq: 1, at, node: 0, text, rule: 'object', place: 'src/shop.ts:3' }) as const;

test('both runs stand side by side within 80 columns, and a long request keeps its answer', () => {
  const long = `answered shop: SELECT ${'column_'.repeat(40)} FROM seats`;
  const explanation: Explanation = {
    outcome: 'condition',
    condition: 'It failed.',
    also: ['It also needs more.'],
    beside: {
      change: 'call B began 2 ms later',
      failing: [step(4, 1_000, `${long} → free`)],
      holding: [step(0, 3_000, `${long} → taken`), step(0, 4_000, 'printed: sold out')],
      more: { failing: 2, holding: 0 },
    },
    waits: [],
    runs: 20,
    isComplete: true,
  };
  const lines = formatExplanation(explanation, { servers: 1, hostNames: ['db'] }).flat();
  const column = (side: number): string => lines.map((line) => line.split('│')[side]?.trim() ?? '').join(' ');
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);
  expect(column(0)).toMatch(/step 4: db answered shop.* → free .*\(2 other steps not shown\)/);
  expect(column(1)).toMatch(
    /0.003 s db answered shop.* → taken \(shop.ts:3\) .*0.004 s db printed: sold out/,
  );
  expect(lines.slice(-2)).toEqual(['  cause        It failed.', '               It also needs more.']);
});
