import { executionAsyncId } from 'node:async_hooks';
import { expect, test } from 'vitest';
import { folderWith, runHosts, runProgram } from '../../harness.test-support.ts';
import { countLeaks } from '../../program/leaks.ts';

/** Hooks and contexts give each callback of a promise a number. */
async function areHooksOn(): Promise<boolean> {
  const before = executionAsyncId();
  await null;
  return executionAsyncId() !== before;
}

test('async hooks and contexts end with their program, and with the run', async () => {
  const before = await areHooksOn();
  const { lines } = await runProgram(
    `
    const { AsyncLocalStorage, createHook } = require('node:async_hooks');
    new AsyncLocalStorage().enterWith('context');
    let heard = 0;
    createHook({ init: () => void (heard += 1) }).enable();
    (async () => { await null; console.log(heard < 20); process.exit(0); })();`,
    { file: 'program.cjs', restartMs: 10, durationMs: 200 },
  );
  expect(lines.length).toBeGreaterThan(5);
  expect(new Set(lines)).toEqual(new Set(['true']));
  expect(countLeaks()).toBe(0);
  expect(await areHooksOn()).toBe(before);
});

test('a hook hears only its own program, and an error in it ends only that', async () => {
  const folder = folderWith({
    'hooked.cjs': `
      let heard = 0;
      const hook = { init() { if ((heard += 1) > 100) throw new Error('too many'); } };
      require('node:async_hooks').createHook(hook).enable();
      setTimeout(() => console.log(heard < 20), 150);`,
    'busy.cjs': `(async () => { for (let i = 0; i < 1_000; i += 1) await null; console.log('done'); })();`,
    'failing.cjs': `
      require('node:async_hooks').createHook({ init() { throw new Error('a mistake'); } }).enable();
      Promise.resolve().then(() => console.log('goes on'));`,
  });
  expect((await runHosts(folder, { hooked: 'hooked.cjs', busy: 'busy.cjs' })).lines).toEqual([
    'done',
    'true',
  ]);
  const failing = await runHosts(folder, { failing: 'failing.cjs' }, { mayFail: true });
  expect(new Set(failing.lines)).toEqual(new Set(['Uncaught Error: a mistake']));
});
