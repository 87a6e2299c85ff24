/** The processes of a host end together, and leave nothing behind. */
import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';
import type { Host, RunOptions } from '../harness.test-support.ts';
import { countLeaks } from '../program/leaks.ts';

async function linesOf(text: string, options: RunOptions & Partial<Host> = {}): Promise<readonly string[]> {
  const imports = `import { spawn } from 'node:child_process'; import { once } from 'node:events';`;
  return (await runProgram(imports + text, { durationMs: 2_000, ...options })).lines;
}

test('children end with the first process, and their ports are free after its restart', async () => {
  const text = `
    const code = 'net.createServer().listen(80, () => console.log("listens")); setTimeout(console.log, 900, "too late")';
    spawn('node', ['-e', code], { stdio: 'inherit', detached: true });
    setTimeout(() => process.exit(1), 500);`;
  expect(await linesOf(text, { restartMs: 600 })).toEqual(['listens', 'listens']);
});

test('a program that has ended starts no child', async () => {
  const text = `
    try {
      process.exit(1);
    } finally {
      spawn('node', ['-e', 'console.log("survived")'], { stdio: 'inherit' });
    }`;
  expect(await linesOf(text, { restartMs: 600 })).toEqual([]);
});

test('a service that exits in its listener for errors is started again', async () => {
  const text = `
    console.log('started');
    process.on('uncaughtException', () => process.exit(1));
    process.nextTick(() => JSON.parse('{'));`;
  expect(await linesOf(text, { restartMs: 1_500 })).toEqual(['started', 'started']);
});

test.each([
  ['child', "spawn('node', ['-e', code], { stdio: 'ignore' });"],
  ['thread', "new (await import('node:worker_threads')).Worker(code, { eval: true }).on('error', () => {});"],
])('a refusal that ends a %s is reported, although its parent ignores the end', async (_name, start) => {
  const lines = linesOf(`const code = "require('child_process').execSync('git')"; ${start}`);
  await expect(lines).rejects.toThrow('The command "git" cannot be simulated.');
});

test('a child that has ended leaves no port open and no hook on', async () => {
  const text = `
    const code = \`
      async_hooks.createHook({ init() {} }).enable();
      Promise.resolve().then(() => net.createServer().listen(80));
      process.exit();\`;
    await once(spawn('node', ['-e', code]), 'exit');
    (await import('node:net')).createServer().listen(80, () => console.log('free'));`;
  const left: number[] = [];
  expect(await linesOf(text, { onPrint: () => left.push(countLeaks()) })).toEqual(['free']);
  expect(left).toEqual([0]);
});
