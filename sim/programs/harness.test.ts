/** The harness hides nothing that goes wrong. */
import { expect, test } from 'vitest';
import { folderWith, runHosts, runProgram } from './harness.test-support.ts';
import { expectSameAsNode } from './same-as-node.test-support.ts';

test('it returns lines and exit codes by host, and the hash of the seed', async () => {
  const folder = folderWith({
    'a.mjs': `console.log('a');`,
    'b.mjs': `setTimeout(() => console.log('b'), 1 + 50 * Math.random());`,
  });
  const run = (seed: number) => runHosts(folder, { a: 'a.mjs', b: 'b.mjs' }, { seed });
  const first = await run(1);
  expect(first).toMatchObject({
    lines: ['a', 'b'],
    linesByHost: { a: ['a'], b: ['b'] },
    exits: [
      { host: 'a', code: 0 },
      { host: 'b', code: 0 },
    ],
  });
  expect(await run(1)).toEqual(first);
  expect((await run(2)).hash).not.toBe(first.hash);
});

test.each([
  ['an error of a program', `throw new Error('a mistake');`, 'a mistake'],
  ['an exit code', `process.exit(3);`, 'exit code 3'],
  [
    'a refusal that the program catches',
    `try { require('vm').measureMemory(); } catch (e) { console.log(e.message); }`,
    'cannot be simulated',
  ],
])('%s fails the test, unless the test expects it', async (_, text, message) => {
  await expect(runProgram(text, { file: 'program.cjs' })).rejects.toThrow(message);
  expect((await runProgram(text, { file: 'program.cjs', mayFail: true })).error?.message).toContain(message);
});

test('an error of the simulator always fails the test', async () => {
  const onPrint = (): void => {
    throw new Error('a mistake outside the program');
  };
  await expect(runProgram(`console.log(1);`, { onPrint, mayFail: true })).rejects.toThrow(
    'a mistake outside the program',
  );
});

test('a program that prints something else on Node fails the test', async () => {
  await expect(expectSameAsNode(`console.log(process.cwd());`)).rejects.toThrow('to deeply equal');
});
