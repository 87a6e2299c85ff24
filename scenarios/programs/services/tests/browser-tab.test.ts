import { expect, test } from 'vitest';
import {
  calls,
  exactly,
  inMacrotask,
  runSeed,
  scenario,
  services,
  type Client,
  type ExactFault,
} from '../../../index.ts';
import { folderWithNotes } from './noting.test-support.ts';

/** Calls the client's functions at these times. @returns what they have returned */
async function resultsOf(
  code: string,
  client: Partial<Client>,
  called: [number, string][],
  faults: ExactFault[] = [],
) {
  const from = folderWithNotes({
    'server.js': 'setInterval(() => {}, 1e6);',
    'client.js': code,
    'double.js': 'export const name = "double";',
  });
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

test('a tab hears when a partition cuts it off from all servers, and when that ends', async () => {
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
      const db = await open('app');
      const { bytes } = await result(storeOf(db, 'edits').index('byText').get('a'));
      const key = await result(storeOf(db, 'edits').add({ text: 'c' }));
      const meta = await result(storeOf(db, 'meta').getAllKeys());
      return [upgrades, bytes[0], key, meta, (await indexedDB.databases()).map(({ name }) => name)];
    }`;
  const called: [number, string][] = [
    [100, 'save'],
    [2_000, 'load'],
    [4_000, 'load'],
  ];
  const [, ...loaded] = await resultsOf(code, TAB, called, [crash(1_000), crash(3_000)]);
  expect(loaded).toEqual([
    [0, 7, 3, ['cursor'], ['app']],
    [0, 7, 4, ['cursor'], ['app']],
  ]);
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
