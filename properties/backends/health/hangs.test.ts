import { expect, test } from 'vitest';
import type { Observation } from '../../../core/observe.ts';
import { IN_QUEUE } from '../../data/mistake.ts';
import type { Finding } from '../../finding.ts';
import { Watchers } from '../../watchers.ts';
import { callsEnd } from './calls-end.ts';

const [DB, SHOP, CLIENT] = [0, 1, 2];

/** Each call is its function, the statements that it sends, and whether it ends: `pay read write .` */
function variantsOf(...calls: readonly string[]): unknown[] {
  const facts = {
    servers: [DB, SHOP],
    hosts: 3,
    progressBoundUs: 0,
    rhoPpm: 0,
    maxStates: 0,
    searchAnyway: false,
  };
  const variants: unknown[] = [];
  const goesPast = ({ variant }: Finding): boolean => variants.push(variant) > 0;
  const watchers = new Watchers([callsEnd({}, 1_000)], { ...facts, goesPast });
  const now = { at: 0, node: CLIENT, group: 0, boot: 1, seq: 1 };
  const observe = (observation: Observation, node = CLIENT): void =>
    watchers.observe(observation, { ...now, node, at: (now.at += 2_000_000) });
  const take = (request: string, cause: string, text: string, from: number, via: string): void =>
    observe(
      { kind: 'requestTaken', protocol: 'redis', request, cause, from, via, text, values: [], place: '' },
      from - 1,
    );
  for (const [id, call] of calls.entries()) {
    const [f = '', ...steps] = call.split(' ');
    observe({ kind: 'invoked', process: id, id, op: { f } });
    take(`${id}`, `call ${id}`, f, CLIENT, `client ${id}`);
    for (const step of steps.filter((text) => text !== '.'))
      take(`${id} ${step}`, `${id}`, step, SHOP, step === 'audit' ? 'other pool' : 'pool');
    if (steps.includes('.')) observe({ kind: 'completed', process: id, id, outcome: 'ok' } as Observation);
  }
  observe({ kind: 'healed', phase: 'all', hosts: [DB, SHOP, CLIENT] });
  watchers.waits({ ...now, at: now.at + 1_000 }, 0);
  return variants;
}

const hanging = ['pay read write .', 'ship list .', 'pay read', 'pay', 'ship'];

test('hangs before one server wait in one queue, also if another pool still works', () =>
  expect(variantsOf(...hanging, 'note audit .')).toEqual([IN_QUEUE, IN_QUEUE, IN_QUEUE]));

test('each waits at a place of its own if a later call has got a connection of their pool', () =>
  expect(variantsOf(...hanging, 'look count .')).toEqual([
    'pay after read',
    'pay after pay',
    'ship after ship',
  ]));
