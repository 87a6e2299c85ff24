/** Stubs of the commands that a program starts. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, runHosts, runProgram } from '../../harness.test-support.ts';
import type { Host } from '../../harness.test-support.ts';

const imports = `
  import { exec, execFile, execSync, spawn, spawnSync } from 'node:child_process';
  import { once } from 'node:events';
  import { promisify } from 'node:util';
`;

type Commands = Host['commands'];

const commands = (): Commands => ({
  git: ({ args, env }) => (args[0] === 'log' ? `${env['WHO']} ${args.join()}` : { stderr: 'no', code: 2 }),
  upper: ({ input }) => input.toString().toUpperCase(),
  slow: () => ({ stdout: 'x'.repeat(500_000), takesMs: 300 }),
  convert: join(folderWith({ 'convert.mjs': 'console.log(process.argv.slice(2).join())' }), 'convert.mjs'),
  ffmpeg: null,
});

async function linesOf(text: string, commands: Commands): Promise<readonly string[]> {
  return (await runProgram(imports + text, { commands })).lines;
}

test('stubs answer asynchronous calls', async () => {
  const text = `
    const run = (line) => promisify(exec)(line).catch((error) => error);
    console.log((await run('WHO=ann /usr/bin/git log "a b"')).stdout, (await run('git push')).code);
    console.log((await run('convert a.png b.jpg')).stdout.trim(), (await run('ffmpeg')).code);
    console.log((await once(spawn('ffmpeg'), 'error'))[0].message);
    const upper = spawn('upper', { stdio: ['pipe', 'inherit', 'inherit'] });
    setTimeout(() => upper.stdin.end('late'), 100);
    await once(upper, 'close');
    const before = Date.now();
    console.log((await run('slow')).stdout.length, Date.now() - before >= 300);
    console.log(await once(spawn('slow', { timeout: 50 }), 'close'));`;
  expect(await linesOf(text, commands())).toEqual([
    'ann log,a b 2',
    'a.png,b.jpg 127',
    'spawn ffmpeg ENOENT',
    'LATE',
    '500000 true',
    "[ null, 'SIGTERM' ]",
  ]);
});

test('stubs answer synchronous calls', async () => {
  const text = `
    console.log(String(execSync('upper', { input: 'now' })), String(execSync('node --version')).trim());
    const { status, stderr } = spawnSync('git', ['push'], { encoding: 'utf8' });
    console.log(status, stderr, spawnSync('ffmpeg').error.code);
    const before = Date.now();
    console.log(spawnSync('slow', { timeout: 50 }).error.code, Date.now() - before >= 50);
    console.log(spawnSync('slow', { maxBuffer: 10 }).error.code);`;
  expect(await linesOf(text, commands())).toEqual([
    'NOW v26.10.0',
    '2 no ENOENT',
    'ETIMEDOUT true',
    'ENOBUFS',
  ]);
});

test('node lists no options when a tool asks for them', async () => {
  const text = `for (const option of ['--help', '--v8-options'])
    console.log(String(execSync('node ' + option)).trim().split('\\n').at(-1));`;
  expect(await linesOf(text, commands())).toEqual(['Options:', 'Options:']);
});

test('a command without a stub is refused with its name, its line and the option', async () => {
  const folder = folderWith({ 'app.mjs': `${imports}spawn('git', ['status']);` });
  await expect(runHosts(folder, { app: 'app.mjs' })).rejects.toMatchObject({
    code: 'UNSUPPORTED',
    message: `app (${join(folder, 'app.mjs')}:5): The command "git" cannot be simulated.`,
    next: expect.stringContaining("commands: { git: () => 'its output' }"),
  });
});

test.each([
  [() => ({ out: 'x' }), "returned { out: 'x' }"],
  [() => ({ code: -1 }), 'returned { code: -1 }'],
  [() => JSON.parse('{') as unknown, 'threw SyntaxError'],
])('a wrong stub ends the run, even if the program catches errors: %#', async (git, message) => {
  for (const call of ["spawn('git')", "try { spawnSync('git') } catch {}"])
    await expect(linesOf(call, { git: git as never })).rejects.toThrow(
      `The stub of the command "git" ${message}`,
    );
});
