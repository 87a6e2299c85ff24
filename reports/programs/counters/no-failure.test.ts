import { expect, test } from 'vitest';
import { campaign, lostEntry, outcome } from '../../result/campaign.test-support.ts';
import type { Counters } from '../../result/counts/counters.ts';
import { verdictOf } from '../../result/verdict.ts';
import { verdictSentence } from '../../terminal/terminal.ts';

function verdictWith(counters: Counters, lastSeed?: number): string {
  const tally = campaign([1, 2].map((seed) => ({ ...outcome(seed), counters, lastSeed })));
  expect(verdictOf(tally)).toBe('held');
  return verdictSentence(tally);
}

test('"Passed" needs all pairs, and a success of each function', () =>
  expect(verdictWith({ pairs: { a: 1 }, calls: { 'ok pay': 1 } }, 9)).toMatch(/^Passed: /));

test('an ignored finding is no pass', () =>
  expect(verdictWith({ ignored: { late: 1 } })).toMatch(/^All but the ignored findings passed: /));

test('pairs that are left come with the time that they take', () =>
  expect(verdictWith({ pairs: { a: 1, b: 0 }, 'atomic-pairs': { c: 0 } }, 6)).toMatch(
    /^No failure so far: .* 2 of 3 race and fault tests are left\. To try the rest, which takes 4 more runs: .*--until-covered/,
  ));

test('a pair whose seed has run could not be tried', () =>
  expect(verdictWith({ pairs: { a: 0 } }, 2)).toMatch(
    /^No failure so far: .* 1 race or fault test could not be completed/,
  ));

test('a kind of experiment without a seed is left, also if all known pairs were tried', () =>
  expect(verdictWith({ 'atomic-pairs': { a: 1 }, experiments: { trials: 1, sweep: 0 } })).toMatch(
    /^No failure so far: .* Not tried yet: the fault sweep\. To try the rest: .*--until-covered/,
  ));

test('a random fault without a seed is left, also if other random faults had theirs', () =>
  expect(verdictWith({ experiments: { faults: 1 }, storms: { crashes: 1, outages: 0 } }, 3)).toMatch(
    /^No failure so far: .* Not tried yet: some kinds of random faults\. To try the rest, which takes 1 more run/,
  ));

test('a function that has only failed is told from one that no run has called', () =>
  expect(verdictWith({ calls: { 'ok pay': 3, 'ok ship': 0, 'fail ship': 2, 'ok refund': 0 } })).toMatch(
    /^No failure so far: .* ship\(\) never succeeded\. refund\(\) was not called in these runs\./,
  ));

test('a function that fails in one scenario is named, also if another has not called it', () => {
  const [one, other] = [{ 'fail pay': 2 }, { 'ok pay': 0 }].map((calls) =>
    campaign([{ ...outcome(1), counters: { calls } }]),
  );
  expect(verdictSentence({ ...one!, scenarios: [...one!.scenarios, ...other!.scenarios] })).toContain(
    'pay() never succeeded',
  );
});

const passed = campaign([outcome(1)]);
const trouble = { scenario: 'a', seed: 1, message: 'event 7 differs', file: null, trace: null };

test.each([
  ['no run finished', campaign([])],
  ['what was run passed', { ...passed, scenarios: [...passed.scenarios, ...campaign([]).scenarios] }],
  ['no failure so far', campaign([{ ...outcome(1), counters: { pairs: { a: 0 } } }])],
  ['no verdict', { ...passed, failures: [trouble] }],
  ['not deterministic', { ...campaign([outcome(1, [lostEntry])]), nondeterminism: [trouble] }],
  ['1 kind of violation', campaign([outcome(1, [lostEntry])])],
])('an interrupted campaign says: %s', (result, tally) =>
  expect(verdictSentence({ ...tally, interrupted: true })).toContain(`Interrupted: ${result};`),
);

test('"Passed" states the bounds of its trials', () =>
  expect(verdictWith({ 'atomic-pairs': { a: 1 }, 'atomic-caps': { '3 states of a route': 0 } })).toMatch(
    /^Passed: .* Each race test overlapped two requests, and paused one of them once\./,
  ));
