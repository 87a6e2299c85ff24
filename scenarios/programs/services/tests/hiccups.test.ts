/** Time inside an event: hiccups, and the warning about long computations. */
import { pbkdf2Sync } from 'node:crypto';
import { expect, test } from 'vitest';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import type { Scenario } from '../../../backends/index.ts';
import { calls, crashes, hiccups, scenario, services } from '../../../backends/index.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { usedMs } from '../../../engine/run/thread-time.ts';
import { observedRun } from './machines.test-support.ts';

function worldOf(app: string, spec: Partial<Parameters<typeof scenario>[0]> = {}, client = ''): Scenario {
  const from = folderWith({ 'app.mjs': app, 'client.mjs': client });
  return scenario({
    name: 'hiccups',
    durationMs: 20_000,
    process: services({ app: './app.mjs' }, { from, client: './client.mjs' }),
    faults: [hiccups({ stillMs: 150 })],
    properties: [],
    ...spec,
  });
}

test.each(['Date.now()', '+new Date()', 'performance.now()', 'Number(process.hrtime.bigint()) / 1e6'])(
  'a deadline passes between two looks with %s, and the timeline names the line',
  async (now) => {
    const app = (second: string): string => `setInterval(() => {
      const now = ${now};
      if (now + 100 - ${second} < 0) throw new Error('negative delay');
    }, 200);`;
    const world = worldOf(app(now));
    const { timeline = [] } = await inMacrotask(() => runSeed(world, 1));
    const text = timeline.map((step) => JSON.stringify(step)).join('\n');
    expect(text).toMatch(/stood still for 150 ms inside a callback.*app\.mjs:3/);
    expect((await observedRun(worldOf(app('now')))).findings).toEqual([]);
  },
);

test('nobody sees a time that has not come, and no clock goes back, also after a crash', async () => {
  const app = `
    import { createServer } from 'node:http';
    createServer((_, response) => {
      const times = [Date.now(), Date.now(), Date.now()];
      console.log(String(process.hrtime.bigint()));
      response.end(String(times[2]));
    }).listen(80);`;
  const client = `
    import assert from 'node:assert';
    export async function ask() {
      const theirs = Number(await (await fetch('http://app')).text());
      assert(theirs < Date.now() + 10);
    }`;
  const faults = [hiccups({ stillMs: 1_500, everyMs: 500 }), crashes({ downMs: 10, everyMs: 900, power: 0 })];
  const spec = { clients: 2, durationMs: 5_000, faults, workload: calls({ ask: {} }, { thinkMs: 200 }) };
  for (const own of [faults, faults.slice(0, 1)]) {
    const { findings, of } = await observedRun(worldOf(app, { ...spec, faults: own }, client));
    const times = of('printed')
      .filter(({ host }) => host === 0)
      .map(({ text }) => Number(text));
    expect(findings).toEqual([]);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(times.some((time, i) => time - times[i - 1]! >= 1.5e9)).toBe(true);
  }
});

test('a long computation is counted, but waiting for the clock is not', async () => {
  const counted = async (work: string): Promise<unknown> => {
    const app = `import { pbkdf2Sync } from 'node:crypto'; setTimeout(() => { ${work} }, 10);`;
    return (await observedRun(worldOf(app, { faults: [] }))).counters?.['computed'];
  };
  const fromMs = usedMs();
  let rounds = 0;
  for (; usedMs() < fromMs + 100; rounds += 10_000) pbkdf2Sync('a', 'b', 10_000, 32, 'sha256');
  // A core that was shared during the measurement can be twice as quick afterwards.
  expect(await counted(`pbkdf2Sync('a', 'b', ${30 * rounds}, 32, 'sha256');`)).toEqual({ app: 1 });
  expect(await counted('for (const end = Date.now() + 3_000; Date.now() < end; );')).toBeUndefined();
});
