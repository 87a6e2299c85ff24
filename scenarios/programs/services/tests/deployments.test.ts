/** Deployments of services: signals, grace times, order and versions. */
import { expect, test } from 'vitest';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import { withWorld } from '../../../engine/author/plan-parts.ts';
import type { ScenarioPlan } from '../../../engine/author/scenario.ts';
import type { Scenario, Service } from '../../../backends/index.ts';
import { calls, crashes, deployments, healthy, redis, scenario, services } from '../../../backends/index.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { observedRun } from './machines.test-support.ts';

const server = (onSigterm: string, before = ''): string => `
  import { createServer } from 'node:http';
  ${before}
  const server = createServer((_, response) => setTimeout(() => response.end(), 100)).listen(80);
  server.keepAliveTimeout = 72_000;
  ${onSigterm === '' ? '' : `process.on('SIGTERM', () => { ${onSigterm} });`}`;

const client = `
  import http from 'node:http';
  const agent = new http.Agent({ keepAlive: true });
  export const get = () => new Promise((done, failed) => http.get('http://app', { agent }, (answer) => answer.resume().on('end', done)).on('error', failed));`;

type Spec = Partial<Parameters<typeof scenario>[0]>;

function worldOf(text: string, spec: Spec = {}, service: Partial<Service> = {}): Scenario {
  const from = folderWith({
    'app.mjs': text,
    'v2.mjs': server('', "console.log('v2');"),
    'client.mjs': client,
  });
  return scenario({
    name: 'deployed',
    durationMs: 5_000,
    process: services(
      { app: { run: './app.mjs', ...service }, cache: redis() },
      { from, client: './client.mjs' },
    ),
    faults: [deployments({ everyMs: 3_000 })],
    properties: [],
    ...spec,
  });
}

/** SIGTERM meets a request, and no other follows. */
function quietPlan(world: Scenario): ScenarioPlan {
  const plan = world.plan(1);
  const episodes = plan.world.episodes.map((one) => ({
    ...one,
    args: { ...one.args, meetsRequest: 1, quiet: 1 },
  }));
  return withWorld(plan, { episodes });
}

test.each([
  ['no listener', '', { how: 'signal', signal: 'SIGTERM', code: 143 }],
  ['an exit with a code', 'process.exit(3)', { how: 'exit', code: 3 }],
  ['nothing left to do', 'server.close()', { how: 'done', code: 0 }],
])('an end after SIGTERM is no violation, and the program starts again: %s', async (_, listener, end) => {
  const { findings, of } = await observedRun(worldOf(server(listener)));
  expect(findings).toEqual([]);
  expect(of('sigterm', 'exited', 'deployed', 'faultEnded')).toMatchObject([
    { kind: 'sigterm', host: 0, graceUs: 30_000_000 },
    { kind: 'exited', afterSigterm: true, restarts: true, ...end },
    { kind: 'deployed', file: 'app.mjs' },
    { kind: 'faultEnded' },
  ]);
});

test('an uncaught error during a shutdown is a death like any other', async () => {
  const text = server("throw new TypeError('closed twice')");
  expect((await observedRun(worldOf(text))).findings).toMatchObject([{ property: 'process-alive' }]);
  const { findings, of } = await observedRun(worldOf(text, {}, { restartMs: 50 }));
  expect(findings).toEqual([]);
  const error = { name: 'TypeError', message: 'closed twice', place: 'app.mjs:6' };
  expect(of('exited')).toMatchObject([{ how: 'threw', restarts: true, error }]);
});

test('a grace time goes on after the end of the faults', async () => {
  const { of } = await observedRun(worldOf(server(';'), {}, { replicas: 2 }));
  const [signalled, outlasted, exited, ...more] = of('sigterm', 'graceOutlasted', 'exited');
  expect(outlasted).toMatchObject({
    listening: [80],
    atMs: expect.closeTo(signalled!.atMs + 30_000, 0) as number,
  });
  expect(exited).toMatchObject({ how: 'signal', signal: 'SIGKILL', code: 137 });
  expect(more).toEqual([]);
});

test('the next replica is replaced when the one before listens again', async () => {
  const text = server('', "await new Promise((go) => setTimeout(go, 2_000)); console.log('listens');");
  const spec = { durationMs: 15_000, faults: [deployments({ everyMs: 8_000 })] };
  const { of } = await observedRun(worldOf(text, spec, { replicas: 2 }));
  const steps = of('sigterm', 'printed').filter(({ host, atMs }) => host < 2 && atMs > 8_000);
  expect(steps.map(({ kind, host }) => `${kind} ${host}`)).toEqual([
    'sigterm 0',
    'printed 0',
    'sigterm 1',
    'printed 1',
  ]);
});

test('a new version stays across power cuts', async () => {
  const faults = [
    deployments({ everyMs: 5_000 }),
    crashes({ everyMs: 8_000, downMs: 100, power: 1, only: 'app' }),
  ];
  const world = worldOf(
    server('', "console.log('v1');"),
    { durationMs: 9_000, faults },
    { versions: ['./v2.mjs'] },
  );
  const { lines } = await observedRun(world);
  expect(lines.filter((line) => line.startsWith('v'))).toEqual(['v1', 'v2', 'v2']);
});

test('a version that no service has is refused', () => {
  const world = (): unknown => worldOf('', { faults: [deployments({ to: './v2.mjs' })] }).plan(1);
  expect(world).toThrow('goes to "./v2.mjs", but no service that it may hit has this version');
});

test('a connection that was busy at SIGTERM keeps a server alive, unless it closes it later', async () => {
  const spec = { clients: 1, workload: calls({ get: () => ({}) }, { thinkMs: [300, 600] }) };
  const close = 'server.close(() => process.exit());';
  const outlasts = async (listener: string): Promise<boolean> => {
    const world = worldOf(server(listener), spec);
    return (await observedRun(world, 1, quietPlan(world))).of('graceOutlasted').length > 0;
  };
  expect(await outlasts(close)).toBe(true);
  expect(await outlasts(`${close} setInterval(() => server.closeIdleConnections(), 50);`)).toBe(false);
});

test('healthy() accuses a program that outlasts its grace time, also after the faults have ended', async () => {
  const spec = {
    clients: 1,
    workload: calls({ get: {} }, { thinkMs: 300 }),
    properties: healthy({ leaks: false }),
  };
  // The next request would end it.
  const world = worldOf(server("server.on('request', () => process.exit());"), spec);
  const { findings } = await observedRun(world, 1, await inMacrotask(() => quietPlan(world)));
  expect(findings).toMatchObject([{ property: 'stops-in-time' }]);
});

test('the plan restarts programs that fail, but no script that has done its work', async () => {
  const startsOf = async (code: number): Promise<number> => {
    const world = worldOf(`process.exit(${code});`, { faults: [] });
    const { of } = await observedRun(world, 1, { ...world.plan(1), configuration: { restartMs: 2_000 } });
    return of('exited').length;
  };
  expect([await startsOf(1), await startsOf(0)]).toEqual([3, 1]);
});
