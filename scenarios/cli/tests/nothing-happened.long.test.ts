/** These tests take too long for `nothing-happened.test.ts`. */
import { expect, test } from 'vitest';
import { run } from './nothing-happened.test-support.ts';

test.each([
  [
    'fails later',
    '() => ({ async start() { setTimeout(() => { throw new Error(); }, 0); }, receive() {}, wake() {} })',
  ],
  [
    'never ends',
    '() => ({ start() { void (async () => { for (;;) await null; })(); }, receive() {}, wake() {} })',
  ],
])(
  'work that a process leaves behind and that %s gives the same verdict for 1 and 4 workers',
  async (_what, process) => {
    const runs = [await run(process, '--workers', '1'), await run(process, '--workers', '4')];
    for (const { code, out, hash } of runs) {
      expect(out).toContain('process-alive violated in 4 seeds');
      expect([code, hash]).toEqual([1, runs[0]!.hash]);
    }
  },
);
