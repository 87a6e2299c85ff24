/** Services with child processes: the option `commands`, faults and timelines. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { timelineSentence } from '../../../../reports/timeline/step.ts';
import type { Scenario } from '../../../backends/index.ts';
import { atEnd, calls, childKills, crashes, pauses, scenario, services } from '../../../backends/index.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { verifySeed } from '../../../engine/run/verify-run.ts';

const from = mkdtempSync(join(tmpdir(), 'processes-'));
afterAll(() => rmSync(from, { recursive: true }));

let files = 0;
/** Each text gets a new name, because compiled files are kept. */
function fileOf(text: string): string {
  const name = `./program-${(files += 1)}.mjs`;
  writeFileSync(join(from, name), text);
  return name;
}

test.each([
  [['git'], 'commands of "app" must be an object; got [ \'git\' ]'],
  [{ 'git status': null }, 'the command "git status" of "app" is not a plain name'],
  [{ git: { stdout: 'x' } }, "must be a function, a file or null; got { stdout: 'x' }"],
  [{ git: 'abc123' }, 'there is no file abc123 for the command "git" of "app"'],
])('a wrong value of the option commands is refused: %j', (given, message) => {
  const app = { run: fileOf(''), commands: given as never };
  expect(() => services({ app }, { from })).toThrow(message);
});

describe('a cluster whose workers are killed', () => {
  const SEED = 2;
  const bank = fileOf(`
    import { createServer } from 'node:http';
    const charges = [];
    createServer((request, response) => {
      const { url, method, headers } = request;
      if (method === 'POST' && !(headers['idempotency-key'] && charges.includes(url))) charges.push(url);
      response.end(JSON.stringify(method === 'GET' ? charges : 'charged'));
    }).listen(80);`);
  const shop = fileOf(`
    import cluster from 'node:cluster';
    import { createServer } from 'node:http';
    if (cluster.isPrimary) {
      const start = () => cluster.fork().on('error', () => {});
      for (const _ of [1, 2]) start();
      cluster.on('exit', start);
    } else
      createServer(async ({ url }, response) => {
        const headers = process.env.MENDED ? { 'idempotency-key': url } : {};
        await fetch('http://bank' + url, { method: 'POST', headers });
        setTimeout(() => response.end('paid'), 100);
      }).listen(80);`);
  const client = fileOf(`
    export async function pay({ order }) {
      const ask = async () => (await fetch('http://shop/' + order, { method: 'POST' })).text();
      return ask().catch(ask);
    }
    export async function chargedOnce() {
      const charges = await (await fetch('http://bank/')).json();
      const twice = charges.find((order, i) => charges.indexOf(order) < i);
      if (twice) throw new Error('order ' + twice.slice(1) + ' was charged twice');
    }`);
  const worldOf = (env: Record<string, string>, faults = [childKills()]): Scenario =>
    scenario({
      name: 'cluster',
      clients: 2,
      durationMs: 4_000,
      faults,
      process: services({ shop: { run: shop, env }, bank }, { client, from }),
      workload: calls({ pay: ({ client, calls }) => ({ order: 1_000 * (client + 1) + calls }) }),
      properties: [atEnd('chargedOnce')],
    });

  test('charges an order twice, and the timeline shows why', async () => {
    const world = worldOf({});
    const { timeline = [] } = await inMacrotask(() => runSeed(world, SEED));
    const text = timeline.map((step) => timelineSentence(step, world.plan(SEED).world)).join('\n');
    expect(text).toMatch(
      /shop \(pid \d+\) got from client-\d: POST \/(\d+), and did not answer[^]*bank got from shop \(pid \d+\): POST \/\1[^]*shop had its child process \d+ \(node program-\d+\.mjs\) killed\. This ended connection 1[^]*bank got from shop \(pid \d+\): POST \/\1/,
    );
  });

  test('holds once it is mended, also with crashes and pauses, and runs the same way twice', async () => {
    const world = worldOf({ MENDED: '1' }, [childKills(), crashes(), pauses()]);
    for (const seed of [SEED, SEED + 1, SEED + 2])
      expect((await inMacrotask(() => runSeed(world, seed))).findings).toEqual([]);
    expect(await inMacrotask(() => verifySeed(world, SEED))).toEqual({ same: true });
  });
});
