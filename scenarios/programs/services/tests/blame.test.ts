import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { atEnd } from '../../../engine/author/at-end.ts';
import { scenario } from '../../scenario.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { calls } from '../clients/calls.ts';
import { redis } from '../../servers/redis.ts';
import { services } from '../services.ts';
import type { Service, ServicesOptions } from '../services.ts';
import { smtp } from '../../servers/smtp.ts';
import { stub } from '../../servers/stub.ts';

interface Case {
  readonly files?: { readonly [path: string]: string };
  readonly hosts?: (from: string) => { readonly [name: string]: Service };
  readonly app?: Partial<Service>;
  readonly options?: ServicesOptions;
}

const client = `import assert from 'node:assert';
  export const ask = async () => void (await fetch('http://app/').catch(() => {}));
  export const answers = async () => assert.equal((await fetch('http://app/')).status, 200);`;
const serving = (handler: string) =>
  `require('http').createServer(async (_, response) => { try { ${handler} } catch (error) { error.stack; response.statusCode = 500; } response.end(); }).listen(80);`;

/** The property that is violated, `held`, or the code and the message of the error. */
async function outcomeOf(text: string, { files, hosts, app, options }: Case = {}): Promise<string> {
  const from = mkdtempSync(join(tmpdir(), 'blame-'));
  onTestFinished(() => rmSync(from, { recursive: true }));
  for (const [path, content] of Object.entries({ 'app.cjs': text, 'client.mjs': client, ...files })) {
    mkdirSync(dirname(join(from, path)), { recursive: true });
    writeFileSync(join(from, path), content);
  }
  mkdirSync(join(from, 'node_modules'), { recursive: true });
  symlinkSync(resolve('node_modules/ioredis'), join(from, 'node_modules/ioredis'));
  const world = scenario({
    name: 'blame',
    clients: 1,
    durationMs: 1_500,
    process: services(
      { app: { run: './app.cjs', ...app }, ...hosts?.(from) },
      { client: './client.mjs', from, ...options },
    ),
    workload: calls({ ask: () => ({}) }),
    properties: [atEnd('answers')],
  });
  return inMacrotask(() => runSeed(world, 1, { withTimeline: false })).then(
    ({ findings }) => findings[0]?.property ?? 'held',
    ({ code, message, next }) => `${code} ${message} ${next}`.replaceAll(`${from}/`, ''),
  );
}

const vm = `require('vm').measureMemory()`;
const refused = 'UNSUPPORTED app (app.cjs:1): node:vm.measureMemory cannot be simulated.';
const bug = `throw new Error('a bug');`;

test.each<[string, string, Case?]>([
  ['is uncaught', vm],
  ['ends a program that restarts', vm, { app: { restartMs: 100 } }],
  ['is wrapped', `try { ${vm} } catch (cause) { throw new Error('no start', { cause }); }`],
  ['is printed before an exit', `try { ${vm} } catch (error) { console.error(error); process.exit(1); }`],
  ['becomes status 500', serving(vm)],
  [
    'a listener for all errors hears',
    `process.on('uncaughtException', () => {}); require('http').createServer((_, r) => { setTimeout(() => r.writeHead(500).end()); ${vm} }).listen(80);`,
  ],
])('a refusal that %s is no violation', async (_, text, given) => {
  expect(await outcomeOf(text, given)).toContain(refused);
});

test('a refusal in a child or in a client is no violation', async () => {
  const files = { 'child.cjs': vm };
  expect(
    await outcomeOf(`require('child_process').fork(__dirname + '/child.cjs'); ${serving('')}`, { files }),
  ).toMatch(/^UNSUPPORTED .*child\.cjs:1/);
  const asking = {
    'client.mjs': `import vm from 'node:vm'; export const ask = () => vm.measureMemory(), answers = () => {};`,
  };
  expect(await outcomeOf(serving(''), { files: asking })).toMatch(/^UNSUPPORTED client-1 \(client\.mjs:1\)/);
});

test('a refusal at the start is named with the failure, and without a failure it changes nothing', async () => {
  expect(await outcomeOf(`try { ${vm} } catch {} ${serving(bug)}`)).toContain(refused);
  expect(await outcomeOf(`try { ${vm} } catch {} ${bug}`)).toMatch(/^UNSUPPORTED .*measureMemory.*\n.*a bug/);
  expect(await outcomeOf(serving(`try { ${vm} } catch {}`))).toBe('held');
  // Nothing of it is left for the next run.
  expect(await outcomeOf(serving(bug))).toBe('answers');
});

test.each([
  [
    `redis.pfadd('a', 'b')`,
    /^UNSUPPORTED redis answered: ERR PFADD is not supported .* violated answers, which may/,
  ],
  [`redis.call('JSON.GET', 'a')`, /^UNSUPPORTED [^]*JSON.GET needs a module/],
  [`redis.eval("return redis.call('httl', 'a')", 0)`, /^UNSUPPORTED [^]*HTTL needs a later Redis/],
  [`redis.eval('return math.atan(1)', 0)`, /^UNSUPPORTED .*math.atan is not supported/],
  [`redis.config('SET', 'maxmemory', '1mb')`, /^UNSUPPORTED .*'maxmemory'/],
  [`require('tls').connect(6379, 'redis').on('error', () => {}).nothing()`, /^UNSUPPORTED .*TLS/],
  [`redis.call('GTE', 'a')`, /^answers$/],
])('what the simulated Redis lacks is no violation, but a mistake is: %s', async (call, outcome) => {
  const text = `const redis = new (require('ioredis'))('redis://redis'); ${serving(`await ${call}`)}`;
  expect(await outcomeOf(text, { hosts: () => ({ redis: redis() }) })).toMatch(outcome);
});

test('TLS towards the simulated mail server is no violation', async () => {
  const text = `const socket = require('net').connect(25, 'mail');
    socket.once('data', () => socket.write('STARTTLS\\r\\n')); ${serving(bug)}`;
  const hosts = () => ({ mail: smtp({ port: 25 }) });
  expect(await outcomeOf(text, { hosts })).toMatch(/^UNSUPPORTED mail answered: TLS is not simulated/);
});

test('a package that finds no native addon for the simulated machine is no violation', async () => {
  const files = { 'node_modules/fast/index.js': `throw new Error('No build for linux-x64');` };
  expect(await outcomeOf(`require('fast');`, { files })).toMatch(
    /^UNSUPPORTED app \(app\.cjs:1\): fast could not load its native addon .* addons: \[.fast.\], .* modules:/,
  );
});

test('a stub without answers is a mistake in the input, and an error in its answers a violation', async () => {
  const hosts = (from: string) => ({ bank: stub(join(from, 'bank.mjs')) });
  expect(await outcomeOf(serving(''), { hosts, files: { 'bank.mjs': '' } })).toMatch(
    /^BAD_STUB bank: there are no responses in bank\.mjs\. Write/,
  );
  expect(await outcomeOf(serving(''), { hosts, files: { 'bank.mjs': bug } })).toBe('process-alive');
});

test('the crash of a built-in server is a failure of Stormglass', async () => {
  const hosts = (from: string) => ({ bank: { ...stub(join(from, 'bank.mjs')), env: {} } });
  expect(await outcomeOf(serving(''), { hosts, files: { 'bank.mjs': '' } })).toMatch(
    /^CANNOT_RUN Stormglass failed in bank/,
  );
});

test.each([
  `class Own extends WebSocket {}`,
  `require('node:fs').globSync('nothing*')`,
  `require('util').promisify(require('zlib').zstdCompress)`,
  `navigator.language`,
  `Temporal.Now.instant()`,
  `require('crypto').randomUUIDv7()`,
])('%s works by default, and fails as on Node 20 in a scenario that names that version', async (use) => {
  expect(await outcomeOf(`${use}; ${serving('')}`)).toBe('held');
  expect(await outcomeOf(use, { options: { node: 20 } })).toBe('process-alive');
});

test('a name that is left out is refused by name, and a mistake that looks alike stays a violation', async () => {
  expect(await outcomeOf(`process.setuid(1)`)).toContain('node:process.setuid cannot be simulated');
  expect(
    await outcomeOf(`try { process.setuid(1) } catch (e) { console.error(e.message); process.exit(1); }`),
  ).toContain('node:process.setuid cannot be simulated');
  for (const mistake of [
    `const options = {}; options.glob()`,
    `require('fs').nothing()`,
    `process.send(1)`,
    `const user = undefined; user.userAgent`,
    `let navigator; navigator.language`,
    `process.hrtime(null)`,
    `require('node:library')`,
  ])
    expect(await outcomeOf(mistake)).toBe('process-alive');
});
