import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';

test('a program sees a small machine with Linux, which has the name of its host', async () => {
  const { lines } = await runProgram(`
    import os from 'node:os';
    console.log(os.hostname(), os.platform(), os.availableParallelism(), os.networkInterfaces().eth0[0].address);`);
  expect(lines).toEqual(['program linux 1 10.0.0.1']);
});
