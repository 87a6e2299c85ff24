/** Processes of a host, where Node cannot be the judge: stubs of commands, faults and stories. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { storySentence } from '../../reports/story/step.ts';
import { countLeaks } from '../../sim/guest/program/leaks.ts';
import type { Scenario, Service } from '../index.ts';
import { atEnd, calls, childKills, crashes, pauses, scenario, services } from '../index.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { runSeed } from '../run/run-seed.ts';
import { verifySeed } from '../run/verify-run.ts';

const from = mkdtempSync(join(tmpdir(), 'processes-'));
afterAll(() => rmSync(from, { recursive: true }));

let files = 0;
/** Each text gets a new name, because compiled files are kept. */
function fileOf(text: string): string {
  const name = `./program-${(files += 1)}.mjs`;
  writeFileSync(join(from, name), text);
  return name;
}

async function linesOf(
  text: string,
  settings: Omit<Service, 'run'> = {},
  prints?: () => void,
): Promise<readonly string[]> {
  const run = fileOf(`
    import { exec, execFile, execSync, spawn, spawnSync } from 'node:child_process';
    import { once } from 'node:events';
    import { promisify } from 'node:util';
    ${text}`);
  const process = services({ app: { run, ...settings } }, { from });
  const world = scenario({ name: 'processes', durationMs: 2_000, properties: [], process });
  const lines: string[] = [];
  const listener = {
    printed({ text }: { text?: unknown }) {
      lines.push(String(text));
      prints?.();
    },
  };
  const { findings } = await inMacrotask(() => runSeed(world, 1, { listener }));
  return [...lines, ...findings.map(({ message }) => message)];
}

describe('stubs of commands', () => {
  const commands: NonNullable<Service['commands']> = {
    git: ({ args, env }) => (args[0] === 'log' ? `${env['WHO']} ${args.join()}` : { stderr: 'no', code: 2 }),
    upper: ({ input }) => input.toString().toUpperCase(),
    slow: () => ({ stdout: 'x'.repeat(500_000), takesMs: 300 }),
    convert: fileOf('console.log(process.argv.slice(2).join())'),
    ffmpeg: null,
  };

  test('answer asynchronous calls', async () => {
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
    expect(await linesOf(text, { commands })).toEqual([
      'ann log,a b 2',
      'a.png,b.jpg 127',
      'spawn ffmpeg ENOENT',
      'LATE',
      '500000 true',
      "[ null, 'SIGTERM' ]",
    ]);
  });

  test('answer synchronous calls', async () => {
    const text = `
      console.log(String(execSync('upper', { input: 'now' })), String(execSync('node --version')).trim());
      const { status, stderr } = spawnSync('git', ['push'], { encoding: 'utf8' });
      console.log(status, stderr, spawnSync('ffmpeg').error.code);
      const before = Date.now();
      console.log(spawnSync('slow', { timeout: 50 }).error.code, Date.now() - before >= 50);
      console.log(spawnSync('slow', { maxBuffer: 10 }).error.code);`;
    expect(await linesOf(text, { commands })).toEqual([
      'NOW v20.19.0',
      '2 no ENOENT',
      'ETIMEDOUT true',
      'ENOBUFS',
    ]);
  });

  test('a command without a stub is refused with its name, its line and the option', async () => {
    await expect(linesOf("spawn('git', ['status']);")).rejects.toMatchObject({
      code: 'UNSUPPORTED',
      message: `app (${join(from, `program-${files}.mjs`)}:5): The command "git" cannot be simulated.`,
      next: expect.stringContaining("commands: { git: () => 'its output' }"),
    });
  });

  test.each([
    [() => ({ out: 'x' }), "returned { out: 'x' }"],
    [() => ({ code: -1 }), 'returned { code: -1 }'],
    [() => JSON.parse('{') as unknown, 'threw SyntaxError'],
  ])('a wrong stub ends the run, even if the program catches errors: %#', async (git, message) => {
    for (const call of ["spawn('git')", "try { spawnSync('git') } catch {}"])
      await expect(linesOf(call, { commands: { git: git as never } })).rejects.toThrow(
        `The stub of the command "git" ${message}`,
      );
  });

  test.each([
    [['git'], 'commands of "app" must be an object; got [ \'git\' ]'],
    [{ 'git status': null }, 'the command "git status" of "app" is not a plain name'],
    [{ git: { stdout: 'x' } }, "must be a function, a file or null; got { stdout: 'x' }"],
    [{ git: 'abc123' }, 'there is no file abc123 for the command "git" of "app"'],
  ])('a wrong option is refused: %j', (given, message) => {
    const app = { run: fileOf(''), commands: given as never };
    expect(() => services({ app }, { from })).toThrow(message);
  });
});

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
  expect(await linesOf(text, {}, () => left.push(countLeaks()))).toEqual(['free']);
  expect(left).toEqual([0]);
});

describe('a cluster whose workers are killed', () => {
  const SEED = 2;
  const bank = fileOf(`
    import { createServer } from 'node:http';
    const charges = [];
    createServer((request, response) => {
      const { url, method, headers } = request;
      if (method === 'POST' && !(headers['idempotency-key'] && charges.includes(url))) charges.push(url);
      response.end(JSON.stringify(method === 'GET' ? charges : 'charged'));
    }).listen(80);`);
  const shop = fileOf(`
    import cluster from 'node:cluster';
    import { createServer } from 'node:http';
    if (cluster.isPrimary) {
      const start = () => cluster.fork().on('error', () => {});
      for (const _ of [1, 2]) start();
      cluster.on('exit', start);
    } else
      createServer(async ({ url }, response) => {
        const headers = process.env.MENDED ? { 'idempotency-key': url } : {};
        await fetch('http://bank' + url, { method: 'POST', headers });
        setTimeout(() => response.end('paid'), 100);
      }).listen(80);`);
  const client = fileOf(`
    export async function pay({ order }) {
      const ask = async () => (await fetch('http://shop/' + order, { method: 'POST' })).text();
      return ask().catch(ask);
    }
    export async function chargedOnce() {
      const charges = await (await fetch('http://bank/')).json();
      const twice = charges.find((order, i) => charges.indexOf(order) < i);
      if (twice) throw new Error('order ' + twice.slice(1) + ' was charged twice');
    }`);
  const worldOf = (env: Record<string, string>, faults = [childKills()]): Scenario =>
    scenario({
      name: 'cluster',
      clients: 2,
      durationMs: 4_000,
      faults,
      process: services({ shop: { run: shop, env }, bank }, { client, from }),
      workload: calls({ pay: ({ client, calls }) => ({ order: 1_000 * (client + 1) + calls }) }),
      properties: [atEnd('chargedOnce')],
    });

  test('charges an order twice, and the story tells why', async () => {
    const world = worldOf({});
    const { story = [] } = await inMacrotask(() => runSeed(world, SEED));
    const text = story.map((step) => storySentence(step, world.plan(SEED).world)).join('\n');
    expect(text).toMatch(
      /shop got from client-\d.*POST \/(\d+)[^]*bank got from shop.*POST \/\1[^]*shop lost its child process \d+ \(node program-\d+\.mjs\): it was killed[^]*This was the second time/,
    );
  });

  test('holds once it is mended, also with crashes and pauses, and runs the same way twice', async () => {
    const world = worldOf({ MENDED: '1' }, [childKills(), crashes(), pauses()]);
    for (const seed of [SEED, SEED + 1, SEED + 2])
      expect((await inMacrotask(() => runSeed(world, seed))).findings).toEqual([]);
    expect(await inMacrotask(() => verifySeed(world, SEED))).toEqual({ same: true });
  });
});
