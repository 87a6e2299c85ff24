import { expect, test } from 'vitest';
import { campaign, outcome } from '../../result/campaign.test-support.ts';
import type { Counters } from '../../result/counts/counters.ts';
import { exitCodes } from '../../result/exit-codes.ts';
import { verdictOf } from '../../result/verdict.ts';
import { style } from '../../words/style.ts';
import { counterLines } from '../../terminal/counter-lines.ts';
import { formatShortEnd } from '../../terminal/short/short-summary.ts';

const triedWith = (counters: Counters): string =>
  formatShortEnd(campaign([{ ...outcome(1), counters }]), style(false), {
    traces: false,
    listsUntried: false,
  }).join('\n');

test('a function that was not called does not look like one that has failed', () => {
  expect(triedWith({ calls: { 'ok pay': 3, 'ok refund': 0 } })).toMatch(
    /1 of 2 functions in the workload succeeded at least once; 1 function not\s+called\n/,
  );
  expect(triedWith({ calls: { 'ok pay': 3, 'fail refund': 1 } })).not.toContain('not called');
});

test('beside locks, calls that fail without any fault are counted, and those that threw get a warning', () => {
  const failed = { 'info work': 11, 'fail find': 2 };
  const counters = { calls: { 'ok work': 49, 'ok find': 8, ...failed }, 'failed-without-faults': failed };
  expect(triedWith(counters)).not.toContain('without any fault');
  const tally = campaign([{ ...outcome(1), counters: { ...counters, notes: { 'lock.acquired': 49 } } }]);
  const short = formatShortEnd(tally, style(false), { traces: false, listsUntried: false }).join('\n');
  expect(short).toContain('warning  11 of 60 calls of work() failed although no fault had been injected');
  expect(short).toContain('See the warning.');
  expect(short).toMatch(/; 13 calls failed\s+without any fault\n/);
  expect(counterLines(tally).join('\n')).toContain('13 of 70 calls failed without any fault');
});

test('the number of pairs may grow while a kind of experiment has had no seed', () => {
  const pairs = { 'atomic-pairs': { a: 1 } };
  expect(triedWith({ ...pairs, experiments: { trials: 1, sweep: 0 } })).toContain(
    '1 of 1 race or fault test (later seeds may add more)\n',
  );
  expect(triedWith({ ...pairs, experiments: { trials: 1, sweep: 1 } })).toContain(
    '1 of 1 race or fault test\n',
  );
});

const discovered: Counters = {
  writes: { 'login POST /login': 0, 'refused POST /a': 0, 'refused POST /b': 0, 'refused POST /c': 0 },
  calls: { 'ok POST /login': 3, 'ok POST /a': 0 },
  'discovered-warnings': { 'The search ended early.': 0 },
  'discovered-edits': { 'It has set users.role = "warden".': 0 },
  'discovered-requests': Object.fromEntries(
    [
      {
        route: 'POST /c',
        cause: 'values',
        message: `400 ${'long '.repeat(99)}`.trim(),
        line: 'app.js:20',
        rank: 0,
      },
      { route: 'POST /a', cause: 'role', message: '403 No', line: 'app.js:9', rank: 1 },
      { route: 'POST /b', cause: 'role', message: '403 No', line: 'app.js:9', rank: 2 },
    ].map((refusal) => [JSON.stringify(refusal), 0]),
  ),
  discovered: { '1 of 4 writes works.': 0 },
};

test('the writes of discovered() come first, then the causes, the edits and the warnings', () => {
  const tally = campaign([1, 2].map((seed) => ({ ...outcome(seed), counters: discovered })));
  const lines = formatShortEnd(tally, style(false), { traces: false, listsUntried: false });
  expect(lines.slice(0, 11)).toEqual([
    '  writes   1 of 4 writes works.',
    '  untested These routes refused every user that Stormglass could log in (2):',
    '           · POST /a: 403 No (app.js:9)',
    '             The same happened to POST /b.',
    '  untested These routes refused the values of the request, or the state of the data (1):',
    expect.stringContaining('· POST /c: 400 long'),
    expect.stringContaining('long long'),
    expect.stringContaining('long long'),
    expect.stringMatching(/… \(app.js:20\)$/),
    '  accounts It has set users.role = "warden".',
    '  warning  The search ended early.',
  ]);
  expect(exitCodes[verdictOf(tally)]).toBe(4);
  expect(lines.join('\n')).not.toContain('not called');
  expect(lines.join('\n')).toContain(
    'Coverage not met: none of its 3 writes works, apart from sign-up and login',
  );
});
