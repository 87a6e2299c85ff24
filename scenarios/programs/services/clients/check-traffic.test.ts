/** Final checks that cannot run, and checks that fail although a request of theirs went wrong. */
import { expect, test } from 'vitest';
import { projectWith } from '../../../../sim/programs/harness.test-support.ts';
import { atEnd, exactly, inMacrotask, runSeed, scenario, services } from '../../../backends/index.ts';

const files = {
  'shop.mjs': `
    import { createServer } from 'node:http';
    import net from 'node:net';
    const seen = new Set();
    createServer(({ url, socket }, response) => {
      const isFirst = !seen.has(url);
      seen.add(url);
      if (url === '/silent' || (url === '/silent-once' && isFirst)) return;
      if (url === '/closes') socket.destroy();
      else if (url === '/half') response.write('2');
      else response.end('2');
    }).listen(80);
    net.createServer((socket) => socket.pipe(socket)).listen(7);`,
  'node_modules/echo/index.js': `
    exports.open = () => {
      const socket = require('node:net').connect(7, 'shop').on('error', () => {}).resume();
      return () => {
        if (socket.destroyed) throw new Error('in words of its own');
        socket.write('?');
        return require('node:events').once(socket, 'data');
      };
    };
    exports.validate = () => { throw new Error('not valid'); };`,
  'client.mjs': `
    import assert from 'node:assert';
    import { setTimeout as sleep } from 'node:timers/promises';
    import echo from 'echo';
    const get = async (path) => (await fetch('http://shop' + path, { signal: AbortSignal.timeout(2_000) })).text();
    let ask = echo.open();
    export const reconnects = async () => {
      try { await ask(); } finally { ask = echo.open(); }
    };
    export const timesOutOnce = () => get('/silent-once');
    export const thenAsserts = async () => assert(await get('/silent-once') === '1', 'charged twice');
    export const silent = () => get('/silent');
    export const half = () => get('/half');
    export const closed = async () => { await get('/'); await get('/closes'); };
    export const refused = () => fetch('http://shop:81');
    export const wraps = () => get('/').then(refused).catch((cause) => { throw new Error('no', { cause }); });
    export const ownTimeout = () =>
      Promise.race([fetch('http://shop/silent'), sleep(500).then(() => { throw new Error('too slow'); })]);
    export const slow = () => sleep(35_000).then(refused);
    export const throws = async () => { await get('/'); throw new Error('charged twice'); };
    export const throwsLater = async () => { await get('/'); await refused().catch(() => {}); throw new Error('charged twice'); };
    export const asserts = () => refused().catch(() => assert.fail('the shop must listen'));
    export const validates = async () => { await refused().catch(() => {}); echo.validate(await get('/')); };
    export const local = () => { throw new Error('charged twice'); };`,
};

/** @param power if set, the shop has crashed before the check: with a power cut (1), or without (0) */
async function runOf(check: string, power?: 0 | 1) {
  const from = projectWith(files);
  const process = services({ shop: './shop.mjs' }, { from, client: './client.mjs' });
  const shop = exactly(scenario({ name: 'shop', durationMs: 1_000, process, properties: [atEnd(check)] }), {
    servers: 1,
    untilMs: 1_000,
    healMs: { quorum: 0, all: 60_000 },
    faults:
      power === undefined
        ? []
        : [{ fault: 'crash', hosts: ['shop'], atMs: 500, forMs: 100, args: { power } }],
  });
  let tries = 0;
  const listener = { judging: () => void (tries += 1) };
  const { findings, undecided } = await inMacrotask(() =>
    runSeed(shop, 1, { withTimeline: false, listener }),
  );
  expect(undecided).toEqual([]);
  return { finding: findings[0], tries };
}

test.each([
  ['meets a connection that a power cut has broken', 'reconnects', 1],
  ['uses a package that knows that its connection has ended', 'reconnects', 0],
  ['times out once', 'timesOutOnce', undefined],
] as const)('a check that %s holds at its second try', async (_, check, power) => {
  expect(await runOf(check, power)).toEqual({ finding: undefined, tries: 2 });
});

test('an assertion that fails at the second try is the violation', async () => {
  const finding = { rule: 'assertion-failed', message: 'charged twice' };
  expect(await runOf('thenAsserts')).toMatchObject({ finding, tries: 2 });
});

test.each([
  ['silent', '4 times', 'shop did not answer'],
  ['half', '4 times', 'it timed out'],
  ['closed', '4 times', 'shop closed the connection'],
  ['refused', '4 times', 'shop refused the connection'],
  ['wraps', '4 times', 'shop refused the connection'],
  ['ownTimeout', '4 times', 'shop did not answer'],
  ['slow', 'once', 'shop refused the connection'],
])('%s() could not run, and is tried %s: %s', async (check, tried, obstacle) => {
  const { finding } = await runOf(check);
  expect(finding?.rule).toBe('could-not-run');
  expect(finding?.message).toContain(
    `${check}() could not run, so its property was not checked. It was tried ${tried} after all faults were healed, and ${obstacle}: `,
  );
});

test.each(['throws', 'throwsLater', 'asserts', 'validates', 'local'])(
  '%s() is a violation at once, also after a crash',
  async (check) => {
    expect(await runOf(check, 0)).toMatchObject({ finding: { rule: 'assertion-failed' }, tries: 1 });
  },
);
