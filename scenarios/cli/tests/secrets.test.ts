/** The secrets of `.env` reach nothing that a command or a test prints or writes. `npm test` builds first. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackage, program, runNode, type Ran } from './installed-package.test-support.ts';

const files = {
  'package.json': '{ "type": "module" }',
  '.env':
    'PORT=80\nDB_PASSWORD=keystore\nPAY_KEY=ZZ1payZZ1pay\nHOOK_URL=http://hooks/services/ZZhookZZhook\n',
  'config/.env.local': 'ADMIN_PASSWORD=ZZ2adminZZ2',
  'redis.mjs': `import { connect } from 'node:net';
    export const ask = (line) => new Promise((resolve) => {
      const socket = connect(6379, 'keystore', () => socket.write(line + '\\r\\n'));
      socket.once('data', (data) => { socket.end(); resolve(String(data).trim().split('\\n').at(-1)); });
    });`,
  'seed.mjs': `import { readFile } from 'node:fs/promises';
    import { ask } from './redis.mjs';
    await ask('SET admin ' + (await readFile('config/.env.local', 'utf8')).split('=')[1]);`,
  'hooks.mjs': `import http from 'node:http'; http.createServer((q, r) => r.end(q.url)).listen(80);`,
  'api.mjs': `import http from 'node:http';
    import { ask } from './redis.mjs';
    process.loadEnvFile();
    http.createServer(async (request, response) => {
      const admin = await ask('GET admin');
      console.log('Basic', btoa('me:' + process.env.PAY_KEY), admin);
      await fetch(process.env.HOOK_URL + '?key=' + process.env.PAY_KEY);
      if (request.url === '/' + admin) throw new Error('a bug with ' + process.env.PAY_KEY);
      response.end();
    }).listen(80);`,
  'client.mjs': `export const login = async ({ password }) => (await fetch('http://api/' + password)).status;`,
  's.mjs': `import { calls, redis, scenario, services } from 'stormglass';
    export default scenario({
      name: 'app', clients: 1, durationMs: 1_000, faults: [], properties: [],
      process: services(
        { keystore: redis(), hooks: './hooks.mjs', api: { run: './api.mjs', ready: true } },
        { client: './client.mjs', setup: ['./seed.mjs'] },
      ),
      workload: calls({ login: { password: 'ZZ2adminZZ2' } }),
    });`,
  'job.mjs': `throw new Error('no ' + process.env.KEY);`,
  'given.mjs': `import { redis, scenario, services } from 'stormglass';
    const setup = [{ run: './job.mjs', env: { KEY: 'ZZ1payZZ1pay' } }];
    export default scenario({ name: 'given', properties: [], process: services({ cache: redis() }, { setup }) });`,
  'test.mjs': `import { expectHolds } from 'stormglass';
    import app from './s.mjs';
    await expectHolds(app, { seeds: 1, shrinkMs: 0 }).catch((error) => console.log(error));`,
};

let folder = '';
let ran: Ran;
const cache = (): string => join(folder, 'node_modules/.cache/stormglass');
const stormglass = (words: string): Ran => runNode(folder, [program, ...words.split(' ')]);

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-secrets-'));
  installPackage(folder);
  for (const path of [cache(), join(folder, 'config')]) mkdirSync(path, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  ran = stormglass(
    'run --scenario s.mjs --seeds 2 --workers 2 --experiments 0 --no-what-if --reporter terminal,html,junit,markdown,github',
  );
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function expectMasked({ out, err }: Ran, ...texts: readonly string[]): void {
  for (const text of texts) expect(out.replace(/\s+/g, ' ')).toContain(text);
  // Stacks name the files of the build, whose hashes consist of digits and capitals.
  expect(out + err).not.toMatch(/ZZ(1p|2a|h)|WloxcGF5/);
  expect(err.match(/got the real values/g)).toHaveLength(1);
}

/** The text of a file, with the compressed data of a page. */
function contentOf(path: string): string {
  const text = readFileSync(join(folder, path), 'utf8');
  const packed = [...text.matchAll(/<script type="text\/plain"[^>]*>([^<]+)</g)];
  return [text, ...packed.map(([, data]) => inflateRawSync(Buffer.from(data!, 'base64')))].join('\n');
}

test('run masks them in the terminal and in all files, and warns once', () => {
  expectMasked(ran, 'a bug with ${PAY_KEY}', 'GET ${HOOK_URL}?key=${PAY_KEY}');
  expect(ran.out).toContain('keystore answered api');
  expect(ran.err).toContain('.env, config/.env.local');
  const written = readdirSync(join(folder, 'stormglass-out'), { recursive: true, encoding: 'utf8' });
  expect(written).toEqual(expect.arrayContaining(['app-1.shrunk.json', 'junit.xml', 'runs']));
  for (const name of written.filter((one) => one !== 'runs')) {
    expect(contentOf(`stormglass-out/${name}`), name).toMatch(/PAY\\?_KEY/);
    expect(contentOf(`stormglass-out/${name}`), name).not.toMatch(/ZZ(1pay|2admin|hook)|WloxcGF5/);
  }
});

test('the set-up is not cached', () => {
  const cached = readdirSync(cache()).filter((name) => /^setup-\w+$/.test(name));
  expect(cached.filter((name) => readFileSync(join(cache(), name)).includes(folder))).toEqual([]);
});

test('a repro with a mask in its plan replays the same run, and traces and dumps are masked', () => {
  expect(contentOf('stormglass-out/app-1.json')).toContain('"password":"${ADMIN_PASSWORD}"');
  const traced = stormglass('replay stormglass-out/app-1.json --trace --export chrome=trace.json');
  expectMasked(traced, 'Same run', 'process-alive violated again', 'Basic bWU6${PAY_KEY} ${ADMIN_PASSWORD}');
  expect(contentOf('trace.json')).not.toMatch(/ZZ[12h]/);
  expectMasked(
    stormglass('replay stormglass-out/app-1.shrunk.json --until 5 --dump keystore:*'),
    '${ADMIN_PASSWORD}',
  );
});

test('show masks them, also in the code and the whole timeline', () =>
  expectMasked(stormglass('show 1'), 'a bug with ${PAY_KEY}'));

test('expectHolds masks them', () => {
  expectMasked(runNode(folder, ['test.mjs']), 'a bug with ${PAY_KEY}');
});

test('a secret that the scenario passes on is masked, also in the error of a set-up', () => {
  const failed = stormglass('run --scenario given.mjs --seeds 1 --debug');
  expectMasked(failed);
  expect(failed.err).toContain('threw: Error: no ${PAY_KEY}');
});
