/** Real Node, as process 1 of a namespace, treats signals as `platforms.test.ts` expects of `pid1`. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { describe, expect, test } from 'vitest';

const NAMESPACE = ['--map-root-user', '--pid', '--kill-child'];
const isSkipped = spawnSync('unshare', [...NAMESPACE, 'true']).status !== 0;

describe.skipIf(isSkipped)(
  isSkipped ? 'unshare cannot make a namespace here' : 'real Node as process 1',
  () => {
    test.each([
      ['no listener', '', 'alive'],
      ['a signal to itself', "process.once('SIGTERM', () => process.kill(process.pid, 'SIGTERM'));", 'alive'],
      ['an exit', "process.on('SIGTERM', () => process.exit());", ''],
    ])('SIGTERM meets %s', async (_, listener, expected) => {
      const program = `${listener}
      console.error('%d %d', process.pid, process.ppid);
      process.stdin.resume().on('end', () => setImmediate(console.log, 'alive'));`;
      const { pid, stdin, stdout, stderr } = spawn('unshare', [
        ...NAMESPACE,
        process.execPath,
        '-e',
        program,
      ]);
      expect(String(await once(stderr, 'data'))).toBe('1 0\n');
      const node = Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'));
      expect(node).toBeGreaterThan(1);
      process.kill(node, 'SIGTERM');
      // The program runs until its input ends, so one that should exit can only do so because of the signal.
      if (expected === 'alive') stdin.end();
      expect((await text(stdout)).trim()).toBe(expected);
    });
  },
);
