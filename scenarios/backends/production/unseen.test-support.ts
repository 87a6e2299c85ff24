/** A shop whose mistakes no client sees, each with its mended twin. */
import { calls, crashes, healthy, inMacrotask, runSeed, scenario, services } from '../index.ts';
import type { HealthyOptions, Scenario, ScenarioSpec } from '../index.ts';
import { programsIn } from './programs.test-support.ts';

export const from = programsIn({
  'bank.mjs': `import { createServer } from 'node:http';
    createServer((request, response) => request.url === '/events' ? response.write('hello') : response.end()).listen(80);`,
  'shop.mjs': `import { createServer, get } from 'node:http';
    import { connect } from 'node:net';
    import { setTimeout as sleep } from 'node:timers/promises';
    const ask = () => new Promise((resolve, reject) => get('http://bank/', { agent: false }, (answer) => resolve(answer.resume())).on('error', reject));
    const forever = () => new Promise(() => {});
    const follow = (again) => get('http://bank/events', (events) => events.resume().on('close', again)).on('error', again);
    const soon = (work) => () => setTimeout(work, 300);
    let hasFailed = false;
    const atStart = {
      'fails-fast': ask,
      'never-again': async () => { if (Date.now() % 1e5 > 500) throw new Error('the file is damaged'); },
      'stops-polling': () => void (async () => { for (;; await sleep(200)) await ask(); })().catch(() => {}),
      polls: () => void (async () => { for (;; await sleep(200)) await ask().catch(() => {}); })(),
      'stops-its-timer': () => { const timer = setInterval(() => hasFailed && clearInterval(timer), 200); },
      'dies-in-a-timer': () => void setInterval(ask, 200),
      unsubscribed: () => follow(() => {}),
      subscribes: function again() { let isOver = false; follow(() => isOver || ((isOver = true), soon(again)())); },
      'subscribes-twice': () => follow(() => [1, 2].forEach(() => setTimeout(atStart.subscribes, 1_000))),
      reconnects: function again() { const socket = connect(80, 'bank').on('error', () => {}).on('close', soon(again)); if (hasFailed) setTimeout(() => socket.destroy(), 1_000); },
    };
    const inRequest = {
      hangs: async () => {
        await ask().catch(forever);
      },
      'gives-up': async (response) => { await Promise.race([ask().catch(forever), forever(), sleep(3_000)]); return response.destroyed; },
      'hangs-and-audits': () => { const work = ask().then(() => {}, forever); void sleep(1).then(() => {}); return work; },
      'long-poll': (response) => (response.req.url === '/news' ? forever() : undefined),
      complains: () => console.error(new Error('no price for article ' + Math.floor(Math.random() * 100))),
      refuses: (response) => { console.error(new Error('sold out')); response.statusCode = 409; },
      'complains-for-ever': () => ask().catch(() => (hasFailed = true)).then(() => void (hasFailed && console.error('Error: the cache is closed'))),
      'complains-for-a-while': () => ask().then(() => {}, console.error),
    };
    const { WAY } = process.env;
    await atStart[WAY]?.();
    createServer(async (request, response) => {
      const isGone = await (inRequest[WAY] ?? (() => ask().then(() => {}, () => void (hasFailed = true))))(response);
      if (isGone !== true) response.end();
    }).listen(80);`,
  'client.mjs': `
    export const ask = (path) => fetch('http://shop' + path, { signal: AbortSignal.timeout(1_000) }).then((answer) => answer.text());
    export const order = ({ id }) => ask('/orders/' + id);`,
  'reader.mjs': `import { ask } from './client.mjs';
    export { order } from './client.mjs';
    void (async () => { for (;;) await ask('/news').catch(() => new Promise((resolve) => setTimeout(resolve, 100))); })();`,
});

export interface Setting extends Partial<ScenarioSpec> {
  readonly options?: HealthyOptions;
  readonly service?: object;
}

export const outage: Setting = { faults: [crashes({ only: 'bank', everyMs: 2_500, downMs: 600, power: 0 })] };

export function shop(way: string, { options, service, ...more }: Setting = outage): Scenario {
  const env = { WAY: way };
  return scenario({
    name: 'shop',
    clients: 1,
    durationMs: 4_000,
    process: services(
      { bank: './bank.mjs', shop: { run: './shop.mjs', env, restartMs: 200, ...service } },
      { from, client: way === 'long-poll' ? './reader.mjs' : './client.mjs' },
    ),
    workload: calls({ order: ({ unique }) => ({ id: unique() }) }, { thinkMs: 100 }),
    properties: healthy({ withinMs: 20_000, ...options }),
    ...more,
  });
}

/** The violations and warnings of a run: `✗ handlers-end never-ends`, `? logged-errors goes-on`. */
export async function verdictOf(world: Scenario): Promise<string> {
  const { findings, warnings = [] } = await inMacrotask(() => runSeed(world, 2, { withTimeline: false }));
  return [
    ...findings.map(({ property, rule }) => `✗ ${property} ${rule}`),
    ...warnings.map(({ finding: { property, rule } }) => `? ${property} ${rule}`),
  ].join();
}
