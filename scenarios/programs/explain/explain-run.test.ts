/** Each kind of experiment, on a small service with that kind of mistake. */
import { expect, test } from 'vitest';
import { explained, call } from './explain-run.test-support.ts';

test('two calls that overlap: the condition names the read and the write', async () => {
  const { condition, decides, beside } = await explained(
    { operations: [call('count', 100), call('count', 105, 1)] },
    { check: 'countsTwo' },
  );
  expect(condition).toMatch(
    /^The scenario failed in (\d+) of \1 runs in which store got GET \/n for call B \(api.mjs:3\) shortly before store got PUT \/n\/1 for call A \(api.mjs:4\), and in 0 of \d+ /,
  );
  expect(decides).toEqual([expect.stringMatching(/^\[B\] store got from api: GET \/n/)]);
  expect(beside!.change).toMatch(/^call B began 1\d(\.\d)? ms later$/);
  expect(beside!.holding.at(-1)!.text).toBe('found nothing wrong in countsTwo()');
});

test('a plain mistake: neither a fault nor another call decides', async () => {
  // Some changes of this crash would only keep the failing call from its assertion.
  const faults = [{ fault: 'crash', atMs: 20, forMs: 30, hosts: ['api'] }];
  const { outcome, decides } = await explained({
    operations: [call('count', 100), call('wrong', 105, 1)],
    faults,
  });
  expect([outcome, decides]).toEqual(['no-race', []]);
});

test('a budget that ends claims nothing', async () => {
  const found = await explained(
    { operations: [call('count', 100), call('count', 105, 1)] },
    { check: 'countsTwo', runsMax: 4 },
  );
  expect(found).toMatchObject({ outcome: 'open', runs: 4, isComplete: false, decides: [] });
  expect(found.condition).toMatch(/^The search for a cause ended after 4 runs/);
});
