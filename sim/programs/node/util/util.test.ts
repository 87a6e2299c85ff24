import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';

test('each run gets the warnings that Node gives once in a process', async () => {
  const text = `
    const old = require('node:util').deprecate(() => {}, 'old() is deprecated', 'OLD');
    old();
    old();
    new Buffer(1);`;
  for (let run = 1; run <= 2; run += 1)
    expect((await runProgram(text, { file: 'program.cjs' })).lines).toEqual([
      'DeprecationWarning: old() is deprecated',
    ]);
});
