/**
 * If a service refuses all clients, the result names the service, the port and the reason. Working programs
 * are never blamed.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { atEnd } from '../../../../engine/author/at-end.ts';
import { inMacrotask } from '../../../../engine/run/macrotask.ts';
import { runSeed } from '../../../../engine/run/run-seed.ts';
import { expectHolds } from '../../../../testing/vitest.ts';
import { from, shop } from './unserved.test-support.ts';

test.each([
  ['silent.mjs', 'FILE listens on no port. It ended, because it had nothing left to do'],
  [
    'waits.mjs',
    'FILE listens on no port. It printed last: "connecting" "db" is not a host here; the hosts are shop',
  ],
  ['other-port.mjs', 'FILE listens on port 3000: connect to that one, or call listen(8080) there'],
  ['ends.mjs', 'its program had ended: process.exit: exit code 0, at <anonymous> (FILE:3)'],
] as const)('%s', async (file, reason) => {
  const why = `shop refused connections to port 8080, because ${reason.replace('FILE', join(from, file))}`;
  const { unserved, findings } = await inMacrotask(() => runSeed(shop(file), 1));
  expect([unserved, findings]).toEqual([why, []]);
  await expect(expectHolds(shop(file), { seeds: 2 })).rejects.toThrow(`operations succeeded: ${why}`);
  const checked = shop(file, { properties: [atEnd('pay')] });
  const [finding] = (await inMacrotask(() => runSeed(checked, 1, { withTimeline: false }))).findings;
  expect(finding!.details).toContain(`${why}.`);
});

test('the error of calls that all fail is the reason, if the service takes them', async () => {
  await expect(expectHolds(shop('drops.mjs'), { seeds: 2 })).rejects.toThrow(
    /operations succeeded: pay\(\) failed with TypeError: fetch failed \(UND_ERR_SOCKET\)/,
  );
  expect((await inMacrotask(() => runSeed(shop('late.mjs'), 1))).counters).not.toHaveProperty('errors');
});
