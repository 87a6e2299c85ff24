/** From the tests of an application to a run, without a client. */
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readHar } from '../../backends/recorded/har.ts';
import { files } from '../../backends/recorded/notes.test-support.ts';
import { installPackage, program, runCommand, runNode } from '../tests/installed-package.test-support.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass record-')));
const inOneLine = (text: string): string => text.replace(/\s+/g, ' ');
let printed = '';

beforeAll(() => {
  installPackage(folder);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  printed = runNode(folder, [program, 'record', '--', process.execPath, 'api-test.mjs']).out;
});
afterAll(() => rmSync(folder, { recursive: true }));

async function summaryWith(name: string, durationMs: number, options: object) {
  writeFileSync(
    join(folder, `${name}.mjs`),
    `import { recorded, scenario, services } from 'stormglass';
     export default scenario({ name: 'notes', clients: 2, durationMs: ${durationMs}, properties: [],
       process: services({ api: { run: './main.cjs', ready: true } }),
       workload: recorded('./journeys.har', ${JSON.stringify(options)}) });`,
  );
  const { out, err } = await runCommand(
    folder,
    `run --scenario ${name}.mjs --seed 1 --workers 1 --verbose`.split(' '),
  );
  return inOneLine(out + err);
}

test('the file has no secret, and the command says what it has replaced', () => {
  const secrets = [
    ...(/secrets (.*)/.exec(printed)?.[1]?.split(' ') ?? []),
    'anns-password-7',
    'admin-secret-1',
  ];
  const har = readFileSync(join(folder, 'journeys.har'), 'utf8');
  expect([secrets.length, secrets.filter((secret) => har.includes(secret))]).toEqual([6, []]);
  expect(inOneLine(printed)).toMatch(
    /14 requests .* 1 for static files .* gave for token, sid, _csrf .* sets in password .* variables: \{ PASSWORD: /,
  );
});

test('each journey works again and again, with live ids, tokens and cookies', async () => {
  const summary = await summaryWith('whole', 20_000, { variables: { PASSWORD: 'admin-secret-1' } });
  expect(summary).toContain('9 of 10 operations work, in 3 journeys');
  expect(summary).toMatch(/DELETE \/banner was dropped: it works only once.* got status 404/);
  expect(summary).toMatch(/No failure so far: .* DELETE \/banner was dropped from the workload\./);
  expect(
    summary.match(/\(journey \d\) [1-9]\d* succeeded, 0 failed, 0 with an unknown/g),
    summary,
  ).toHaveLength(3);
});

test('a journey that lacks a variable is dropped, and the summary names it', async () => {
  expect(await summaryWith('lacking', 100, { url: 'http://api:3000' })).toContain(
    'POST /login was dropped, with a later request: it got status 401, and the recording has 200: {}. It needs variables: { PASSWORD }',
  );
});

test("it notes the requests of Fastify's inject()", async () => {
  const script = `const app = require(${JSON.stringify(createRequire(import.meta.url).resolve('fastify'))})();
    app.post('/books', async ({ body }) => ({ id: 1, ...body }));
    app.inject({ method: 'POST', url: '/books', body: { name: 'Diary' } });`;
  writeFileSync(join(folder, 'inject.cjs'), script);
  await runCommand(folder, ['record', '--out', 'inject.har', '--', process.execPath, 'inject.cjs']);
  expect(readHar(join(folder, 'inject.har')).exchanges).toMatchObject([
    {
      request: {
        target: '/books',
        body: '{"name":"Diary"}',
        headers: expect.arrayContaining([['content-type', 'application/json']]),
      },
      response: { body: '{"id":1,"name":"Diary"}' },
    },
  ]);
});

test('it records under a script that sets NODE_OPTIONS, and names what it leaves out', async () => {
  const script = `const http = require('node:http');
    const server = http.createServer((request, response) => request.url === '/events' ? response.write('a') : response.end());
    server.on('upgrade', (_, socket) => socket.destroy()).listen(0, '127.0.0.1', async () => {
      const url = 'http://127.0.0.1:' + server.address().port;
      await fetch(url + '/notes', { method: 'POST' });
      await fetch(url + '/events', { headers: { accept: 'text/event-stream' } });
      http.get(url, { headers: { connection: 'upgrade', upgrade: 'websocket' } }).on('error', () => process.exit());
    });`;
  writeFileSync(join(folder, 'live.cjs'), script);
  const asCrossEnv = `require('node:child_process').spawn(process.execPath, ['live.cjs'], { env: { NODE_OPTIONS: '--no-warnings' } })`;
  const inShell =
    process.platform === 'win32' ? [] : [['sh', '-c', 'NODE_OPTIONS=--no-warnings node live.cjs']];
  for (const command of [
    [process.execPath, '-e', asCrossEnv],
    [process.execPath, '-e', asCrossEnv.replace('spawn', 'spawnSync')],
    ...inShell,
  ])
    expect(
      inOneLine((await runCommand(folder, ['record', '--out', 'live.har', '--', ...command])).out),
    ).toMatch(/with 1 request .* Left out: 1 stream of events, 1 WebSocket/);
});

test.each([
  ['record --from journeys.har --secret whsec_abc', '--secret takes the name of a variable'],
  ['record', 'either a command after --, or --from'],
  ['record --from none.har --out new.har', 'there is no file none.har'],
  ['record --from main.cjs --out new.har', 'main.cjs: it is not valid JSON'],
  ['record --from journeys.har --out main.cjs', 'main.cjs is there already'],
  ['record --out new.har -- no-such-command', 'cannot be run'],
  ['record --out new.har -- node --eval 0', 'no Node process of the command served a request'],
])('%s is refused', async (command, message) => {
  const { code, err } = await runCommand(folder, command.split(' '));
  expect([code, inOneLine(err)]).toEqual([2, expect.stringContaining(message)]);
});
