import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';

test('ts-node need not be installed, and packages see its mark only where it is preloaded', async () => {
  const program = `console.log(Symbol.for('ts-node.register.instance') in process);`;
  const env = { NODE_OPTIONS: '-r ts-node/register/transpile-only' };
  expect((await runProgram(program, { env })).lines).toEqual(['true']);
  expect((await runProgram(program)).lines).toEqual(['false']);
});
