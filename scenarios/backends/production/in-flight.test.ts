/** Tests a request whose handler still waits: the caller hangs up, or SIGTERM comes. */
import { expect, test } from 'vitest';
import { deployments } from '../index.ts';
import { run } from './in-flight.test-support.ts';

test.each([
  [{ STOPS: 'exits' }, ['shop was working on POST /orders when SIGTERM came, and ended without a response.']],
  [
    { STOPS: 'closes-early' },
    ['shop was working on POST /orders when SIGTERM came, and answered it with 500.'],
  ],
  [{ STOPS: 'drains' }, []],
  // As a long poll.
  [{ STOPS: 'exits', WAIT_MS: '1100' }, []],
])('a shutdown with %j is suspected of %j', async (env, messages) => {
  const faults = [deployments({ only: 'shop', everyMs: 2_500, drainMs: 0 })];
  // Slow requests are few, so their run takes longer to meet enough of them.
  const { findings, warnings = [] } = await run(env, faults, 'WAIT_MS' in env ? 12_000 : 6_000);
  expect([findings, warnings.map(({ finding }) => finding.message)]).toEqual([[], messages]);
});
