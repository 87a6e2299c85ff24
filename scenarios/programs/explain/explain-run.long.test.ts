/** These tests take too long for `explain-run.test.ts`. */
import { expect, test } from 'vitest';
import { explained, call } from './explain-run.test-support.ts';

test('one call whose requests race is no plain mistake', async () => {
  const { outcome, condition } = await explained(
    { operations: [call('twice', 100)] },
    { check: 'countsTwo' },
  );
  expect(outcome).toBe('condition');
  expect(condition).toMatch(/store got GET \/n for call \w .* before store got PUT \/n\/1 for call \w/);
});

test('a crash: both ends of its window', async () => {
  const faults = [{ fault: 'crash', atMs: 130, forMs: 200, hosts: ['api'] }];
  const { condition, decides } = await explained(
    { operations: [call('move', 100)], faults },
    { check: 'movesAll' },
  );
  expect(condition).toBe(
    'The scenario failed in 8 of 8 runs in which api crashed after it sent PUT /from/1 (api.mjs:4) and before it sent PUT /to/1 (api.mjs:4), and in 0 of 8 in which the fault came later.',
  );
  expect(decides).toEqual([expect.stringMatching(/^api crashed, and stayed down for 200 ms/)]);
});

test('the only fault is the cause, also if there are too few runs for its window', async () => {
  const faults = [{ fault: 'crash', atMs: 130, forMs: 200, hosts: ['api'] }];
  const { condition } = await explained(
    { operations: [call('move', 100)], faults },
    { check: 'movesAll', runsMax: 8 },
  );
  expect(condition).toMatch(
    /^The scenario failed in 3 of 3 runs in which api crashed at .* 0 of 3 in which that did not/,
  );
});

test('a pause: how long it must last', async () => {
  const faults = [{ fault: 'pause', atMs: 99, forMs: 800, hosts: ['store'] }];
  const { condition, also } = await explained({ operations: [call('patient', 100)], faults });
  expect(condition).toMatch(
    /^The scenario failed in 8 of 8 runs in which store paused for 800 ms, .* and in 0 of 8 in which the fault lasted 2\d\d ms\.$/,
  );
  expect(also).toEqual([
    expect.stringMatching(/failed if the fault lasted 3\d\d ms, and passed with (2\d\d|30\d) ms/),
  ]);
});

test('a stub that answers well', async () => {
  const { condition } = await explained({ operations: [call('charge', 100)] });
  expect(condition).toBe(
    'The scenario failed in 8 of 8 runs in which bank failed POST /charges (api.mjs:10), and in 0 of 8 in which bank responded normally.',
  );
});

test('a fault that only makes a client late for its next call does not decide', async () => {
  const { outcome, decides } = await explained({
    operations: [call('move', 100), call('isUnset', 101), call('set', 300, 1)],
    faults: [{ fault: 'pause', atMs: 99, forMs: 400, hosts: ['api'] }],
  });
  expect([outcome, decides]).toEqual(['no-race', []]);
});
