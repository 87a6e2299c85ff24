import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';

test.each([
  [{ module: 'commonjs' }, 'function function 2 function'],
  [{ module: 'commonjs', esModuleInterop: true }, 'object object 2 function'],
  [{ module: 'nodenext' }, 'object object 2 function'],
])('import * follows the options of the compiler: %j', async (compilerOptions, expected) => {
  const callable = 'module.exports = Object.assign(() => {}, { two: 2 });';
  const files = {
    'program.ts': `
      import * as a from './a.cjs';
      import * as b from './b.cjs';
      import { two } from './b.cjs';
      import * as c from './c.cjs';
      console.log(typeof a, typeof b, two, typeof c.default);`,
    'a.cjs': callable,
    'b.cjs': callable,
    'c.cjs': callable,
    'package.json': '{}',
    'tsconfig.json': JSON.stringify({ compilerOptions }),
  };
  expect((await runProgram(files, { file: 'program.ts' })).lines).toEqual([expected]);
});
