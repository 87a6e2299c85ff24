/** The answers that `faults.test.ts` expects are those of a real server. */
import { expect, onTestFinished, test } from 'vitest';
import { answers, faultsFile, holders } from './testing/faults.test-support.ts';
import { withRealServer } from './testing/real-server.test-support.ts';

const program = ['env', 'REAL=1', process.execPath, faultsFile];

withRealServer((server) => {
  // The moment of the crash, and of the look at the commit, is a matter of luck.
  test.each(Object.entries(answers))('%s', { retry: 5 }, async (name, answer) => {
    await server.run('psql', '-c', 'DROP TABLE IF EXISTS t, u, slow');
    expect(await server.run(...program, name)).toBe(answer);
  });
});

withRealServer((server) => {
  test.each(holders)(
    'probes free the lock of a dead holder: %s',
    { retry: 2 },
    async (_how, args, seconds) => {
      onTestFinished(async () => {
        await server.run('nft', 'delete table t');
        await server.run('psql', '-c', 'ALTER ROLE postgres RESET ALL; ALTER DATABASE postgres RESET ALL');
      });
      const waiter = server.run(...program, 'waiter');
      await server.run(...program, 'holder', ...args);
      expect(await waiter).toBe(String(seconds));
    },
  );
}, true);
