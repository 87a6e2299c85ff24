import { expect, test } from 'vitest';
import { addCounters } from '../../../reports/result/counts/counters.ts';
import { pairLines } from '../../../reports/backends/sweep-lines.ts';
import { streamOf } from '../../../sim/random/random.ts';
import type { ProductionOptions, ScenarioSpec } from '../index.ts';
import {
  atEnd,
  atomicCalls,
  calls,
  damage,
  fullDisks,
  healthy,
  inMacrotask,
  lateAnswers,
  lostAnswers,
  newAddresses,
  production,
  redis,
  replica,
  runSeed,
  scenario,
  services,
  silentConnections,
} from '../index.ts';
import { isEpisodeOf, pairsOf } from './pairs.ts';
import { timedSweep } from './sweep.ts';
import { dealt } from './timed-runs.ts';
import { from, plain } from './production.test-support.ts';

const letters = (id: string): string => id.replace(/\d/g, (digit) => 'abcdefghij'[Number(digit)]!);

function shop(MENDED = '', options: ProductionOptions = {}) {
  return scenario({
    name: 'shop',
    clients: 2,
    durationMs: 6_000,
    process: services(
      { db: redis(), shop: { run: './shop.mjs', env: { MENDED } } },
      { client: './client.mjs', from },
    ),
    workload: calls({ order: ({ unique }) => ({ id: letters(unique()) }) }, { thinkMs: 200 }),
    faults: production(options),
    properties: [atEnd('mailedOnce')],
  });
}
const [mistaken, mended] = [shop(), shop('1')];

test('the first run of the sweep finds a check that races with the same call, and the mended shop holds', async () => {
  const found = await inMacrotask(() => runSeed(mistaken, 2, { withTimeline: false }));
  expect(found.findings).toMatchObject([{ property: 'mailedOnce', rule: 'assertion-failed' }]);
  expect((await inMacrotask(() => runSeed(mended, 2))).findings).toEqual([]);
});

test('the pairs name each step with its line, the start included, and ids that are words make no steps', async () => {
  const { counters } = await inMacrotask(() => runSeed(mistaken, 4, { withTimeline: false, untilUs: 1 }));
  expect(
    Object.keys(counters!['pairs']!)
      .filter((pair) => pair.startsWith('crash'))
      .sort(),
  ).toEqual([
    'crash just after: client → shop: POST /orders/* (client.mjs:2)',
    'crash just after: shop → db: EXEC after HINCRBY mails (shop.mjs:9)',
    'crash just after: shop → db: HEXISTS mails (shop.mjs:9)',
    'crash just after: shop → db: SETNX opened (shop.mjs:4)',
  ]);
});

test('a plan is plain data, and does not depend on the seeds that its thread has drawn before', async () => {
  const early = await inMacrotask(() => [1, 2, 3, 7].map((seed) => mended.plan(seed)).at(-1));
  expect(JSON.parse(JSON.stringify(await inMacrotask(() => shop('1').plan(7))))).toEqual(early);
});

test('the seeds up to the last one try each random fault, and end with a long outage', async () => {
  const plans = await inMacrotask(() =>
    Array.from({ length: mended.lastSeed!() }, (_, i) => mended.plan(i + 1)),
  );
  const stormsOf = (some: typeof plans) =>
    some.map(({ counters }) => counters).reduce(addCounters)!['storms']!;
  expect(Object.values(stormsOf(plans))).not.toContain(0);
  expect(stormsOf(plans.slice(0, -1))).toMatchObject({ outages: 0 });
  expect(plans.at(-1)!.world.episodes).toMatchObject([{ fault: 'crash', target: { hosts: [0] } }]);
});

test('only and without limit the faults', async () => {
  const limited = shop('1', { only: 'shop', without: ['sweep', 'deployments'] });
  const episodes = await inMacrotask(() =>
    [...Array(40).keys()].flatMap((i) => limited.plan(i + 1).world.episodes),
  );
  expect(episodes.filter(({ target }) => 'hosts' in target && target.hosts.includes(0))).toEqual([]);
  const ids = episodes.map(({ fault }) => fault);
  expect(ids).toContain('crash');
  expect(ids.filter((id) => id === 'deployment' || id === 'overtaken-answer')).toEqual([]);
});

test('the first runs of the sweep have all pairs, and later ones combine them', () => {
  const steps = [...Array(40).keys()].map(
    (i) =>
      ({
        step: `a → b: GET k${i}`,
        place: '',
        effect: 'reads',
        sender: 0,
        server: 1,
        gapUs: i < 30 ? 50_000 : null,
        isRoutine: false,
        streamsUs: 0,
        rows: 0,
        calls: [1],
        fullCalls: [1],
        lastUs: 0,
        isFirstWait: false,
        waitsForEver: false,
      }) as const,
  );
  const pairs = pairsOf(steps, { hosts: [0, 1], programs: [0], mayRepeat: true });
  const faultPhaseUs = 20_000_000;
  const sweep = timedSweep({ pairs, recoveries: [] }, dealt(pairs, faultPhaseUs), faultPhaseUs);
  const runs = [...Array(16).keys()].map((turn) => {
    const context = {
      servers: 2,
      clients: 1,
      atlas: [],
      faultPhaseUs,
      random: streamOf(turn + 1, 'test'),
    };
    const run = sweep.draw(
      { index: turn % sweep.runs, pass: Math.floor(turn / sweep.runs), isRepeat: false },
      context,
      turn + 1,
    );
    return 'drafts' in run ? run.drafts : [];
  });
  expect(pairs.length).toBe(120);
  expect(
    pairs.filter(
      (pair) =>
        !runs
          .slice(0, 13)
          .flat()
          .some((draft) => isEpisodeOf(pair, draft)),
    ),
  ).toEqual([]);
  const [one, other] = runs.at(-1)!.map(({ when }) => 'afterUs' in when && when.afterUs);
  expect(one).toBe(other);
});

test('the summary counts the pairs, and names those that are left', () => {
  expect(pairLines({ 'crash just after: a': 0, 'lose the answer: a': 3 })).toEqual([
    ['fault sweep', '1 of 2 fault tests done (each injects one fault at one step of a call). Left:'],
    ['', '· crash just after: a'],
  ]);
  expect(pairLines({ 'lose the answer: GET /answer': 0 })[1]).toEqual([
    '',
    '· lose the response: GET /answer',
  ]);
});

test.each<[() => unknown, string]>([
  [() => scenario({ ...plain, faults: [production() as never] }), 'faults holds an array'],
  [() => scenario({ ...plain, faults: production as never }), 'faults takes an array; got a function'],
  [() => lateAnswers({ lateMs: '5s' as never }), 'lateMs is "5s": times are in milliseconds'],
  [() => newAddresses({ downMs: -1 }), 'downMs is -1'],
  [() => fullDisks({ restart: 'false' as never }), 'restart is "false": it takes true or false'],
  [() => silentConnections({ stuck: null as never }), 'stuck is null'],
  [() => lostAnswers({ to: /COMMIT/ as never }), 'to is /COMMIT/'],
])('%#: a slip is refused with its value', (write, words) => {
  expect(write).toThrow(words);
});

test('damage hits only a named service', () => {
  const process = services({ shop: { run: './plain.mjs', replicas: 2 }, store: './plain.mjs' }, { from });
  const { plan } = scenario({ ...plain, process, faults: [damage({ only: 'store' })] });
  const targets = [...Array(12).keys()].flatMap((i) =>
    plan(i + 1).world.episodes.map(({ target }) => target),
  );
  expect(new Set(targets.flatMap((target) => ('hosts' in target ? target.hosts : [])))).toEqual(new Set([2]));
});

test('wrong options are refused', () => {
  expect(() => production({ without: ['deploy' as never] })).toThrow(
    /it takes a list of: sweep, deployments/,
  );
});

test('a synchronous system is refused by production(), atomicCalls() and healthy()', () => {
  const raft = (more: Partial<ScenarioSpec>) =>
    scenario({ name: 'raft', nodes: 3, durationMs: 100, process: replica(), properties: [], ...more });
  const refusal = (name: string, message: string, next: string) =>
    expect.objectContaining({ name, code: 'BAD_SCENARIO', message, next });
  const ofProperty = (subject: string) =>
    refusal(
      'ScenarioError',
      `scenario "raft": ${subject} checks the requests of programs, and this system runs none.`,
      'Write process: services({ … }), or leave out this property.',
    );
  // The first two are refused when a seed is planned, and the last when the scenario is defined.
  const withFaults = raft({ faults: production() });
  expect(() => withFaults.plan(1)).toThrow(
    refusal(
      'BadFaultError',
      'production() is for programs, and the system "replica" runs none.',
      'process: services({ … })',
    ),
  );
  const withTrials = raft({ properties: [atomicCalls()] });
  expect(() => withTrials.plan(1)).toThrow(ofProperty('atomicCalls()'));
  expect(() => raft({ properties: healthy() })).toThrow(ofProperty('the property calls-end'));
});
