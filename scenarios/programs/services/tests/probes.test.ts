/** A program may try a feature at its start, and do well without it. Its bugs are still found. */
import { expect, test } from 'vitest';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import { withFewCalls } from '../../../backends/atomic/few-calls.test-support.ts';
import { makeRepro } from '../../../engine/replay/repro-file.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import type { ScenarioSpec } from '../../../backends/index.ts';
import { atomicCalls, calls, crashes, redis, scenario, services } from '../../../backends/index.ts';

const ofNode = "try { require('vm').measureMemory(); } catch {}";
const once = `if (!globalThis.hasAsked) { globalThis.hasAsked = true; ${ofNode} }`;
const ofServer = "require('net').connect(6379, 'redis').on('error', () => {}).resume().end('COMMAND\\r\\n');";

/** It forgets its counter in a crash. */
const counter = (atStart: string, atRequest = ''): string => `${atStart}
  let last = 0;
  require('http').createServer((_, response) => {
    ${atRequest}
    response.end(String(++last));
  }).listen(80);`;

const CLIENT = `import assert from 'node:assert';
  let last = 0;
  export async function take() {
    const number = Number(await (await fetch('http://app/')).text());
    assert(number > last, 'a number came twice');
    last = number;
  }`;

function worldOf(app: string, spec: Partial<ScenarioSpec>, job?: string) {
  const from = folderWith({
    'app.cjs': app,
    'client.mjs': CLIENT,
    'job.cjs': job ?? '',
    'node_modules/sdk.js': `exports.use = () => { ${once} };`,
  });
  const setup = job === undefined ? [] : ['./job.cjs'];
  return scenario({
    name: 'probes',
    clients: 1,
    durationMs: 4_000,
    process: services({ app: './app.cjs', redis: redis() }, { client: './client.mjs', from, setup }),
    workload: calls({ take: {} }, { thinkMs: 100 }),
    faults: [crashes({ only: 'app', everyMs: 3_000, downMs: 100 })],
    properties: [],
    ...spec,
  });
}

/** The details of the violation, or the code and the message of the error. */
function outcomeOf(app: string, spec: Partial<ScenarioSpec> = {}, job?: string): Promise<string> {
  const world = worldOf(app, spec, job);
  return inMacrotask(() => runSeed(world, 1, { withTimeline: false })).then(
    ({ findings: [found] }) => `${found?.message} ${found?.details?.join(' ')}`,
    ({ code, message }) => `${code} ${message}`,
  );
}

test.each([ofNode, ofServer])('a bug that needs a fault stands after the probe %s', async (probe) => {
  expect(await outcomeOf(counter(probe))).toMatch(/^client-1 failed .* twice .*a refusal was caught/);
});

test.each([ofNode, ofServer])('it is no probe if requests need it: %s', async (use) => {
  expect(await outcomeOf(counter('', use))).toMatch(/^UNSUPPORTED /);
});

test('it is no probe if the program prints it', async () => {
  const prints = ofNode.replace('catch {}', 'catch (error) { console.warn(error.message); }');
  expect(await outcomeOf(counter(prints))).toMatch(/^UNSUPPORTED /);
});

test('a refusal is named if no call succeeds', async () => {
  expect(await outcomeOf(ofNode, { faults: [] })).toMatch(/^UNSUPPORTED .*measureMemory.* no call succeeded/);
});

test('a race stands after a probe, if a single client does well', async () => {
  const racy = `${ofNode} let busy = 0;
    require('http').createServer((_, response) => {
      require('assert')(++busy === 1, 'two at once');
      setTimeout(() => (busy--, response.end(String(Date.now()))), 50);
    }).listen(80);`;
  expect(await outcomeOf(racy, { clients: 3, faults: [] })).toMatch(
    /^app threw: .*two at once .*a refusal was caught/,
  );
});

test('a refusal that a job of the set-up has caught counts in the runs', async () => {
  const broken = "require('http').createServer((_, response) => response.end('0')).listen(80);";
  expect(await outcomeOf(broken, {}, ofServer)).toMatch(/^UNSUPPORTED redis answered: ERR COMMAND/);
});

/** Two requests at once may both get the same seat. Few seats keep the search for a limit short. */
const seats = (atStart: string, atRequest = ''): string => `${atStart}
  const ask = (line) => new Promise((resolve) => {
    const socket = require('net').connect(6379, 'redis', () => socket.write(line + '\\r\\n'));
    socket.once('data', (data) => (socket.end(), resolve(String(data))));
  });
  let last = 0;
  require('http').createServer(async (_, response) => {
    ${atRequest}
    const taken = Number((await ask('GET seats')).split('\\n')[1]);
    if (taken < 3) await ask('SET seats ' + (taken + 1));
    response.end(String(++last));
  }).listen(80);`;

const trials = (): Partial<ScenarioSpec> => ({
  faults: [],
  workload: withFewCalls(calls({ take: {} })),
  properties: [atomicCalls()],
});

test('the survey of atomicCalls() tells a probe from a feature that requests need', async () => {
  expect(await outcomeOf(seats(ofNode), trials())).toMatch(/^Two requests GET \/ at once/);
  expect(await outcomeOf(seats('', ofNode), trials())).toMatch(/^UNSUPPORTED /);
});

test('the repro of a trial knows the probes, because a run with the usual load may fail', async () => {
  const world = worldOf(seats(ofNode), trials());
  const { plan, result } = (await inMacrotask(() => runSeed(world, 1))).runs![0]!;
  const ref = { from: 'catalogue', name: 'probes', file: '', exportName: '' } as const;
  expect(makeRepro(ref, result, plan, 0, true).plan.harmlessRefusals).toHaveLength(1);
});

test('a race stands after a probe in the first request', async () => {
  expect(await outcomeOf(seats('', once), trials())).toMatch(/^Two requests GET \/ at once/);
});

test('data that a crash loses may have needed what the program asked for once', async () => {
  expect(await outcomeOf(counter('', once))).toMatch(/^UNSUPPORTED /);
});

const redisDown = () => ({ faults: [crashes({ only: 'redis', everyMs: 3_000, downMs: 500 })] });

test.each([once, ofNode, ofNode.replace('catch {}', 'catch (error) { console.warn(error.message); }')])(
  'a death while another host is down stands after %s',
  async (use) => {
    expect(await outcomeOf(seats('', use), redisDown())).toMatch(/^app threw: .*a refusal was caught/);
  },
);

test('a death does not stand if only the fault has led to the refusal', async () => {
  const recovers = `process.on('uncaughtException', () => { ${ofNode} process.exit(1); });`;
  expect(await outcomeOf(seats(recovers), redisDown())).toMatch(/^UNSUPPORTED /);
});

test("a package's probe is the same one, whichever line uses the package first", async () => {
  const uses = `if (require('fs').existsSync('/tmp/used')) sdk.use();
    sdk.use();
    require('fs').writeFileSync('/tmp/used', '', { flush: true });`;
  expect(await outcomeOf(counter("const sdk = require('sdk');", uses))).toMatch(
    /^client-1 failed .* twice .*a refusal was caught/,
  );
});
