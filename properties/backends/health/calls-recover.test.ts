import { expect, test } from 'vitest';
import type { Observation } from '../../../core/observe.ts';
import { Watchers } from '../../watchers.ts';
import { callsRecover } from './calls-recover.ts';

const [REDIS, API, WORKER, CLIENT] = [0, 1, 2, 3];

test('of two silent connections, the finding names the one on which the calls wait', () => {
  const hostNames = ['redis', 'api', 'worker', 'client-1'];
  const facts = { servers: [0, 1, 2], hosts: 4, hostNames, progressBoundUs: 0, rhoPpm: 0, maxStates: 0 };
  const watchers = new Watchers([callsRecover({}, 1_000_000)], { ...facts, searchAnyway: false });
  let at = 0;
  const see = (node: number, observation: Observation): void =>
    watchers.observe(observation, { at: (at += 100_000), node, group: 0, boot: 1, seq: 1 });
  const call = (id: number, works: boolean): void => {
    const request = `r${id}`;
    see(CLIENT, { kind: 'invoked', process: 0, id, op: { f: 'pay' } });
    const sent = {
      cause: `call ${id}`,
      from: CLIENT,
      place: '',
      protocol: 'http',
      text: 'POST /pay',
      values: [],
    };
    see(API, { kind: 'requestTaken', request, ...sent });
    if (works) see(API, { kind: 'requestAnswered', request, status: 200 });
    else see(CLIENT, { kind: 'callRejected', id, error: 'TimeoutError', sign: 'time-out' });
    see(CLIENT, { kind: 'completed', id, outcome: works ? 'ok' : 'info' });
  };
  call(0, true);
  for (const client of [WORKER, API])
    see(client, {
      kind: 'connectionHit',
      how: 'silenced',
      connection: `${client}`,
      client,
      server: REDIS,
      port: 1,
    });
  see(REDIS, { kind: 'healed', phase: 'all', hosts: [0, 1, 2] });
  for (let id = 1; id <= 10; id += 1) call(id, false);
  expect(watchers.findings[0]!.message).toContain('after a connection from api to redis has gone silent');
});
