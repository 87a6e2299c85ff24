import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';
import { preloadsOf } from './preloads.ts';

const preloads = (execArgv: string[], env = {}) => preloadsOf({ process: { env, execArgv } });

test('ts-node need not be installed, and packages see its mark only where it is preloaded', async () => {
  const program = `console.log(Symbol.for('ts-node.register.instance') in process);`;
  const env = { NODE_OPTIONS: '-r ts-node/register/transpile-only' };
  expect((await runProgram(program, { env })).lines).toEqual(['true']);
  expect((await runProgram(program)).lines).toEqual(['false']);
});

test('the path of a preloaded module may have spaces', () => {
  const env = { NODE_OPTIONS: '-r "./a b.cjs"  --import="./c d.mjs"' };
  expect(preloads(['--require', './e f.cjs', '--import=./g h.mjs'], env)).toEqual({
    required: ['./a b.cjs', './e f.cjs'],
    imported: ['./c d.mjs', './g h.mjs'],
  });
});

test('the code of node -e is not read as flags', () => {
  expect(preloads(['-e', 'exec("ls -r files")'])).toEqual({ required: [], imported: [] });
});
