import { expect, test } from 'vitest';
import { projectWith } from '../../../sim/programs/harness.test-support.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import type { AtomicCallsOptions, Scenario, ScenarioSpec } from '../index.ts';
import { atomicCalls, calls, pauses, redis, scenario, services, stub } from '../index.ts';
import { programsIn } from '../production/programs.test-support.ts';

const from = programsIn({
  'shop.mjs': `import { createServer } from 'node:http';
    import { Redis } from 'ioredis';
    const redis = new Redis('redis://redis');
    let tickets = 0, welcomed = 0;
    const routes = {
      async seat(id) {
        if ((await redis.scard('seats')) >= 3) return 409;
        await redis.sadd('seats', id);
      },
      async safeSeat(id) {
        const script = "if redis.call('scard', KEYS[1]) >= 3 then return 0 end return redis.call('sadd', KEYS[1], ARGV[1])";
        if (!(await redis.eval(script, 1, 'seats', id))) return 409;
      },
      async pay(id) {
        await fetch('http://bank/charges', { method: 'POST', body: id });
        await redis.set('paid:' + id, 'yes');
      },
      async ticket(id) {
        if (tickets >= 2) return 409;
        await redis.set('ticket:' + id, 'yes');
        tickets += 1;
      },
      async welcome(id) {
        const isSecond = ++welcomed === 2;
        await redis.set('guest:' + id, 'yes');
        if (isSecond) await redis.set('second', id);
      },
      closed: async () => 403,
    };
    createServer(async ({ url }, response) => {
      const [, name, id] = url.split('/');
      response.writeHead((await routes[name](id)) ?? 200).end();
    }).listen(80);`,
  'bank.mjs': `export default { 'POST /charges': () => ({}) };`,
  'client.mjs': ['seat', 'safeSeat', 'pay', 'ticket', 'welcome', 'closed']
    .map(
      (name) =>
        `export const ${name} = async ({ id }) => (await fetch('http://shop/${name}/' + id, { method: 'POST' })).text();`,
    )
    .join('\n'),
});

function shop(name: string, options?: AtomicCallsOptions, more: Partial<ScenarioSpec> = {}): Scenario {
  const hosts = {
    redis: redis(),
    bank: stub(`${from}/bank.mjs`),
    shop: { run: './shop.mjs', replicas: name === 'ticket' || name === 'welcome' ? 1 : 2 },
  };
  return scenario({
    name: 'shop',
    clients: 2,
    process: services(hosts, { from, client: './client.mjs' }),
    workload: calls({ [name]: ({ unique }) => ({ id: unique() }) }),
    properties: [atomicCalls(options)],
    ...more,
  });
}

const run = (world: Scenario, options = {}) =>
  inMacrotask(() => runSeed(world, 1, { withTimeline: false, ...options }));

test('a race at a limit is found, and its own plan shows it again', async () => {
  const world = shop('seat');
  const { findings, runs, counters } = await run(world);
  expect(findings).toMatchObject([
    { property: 'atomic-calls', rule: 'race', earlierPlace: 'shop.mjs:7', place: 'shop.mjs:8' },
  ]);
  expect([findings[0]!.message, ...findings[0]!.details!].join('\n')).toMatchInlineSnapshot(`
    "Two requests POST /seat/* at once both get 200. Neither order of the two gives these responses.
    A: POST /seat/c1x9002
    B, also without a login, on another replica: POST /seat/c1x9003
    A reads at shop.mjs:7: SCARD seats
    B runs, then A writes at shop.mjs:8: SADD seats c1x9002
    From the handler: shop.mjs:32 → shop.mjs:8
                   together               A then B       B then A
    response to A  200                    200            409
    response to B  200                    409            200
    seats          …01, c1x9002, c1x900…  …01, c1x9002]  …01, c1x9003]
    To accept it: atomicCalls({ except: ['POST /seat/* + POST /seat/*: seats'] })"
  `);
  expect(counters!['atomic-pairs']).toEqual({ 'POST /seat/* + POST /seat/*': 1 });
  const { plan, result } = runs![0]!;
  const again = await run(world, { plan: JSON.parse(JSON.stringify(plan)), withTimeline: true });
  expect(again).toMatchObject({ hash: result.hash, findings });
  expect(JSON.stringify(again.timeline)).toMatch(/c1x9002.*c1x9003/);
  expect(JSON.stringify(again.timeline)).not.toContain('c1x9001');
});

test('the same limit in a script passes, with its pair tried', async () => {
  const { findings, warnings, counters } = await run(shop('safeSeat'));
  expect([findings, warnings]).toEqual([[], undefined]);
  expect(counters!['atomic-pairs']).toEqual({ 'POST /safeSeat/* + POST /safeSeat/*': 1 });
});

test('a charge without its mark is half done', async () => {
  const { findings } = await run(shop('pay'));
  expect(findings.map(({ message, details }) => [message, ...details!].join('\n'))).toMatchInlineSnapshot(`
    [
      "If shop crashes, POST /pay/* makes only some of its writes. Nothing finishes, undoes or marks it.
    POST /pay/c1x1
    It writes at shop.mjs:15: POST /charges c1x1
    It never writes at shop.mjs:16: SET paid:c1x1 yes
    From the handler: shop.mjs:32 → shop.mjs:16
                   with the fault  not sent  completed
    POST /charges  1 sent          (none)    1 sent
    paid:c1x1      (none)          (none)    yes
    To accept it: atomicCalls({ except: ['POST /pay/* alone: bank, paid:*'] })",
      "shop-2 died of an unhandled rejection: TypeError: fetch failed, because of Error: read ECONNRESET
    Node ends a program that leaves a rejection unhandled.
    try: await the promise, or catch it
    in this test of atomicCalls(): POST /pay/* alone
    to skip that test: atomicCalls({ except: ['POST /pay/* alone'] })",
    ]
  `);
});

test('a race in the memory of a program is found in fresh runs', async () => {
  const { findings } = await run(shop('ticket'));
  expect(findings).toMatchObject([{ rule: 'race', message: expect.stringContaining('both get 200') }]);
});

test('a correct program is not accused because restored data meets its old memory', async () => {
  const { findings, counters } = await run(shop('welcome', { except: ['POST /welcome/* alone'] }));
  expect(findings).toEqual([]);
  expect(counters!['atomic-pairs']).toEqual({ 'POST /welcome/* + POST /welcome/*': 1 });
});

test('a crash in the survey is reported, and nothing counts as tried', async () => {
  const client = `export const seat = () => void setTimeout(() => { throw new Error('broken'); });`;
  const process = services(
    { redis: redis() },
    { from: projectWith({ 'client.mjs': client }), client: './client.mjs' },
  );
  const { findings, counters } = await run(shop('seat', {}, { process }));
  expect(findings).toMatchObject([{ property: 'process-alive', message: expect.stringContaining('broken') }]);
  expect(counters!['checked']).toMatchObject({ 'atomic-calls trials': 0 });
});

test('an accepted pair is not tried, and a route that never succeeds is named', async () => {
  const workload = calls({ seat: ({ unique }) => ({ id: unique() }), closed: { id: 1 } });
  const { findings, counters } = await run(
    shop('seat', { except: ['POST /seat/* + POST /seat/*'] }, { workload }),
  );
  expect(findings).toEqual([]);
  expect(counters).toMatchObject({
    'atomic-untried': { 'POST /closed/* never succeeded in the first run of atomicCalls() (status 403)': 0 },
  });
});

test('a kind that is skipped lists nothing', async () => {
  const { findings, counters } = await run(shop('seat', { skip: ['race'] }));
  expect([findings, counters!['atomic-pairs']]).toEqual([[], {}]);
});

test('beside faults, the trials take the first seed, and come again with other arguments', async () => {
  const world = shop('safeSeat', {}, { faults: [pauses()] });
  const plans = await inMacrotask(() => [1, 2, 3, 4].map((seed) => world.plan(seed)));
  expect(plans.map(({ trials }) => trials !== undefined)).toEqual([true, false, false, true]);
  expect(plans[3]!.trials).not.toEqual(plans[0]!.trials);
});
