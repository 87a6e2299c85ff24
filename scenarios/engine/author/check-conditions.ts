/** Checks the options `network` and `fsync`, which `scenario()` and `exactly()` share. */
import { shown } from '../../../core/text/bad-option.ts';
import { microseconds, rate } from '../../../sim/faults/nemesis/number-rules.ts';
import type { DelaySpec, NetworkPlan } from '../../../sim/plan.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import { checkNumbers } from './check-numbers.ts';

/**
 * @returns the same network, with rates that a repro file can hold and that faults can add to
 * @throws ScenarioError
 */
export function checkedNetwork(what: string, given: Partial<NetworkPlan>): Partial<NetworkPlan> {
  const rates = { lossPpm: rate, duplicationPpm: rate, reorderPpm: rate };
  const { delay, ...numbers } = checkNumbers(
    what,
    given,
    { ...rates, reorderMaxUs: microseconds },
    'network.',
  );
  checkDelay(what, 'network.delay', delay);
  for (const name of Object.keys(numbers) as (keyof typeof numbers)[]) {
    // A field that is there takes the place of the drawn value, even if it is undefined.
    numbers[name] ??= 0;
    if (name in rates && numbers[name] === Infinity) numbers[name] = 1_000_000;
  }
  return { ...(delay !== undefined && { delay }), ...numbers };
}

/** @throws ScenarioError unless it has all four numbers */
export function checkDelay(what: string, field: string, delay: DelaySpec | undefined): void {
  if (delay == null) return;
  for (const name of ['minUs', 'maxUs', 'tailPpm', 'tailMaxUs'] as const) {
    const least = name === 'maxUs' ? delay.minUs : 0;
    if (Number.isSafeInteger(delay[name]) && delay[name] >= least) continue;
    throw new ScenarioError(
      `${field}.${name} of ${what} is ${shown(delay[name])}. It takes a whole number of ${least} or more.`,
      `Write ${field}: { minUs: 100, maxUs: 1_000, tailPpm: 0, tailMaxUs: 0 }.`,
    );
  }
  checkNumbers(what, delay, { tailPpm: rate }, `${field}.`);
}
