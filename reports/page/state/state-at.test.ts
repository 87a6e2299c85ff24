import { expect, test } from 'vitest';
import { eventOfStep } from '../lanes/moment.ts';
import { picturePage } from '../html/picture-page.test-support.ts';
import type { RunPage } from '../run-page.ts';
import { stateAt, stopBefore } from './state-at.ts';

/** The lock is granted in step 2. Step 3 is a fault without a host, and has no event of its own. */
function faultAfterGrant(): RunPage {
  const picture = picturePage();
  const { timeline } = picture;
  const [lock] = timeline.locks;
  const [held] = lock!.holdings;
  const steps = [0, 2, 3].map((step, i) => ({ ...picture.steps[step]!, number: i + 1 }));
  return {
    ...picture,
    steps,
    stepEvents: [0, 2, -1],
    timeline: {
      ...timeline,
      locks: [{ ...lock!, holdings: [{ ...held!, fromUs: steps[1]!.at }] }],
    },
  };
}

test('a change is marked at its step, and not again at a fault of the same event', () => {
  const page = faultAfterGrant();
  const changed = [1, 2, 3].map((step) => {
    const event = eventOfStep(page, step);
    const [lock] = stateAt(page, event, stopBefore(page, event, step)).locks;
    return 'before' in lock!.holding;
  });
  expect(changed).toEqual([false, true, false]);
});
