import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  calls,
  clientFaults,
  converges,
  partitions,
  exactly,
  inMacrotask,
  runSeed,
  scenario,
  services,
  type Client,
  type ExactFault,
} from '../../../backends/index.ts';
import { isolated } from '../../../../sim/faults/nemesis/partitions.ts';
import { startsAt, storm } from '../../../../sim/faults/nemesis/storm.ts';
import { hosts } from '../../../../sim/faults/targets.ts';
import { folderWithNotes } from './noting.test-support.ts';

/** Calls the client's functions at these times. @returns what they have returned */
async function resultsOf(
  code: string,
  client: Partial<Client>,
  called: [number, string][],
  faults: ExactFault[] = [],
  files: Record<string, string | Uint8Array> = {},
) {
  const from = folderWithNotes({
    'server.js': 'setInterval(() => {}, 1e6);',
    'client.js': code,
    'double.js': 'export const name = "double";',
  });
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(from, path)), { recursive: true });
    writeFileSync(join(from, path), content);
  }
  const process = services({ server: './server.js' }, { from, client: { run: './client.js', ...client } });
  const workload = calls({ [called[0]![1]]: {} });
  const operations = called.map(([atMs, f]) => ({ atMs, client: 'client-1', op: { f } }));
  const run = exactly(scenario({ name: 'tab', process, workload, properties: [] }), {
    servers: 1,
    faults,
    operations,
    untilMs: 5_000,
  });
  const results: unknown[] = [];
  const { findings } = await inMacrotask(() =>
    runSeed(run, 1, { listener: { completed: (call) => void results.push('value' in call && call.value) } }),
  );
  expect(findings).toEqual([]);
  return results;
}

const TAB = { browser: true };
const crash = (atMs: number): ExactFault => ({
  atMs,
  fault: 'client-crash',
  hosts: ['client-1'],
  forMs: 100,
});

test('a client takes env and modules, and is no tab unless it is told to be one', async () => {
  const code = `import { name } from 'native';
    export const look = () => [process.env.NAME, name, typeof window, typeof localStorage];`;
  const client = { env: (n: number) => ({ NAME: `tab ${n}` }), modules: { native: './double.js' } };
  expect(await resultsOf(code, client, [[100, 'look']])).toEqual([
    ['tab 1', 'double', 'undefined', 'undefined'],
  ]);
});

test('localStorage survives a crash, and sessionStorage does not', async () => {
  const code = `export function save() {
      localStorage.setItem('a', 1); localStorage.b = 'x'; localStorage.gone = 'x'; localStorage.removeItem('gone');
      sessionStorage.setItem('a', 1);
    }
    export const load = () => [{ ...window.localStorage }, localStorage.length, localStorage.key(1), sessionStorage.getItem('a')];`;
  const [, loaded] = await resultsOf(
    code,
    TAB,
    [
      [100, 'save'],
      [2_000, 'load'],
    ],
    [crash(1_000)],
  );
  expect(loaded).toEqual([{ a: '1', b: 'x' }, 2, 'b', null]);
});

test('a tab hears when a partition cuts it off from all other hosts, and when that ends', async () => {
  const code = `const heard = [];
    for (const type of ['online', 'offline']) window.addEventListener(type, () => heard.push(type));
    const ofPromise = Object.getOwnPropertyDescriptor(window, 'Promise');
    export const look = () => [navigator.onLine, ofPromise && typeof WebSocket, ...heard];`;
  const cut = { atMs: 1_000, fault: 'isolated', hosts: ['client-1'], forMs: 2_000 };
  expect(
    await resultsOf(
      code,
      TAB,
      [
        [100, 'look'],
        [2_000, 'look'],
        [4_000, 'look'],
      ],
      [cut],
    ),
  ).toEqual([
    [true, 'function'],
    [false, 'function', 'offline'],
    [true, 'function', 'offline', 'online'],
  ]);
});

test('IndexedDB keeps what was committed, with its indexes and its next key, through two crashes', async () => {
  const code = `const result = (request) => new Promise((resolve, reject) => {
      request.onsuccess = () => resolve(request.result); request.onerror = () => reject(request.error);
    });
    let upgrades = 0;
    function open(name) {
      const request = indexedDB.open(name, 3);
      request.onupgradeneeded = () => {
        upgrades += 1;
        request.result.createObjectStore('edits', { autoIncrement: true }).createIndex('byText', 'text');
        request.result.createObjectStore('meta', { keyPath: 'id' });
      };
      return result(request);
    }
    const storeOf = (db, name) => db.transaction(name, 'readwrite').objectStore(name);
    export async function save() {
      const db = await open('app');
      for (const text of ['a', 'b']) await result(storeOf(db, 'edits').add({ text, bytes: Uint8Array.of(7) }));
      await result(storeOf(db, 'edits').delete(2));
      await result(storeOf(db, 'meta').put({ id: 'cursor' }));
      const aborted = storeOf(db, 'meta');
      await result(aborted.put({ id: 'aborted' }));
      aborted.transaction.abort();
      (await open('deleted')).close();
      await result(indexedDB.deleteDatabase('deleted'));
    }
    export async function load() {
      const before = await indexedDB.databases();
      const db = await open('app');
      const { bytes } = await result(storeOf(db, 'edits').index('byText').get('a'));
      const key = await result(storeOf(db, 'edits').add({ text: 'c' }));
      const meta = await result(storeOf(db, 'meta').getAllKeys());
      return [upgrades, bytes[0], key, meta, [...before, ...(await indexedDB.databases())].map(({ name }) => name)];
    }`;
  const called: [number, string][] = [
    [100, 'save'],
    [2_000, 'load'],
    [4_000, 'load'],
  ];
  const [, ...loaded] = await resultsOf(code, TAB, called, [crash(1_000), crash(3_000)]);
  expect(loaded).toEqual([
    [0, 7, 3, ['cursor'], ['app', 'app']],
    [0, 7, 4, ['cursor'], ['app', 'app']],
  ]);
});

test('packages load their builds for browsers, and other clients those for Node', async () => {
  const module = (name: string) => `module.exports = '${name}';`;
  const files = {
    'node_modules/by-condition/package.json': '{ "exports": { "node": "./n.js", "browser": "./b.js" } }',
    'node_modules/by-condition/n.js': module('node'),
    'node_modules/by-condition/b.js': module('browser'),
    'node_modules/by-entry/package.json': '{ "main": "n", "browser": "b" }',
    'node_modules/by-entry/n.js': module('node'),
    'node_modules/by-entry/b.js': module('browser'),
    'node_modules/by-map/package.json':
      '{ "browser": { "lib/n": "./b.js", "os": false, "path": "by-entry" } }',
    'node_modules/by-map/index.js': `module.exports = [require('./lib/n.js'), typeof require('os').cpus, String(require('path'))];`,
    'node_modules/by-map/lib/n.js': module('node'),
    'node_modules/by-map/b.js': module('browser'),
  };
  const code = `import a from 'by-condition'; import b from 'by-entry'; import c from 'by-map';
    export const look = () => [a, b, ...c].join();`;
  const loadedBy = async (client: Partial<Client>) =>
    (await resultsOf(code, client, [[100, 'look']], [], files))[0];
  expect(await loadedBy(TAB)).toBe('browser,browser,browser,undefined,browser');
  expect(await loadedBy({})).toBe('node,node,node,function,[object Object]');
});

test('a file of WebAssembly is a module, which may import others', async () => {
  // (import "./n.js" "n" (func (result i32))) (export "run" (func 0))
  const wasm = Buffer.from(
    '0061736d010000000105016000017f020c01062e2f6e2e6a73016e00000707010372756e0000',
    'hex',
  );
  const files = { 'a.wasm': wasm, 'n.js': 'export const n = () => 7;' };
  expect(await resultsOf(`export { run } from './a.wasm';`, TAB, [[100, 'run']], [], files)).toEqual([7]);
});

test.each([
  ['new XMLHttpRequest()', 'XMLHttpRequest'],
  ['navigator.locks.request()', 'navigator.locks'],
  ['window.document.createElement("a")', 'document.createElement'],
])('%s is refused by name', async (use, name) => {
  const code = `export const look = () => void setTimeout(() => ${use});`;
  await expect(resultsOf(code, TAB, [[100, 'look']])).rejects.toThrow(
    `${name} cannot be simulated in a browser tab`,
  );
});

test('a name that browsers lack, too, is an error of the program', async () => {
  const code = `export const look = () => void setTimeout(() => document.noSuchThing(noSuchName));`;
  expect(await resultsOf(code, TAB, [[100, 'look']])).toEqual([null]);
});

test('a lone tab stays online while its server is cut off', async () => {
  const cut = { atMs: 1_000, fault: 'isolated', hosts: ['server'], forMs: 2_000 };
  expect(
    await resultsOf('export const look = () => navigator.onLine;', TAB, [[2_000, 'look']], [cut]),
  ).toEqual([true]);
});

describe('a sync engine in tabs', () => {
  const server = `import { createServer } from 'node:http';
    const all = new Set();
    createServer(({ url }, response) => {
      for (const id of url.slice(1).split(',')) if (id) all.add(id);
      response.end(JSON.stringify([...all]));
    }).listen(80);`;
  /** It does not catch a failed request. */
  const engine = (edit: string, more = '') => `import { syncReplica } from './notes.cjs';
    import assert from 'node:assert';
    const ids = new Set(), once = (target, type) => new Promise((done) => target.addEventListener(type, done));
    let db;
    const store = () => db.transaction('ids', 'readwrite').objectStore('ids');
    ${more}
    export const edit = syncReplica({
      async open() {
        const request = indexedDB.open('db');
        request.onupgradeneeded = () => request.result.createObjectStore('ids');
        db = (await once(request, 'success')).target.result;
        for (const id of (await once(store().getAll(), 'success')).target.result) ids.add(id);
        setInterval(async () => {
          const response = await fetch('http://server/' + [...ids], { signal: AbortSignal.timeout(900) });
          for (const id of await response.json()) ids.add(id);
        }, 2_000);
      },
      edit: (id) => (ids.add(id), ${edit}),
      state: () => ids,
    });`;
  const AWAITS = `once(store().put(id, id).transaction, 'complete')`;
  const restarts = (kind: string) => clientFaults({ [kind]: 1, everyMs: [2_000, 4_000], lastMs: 200 });
  const run = (code: string, fault: ReturnType<typeof partitions>, browser = true) => {
    const from = folderWithNotes({ 'server.js': server, 'client.js': code });
    const sync = scenario({
      name: 'tabs',
      clients: 2,
      durationMs: 20_000,
      process: services({ server: './server.js' }, { from, client: { run: './client.js', browser } }),
      workload: calls({ edit: ({ unique }) => ({ id: `op${unique()}` }) }, { thinkMs: 1_000 }),
      faults: [fault],
      properties: [converges({ additions: true, durable: true, settleMs: 10_000 })],
    });
    return inMacrotask(() => runSeed(sync, 1, { withTimeline: false }));
  };

  test.each(['crash', 'reload'])('loses an edit in a %s, unless it awaits its commit', async (kind) => {
    expect((await run(engine('store().put(id, id)'), restarts(kind))).findings).toMatchObject([
      { property: 'converges' },
    ]);
    expect((await run(engine(AWAITS), restarts(kind))).findings).toEqual([]);
  });

  test('lives on after an uncaught error, which is a warning', async () => {
    const { findings, warnings } = await run(engine(AWAITS), partitions());
    expect(findings).toEqual([]);
    expect(warnings?.[0]?.finding.message).toContain('Uncaught (in promise)');
  });

  test('can silence that warning, or enforce it, with the lines that it gives', async () => {
    const withLine = (body: string) =>
      run(engine(AWAITS, `addEventListener('unhandledrejection', ${body});`), partitions());
    expect((await withLine('(event) => event.preventDefault()')).warnings).toBeUndefined();
    expect((await withLine('() => assert.fail()')).findings).toMatchObject([{ property: 'process-alive' }]);
  });

  test('stays online while only its server is away', async () => {
    const serverAway = storm({
      everyMs: 5_000,
      lastMs: 2_000,
      kinds: [startsAt(isolated, 1, () => ({ target: hosts(0) }))],
    });
    const { findings } = await run(engine(AWAITS, 'onoffline = () => assert.fail();'), serverAway);
    expect(findings).toEqual([]);
  });

  test.each([`await 1; throw new Error('late');`, `void import('no-such-package');`])(
    'does not live on after %s',
    async (line) => {
      expect((await run(engine(AWAITS, line), partitions())).findings).toMatchObject([
        { property: 'process-alive' },
      ]);
    },
  );

  test('a reload of a client that is no tab is refused', async () => {
    await expect(run('export function edit() {}', restarts('reload'), false)).rejects.toThrow(
      'the clients are no browser tabs',
    );
  });
});

test.each([
  [{ browser: true }, 'client must be a file, or have one as run; got { browser: true }'],
  [{ run: '../clients/client.ts', browser: 'yes' }, "browser of the client must be true or false; got 'yes'"],
  [
    { run: '../clients/client.ts', env: 'A=1' },
    "env of the client must be an object or a function; got 'A=1'",
  ],
  [{ run: '../clients/client.ts', brower: true }, 'the client of services() has no "brower"'],
])('the client %j is refused', (client, message) => {
  expect(() => services({ server: '../services.ts' }, { client: client as never })).toThrow(message);
});
