import { expect, test } from 'vitest';
import { renewedExcerpt } from './captures.test-support.ts';

const output = `✗ isPaid — shop, seed 2

  timeline         1  0.010 s  client-1 called pay()
                2  0.011 s  shop ran a timer
  decides       3  0.012 s  bank got from shop: POST /charges,
                            and did not answer
                4  0.013 s  shop printed: sorry
                5  0.014 s  client-1 found: not paid

  Replay:      npx stormglass replay shop-2.json
`;

test('a renewed capture keeps its gaps, and takes new steps and wrapped lines', () => {
  const old = `✗ isPaid — shop, seed 1
…
  decides       2  0.020 s  bank got from shop: POST /charges
                3  0.030 s  client-1 found: not paid
…
`;
  const lines = output.split(/^/m);
  expect(renewedExcerpt(old, output)).toBe([lines[0], '…\n', ...lines.slice(4, 8), '…\n'].join(''));
});

test('a capture is not renewed from output that has nothing in common with it', () =>
  expect(() => renewedExcerpt('All held\n', output)).toThrow('nothing like this'));
