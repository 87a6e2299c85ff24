import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';
import { expectSameEnding } from '../../kernel/ending.test-support.ts';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('the end of a program, with what packages change in it', () =>
  expectSameAsNode(`
    import cluster from 'node:cluster';
    const { reallyExit } = process;
    process.reallyExit = (code) => {
      console.log('really', code);
      reallyExit.call(process, code);
    };
    process.on('exit', (code) => {
      console.log('exit', code);
      process.exit();
    });
    cluster.on('message', () => {});
    console.log(typeof process.report.getReport);
    setTimeout(() => process.exit(0), 5);`));

test('errors that the program captures, and a file with its environment', () =>
  expectSameEnding(`
    import { writeFileSync } from 'node:fs';
    writeFileSync('own.env', 'COLOUR="dark green"\\nPATH=other\\n');
    process.loadEnvFile('own.env');
    console.log(process.env.COLOUR, process.env.PATH === 'other');
    process.on('uncaughtExceptionMonitor', ({ message }, origin) => console.log('monitor', message, origin));
    process.setUncaughtExceptionCaptureCallback(({ message }) => console.log('captured', message));
    setTimeout(() => { throw new Error('a mistake'); }, 1);`));

test('the command line, the environment and the terminal are those of the program', () =>
  expectSameEnding(`
    import { parseArgs } from 'node:util';
    import assert from 'node:assert';
    console.log(parseArgs({ strict: false }));
    try { assert.strictEqual(1, 2); } catch ({ message }) { console.log(JSON.stringify(message)); }`));

test('abort ends a program at once, without its listeners of exit', async () => {
  const program = `process.on('exit', () => console.log('exit')); process.abort(); console.log('after');`;
  const { lines, exits } = await runProgram(program, { mayFail: true });
  expect([lines, exits]).toEqual([[], [{ host: 'program', code: 134 }]]);
});

test('the bindings that Lodash and safer-buffer read', async () => {
  const text = `const { isDate, isTypedArray, isProxy } = process.binding('util');
    console.log(isDate(new Date()), isTypedArray(new Date()), isTypedArray(Buffer.alloc(1)), isProxy);
    console.log(typeof process.binding('buffer').kStringMaxLength);`;
  const { lines } = await runProgram(text, { file: 'program.cjs' });
  expect(lines).toEqual(['true false true undefined', 'number']);
});
