/** The sweep of a system with many steps makes only the calls that each pair needs. */
import { beforeAll, expect, test } from 'vitest';
import { shrinkRepro } from '../../../engine/shrink/shrink-repro.ts';
import { calls, healthy, inMacrotask, production, runSeed, scenario, services } from '../../index.ts';
import { programsIn } from '../programs.test-support.ts';

const names = ['a', 'b', 'c', 'sell', 'restock', 'register'];
const from = programsIn({
  'bank.mjs': `import { createServer } from 'node:http';
    createServer((_, response) => response.end()).listen(80);`,
  'shop.mjs': `import { createServer } from 'node:http';
    const put = (path) => fetch('http://bank' + path, { method: 'PUT' }).then((answer) => answer.text());
    let [stock, isRegistered, failed, free] = [0, false, '', 10];
    const routes = {
      restock: async () => void (stock = 1),
      sell: async () => stock > 0 && stock-- && put('/sales'),
      register: async () => !isRegistered && (isRegistered = true) && put('/register'),
      async a() {
        if (process.env.LEAKS && free-- <= 0) throw new Error('no slot');
        await put('/a');
        await put('/a');
        free += 1;
      },
      b: () => put('/b'),
      c: () => (process.env.STUCK && failed === 'c' ? Promise.reject(new Error('stuck')) : put('/c')),
    };
    createServer((request, response) => {
      const name = request.url.slice(1);
      // The failure of any other route mends c.
      routes[name]().then(() => response.end(), () => ((failed = name), response.writeHead(503).end()));
    }).listen(80);`,
  'client.mjs': names
    .map(
      (name) => `export async function ${name}() {
        const answer = await fetch('http://shop/${name}', { method: 'POST', signal: AbortSignal.timeout(5_000) });
        await answer.text();
        if (!answer.ok) throw new Error('status ' + answer.status);
        // As axios does, it returns what no thread can send.
        return { request() {} };
      }`,
    )
    .join('\n'),
});

const shopWith = (env: Record<string, string>) =>
  scenario({
    name: 'many-steps',
    clients: 2,
    durationMs: 4_000,
    process: services(
      { bank: './bank.mjs', shop: { run: './shop.mjs', env } },
      { from, client: './client.mjs' },
    ),
    workload: calls(Object.fromEntries(names.map((name) => [name, ({ unique }) => ({ id: unique() })]))),
    faults: production(),
    properties: healthy({ withinMs: 5_000, leaks: false, halfDone: false, twice: false }),
  });
const shop = shopWith({});
/** No mistake shows without a fault, so all shops have the same baseline run. */
function withBaseline(other: typeof shop): typeof shop {
  for (const [name, lesson] of shop.learnt!) other.learnt!.set(name, structuredClone(lesson));
  return other;
}
const stagedSeeds = (): number[] =>
  Array.from({ length: shop.lastSeed!() }, (_, i) => i + 1).filter((seed) => shop.plan(seed).stages);

beforeAll(() => inMacrotask(() => void shop.plan(1)));

test('few seeds try all pairs, also those of a step that needs data or comes only once', async () => {
  const results = await inMacrotask(() => stagedSeeds().map((seed) => runSeed(shop, seed)));
  const pairs = Object.keys(results[0]!.counters!['pairs']!);
  expect(results.flatMap(({ findings }) => findings)).toEqual([]);
  expect(pairs.join()).toMatch(/PUT \/sales.*PUT \/register/);
  expect(pairs.filter((pair) => results.every(({ counters }) => counters!['pairs']![pair] === 0))).toEqual(
    [],
  );
  const tried = Object.values(results[0]!.counters!['pairs']!).filter((times) => times > 0).length;
  expect(tried).toBeGreaterThan(20);
  expect(results[0]!.counts.operationsOk / tried).toBeLessThan(12);
});

test('no two calls of a run have the same id, also after the healing', () => {
  for (const seed of stagedSeeds()) {
    const ids = shop
      .plan(seed)
      .clients.flatMap(({ operations, afterwards }) => [
        ...operations,
        ...afterwards!.functions.flatMap((one) => one.operations),
      ])
      .map(({ op }) => (op as { id: string }).id);
    expect(new Set(ids).size).toBe(ids.length);
  }
});

test('a later fault cannot mend what an earlier one broke, and the run shrinks to an ordinary plan', async () => {
  const stuck = withBaseline(shopWith({ STUCK: '1' }));
  const shrunk = await inMacrotask(() => {
    const { findings, resolutions } = runSeed(stuck, 2, { withTimeline: false });
    expect(findings).toMatchObject([{ property: 'calls-recover', message: expect.stringMatching(/^c\(\)/) }]);
    const options = { eventsMax: 5_000_000, isNew: true, onSmaller() {}, onProgress() {} };
    return shrinkRepro(stuck, { plan: stuck.plan(2), decisions: [], resolutions }, findings[0]!, options);
  });
  expect(shrunk).toMatchObject({ answer: 'shrunk', smallest: { after: { faults: 1, operations: 1 } } });
  expect(shrunk).not.toHaveProperty('smallest.run.plan.stages');
});

test('a frequent step loses so many responses that a leak uses up its pool', async () => {
  const leaking = withBaseline(shopWith({ LEAKS: '1' }));
  const { findings } = await inMacrotask(() => runSeed(leaking, 2, { withTimeline: false }));
  expect(findings).toMatchObject([{ property: 'calls-recover', message: expect.stringMatching(/^a\(\)/) }]);
});

test('a fault whose step does not come in its stage never comes', async () => {
  const plan = shop.plan(2);
  const [id] = plan.stages!.find(({ faults }) => faults?.length === 1)!.faults!;
  // The stage of the first fault does not call c, but a stage soon after it does.
  const { id: later, when } = plan.world.episodes.find((one) => JSON.stringify(one.when).includes('PUT /c'))!;
  const episodes = plan.world.episodes.map((one) => (one.id === id ? { ...one, when } : one));
  const changed = { ...plan, world: { ...plan.world, episodes } };
  const { resolutions } = await inMacrotask(() => runSeed(shop, 2, { plan: changed, untilUs: 15_000_000 }));
  const hasCome = (episode?: number) =>
    resolutions.some((one) => one.episode === episode && one.hosts.length > 0);
  expect([hasCome(id), hasCome(later)]).toEqual([false, true]);
});

test('a scenario that gets the baseline of another thread draws the same plans without a run', () => {
  const copy = withBaseline(shopWith({}));
  // A run would throw here, because this is not a macrotask of its own.
  for (const seed of [1, 2, 3]) expect(copy.plan(seed)).toEqual(shop.plan(seed));
});
