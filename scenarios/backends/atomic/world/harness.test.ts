import { expect, onTestFinished, test } from 'vitest';
import { onOwnWork } from '../../../../sim/heartbeat.ts';
import { TrialHarness } from './harness.ts';

test('the time in which a script checks does not count as a hang of a program', () => {
  let isOwnWork = false;
  onTestFinished(onOwnWork((isAtWork) => (isOwnWork = isAtWork)));
  const world = { nowUs: 0, isStopped: false, stop: () => {} };
  const needs = { needsLines: false, watchesTimers: false, keptDown: [] };
  const harness = new TrialHarness(
    {} as never,
    () => world as never,
    needs,
    function* (own) {
      yield* own.until(() => true, 0);
      return isOwnWork;
    },
  );
  harness.look();
  expect([harness.result, isOwnWork]).toEqual([true, false]);
});
