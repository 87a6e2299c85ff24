import { expect, test } from 'vitest';
import type { Ports, Process } from '../../core/ports.ts';
import { episode, planOf, ran } from '../chatter.test-support.ts';
import type { Fault } from './faults.ts';
import { clientCrash } from './nemesis/clients.ts';
import { drift, wallJump } from './nemesis/clocks.ts';
import { crash, powerCut } from './nemesis/crashes.ts';
import { diskFull, fsyncError, rotted } from './nemesis/disk-trouble.ts';
import { fsyncStall, isolatedStalledLeader } from './nemesis/disks.ts';
import { duplicating, flapping, lossy, reordering, slow } from './nemesis/links.ts';
import { isolated, majoritiesRing, partition, restCutOff } from './nemesis/partitions.ts';
import { pause } from './nemesis/pauses.ts';

const rate = { amount: 900_000 };
const faults: [Fault, Record<string, number | readonly number[]>][] = [
  [partition, {}],
  [isolated, {}],
  [isolatedStalledLeader, { longerUs: [1_000] }],
  [flapping, {}],
  [lossy, rate],
  [slow, { amount: 5_000 }],
  [duplicating, rate],
  [reordering, rate],
  [crash, {}],
  [powerCut, {}],
  [clientCrash, {}],
  [pause, {}],
  [drift, { deltaPpm: 100 }],
  [wallJump, { deltaUs: 1_000 }],
  [fsyncStall, {}],
  [fsyncError, {}],
  [diskFull, { roomBytes: 3 }],
  [rotted, {}],
];
const idle = (): Process => ({ receive() {}, wake() {} });
const touchedBy = (
  fault: Fault,
  args: Record<string, number | readonly number[]>,
  factory?: (ports: Ports) => Process,
) => {
  const plan = planOf({ atlas: [0], episodes: [episode({ fault: fault.id, args })] });
  const { world } = ran(plan, { faults: [fault], ...(factory && { factory }) });
  expect(world.fired).toEqual({ [fault.id]: 1 });
  return world.touched[fault.id];
};

test.each(faults.map(([fault, args]) => [fault.id, fault, args] as const))(
  '%s touches active servers, but not idle ones',
  (_id, fault, args) => {
    expect(touchedBy(fault, args)).toBe(1);
    expect(touchedBy(fault, args, idle)).toBe(0);
  },
);

test('a crash of an idle server counts as touching when it loses a message', () => {
  const asking = (ports: Ports): Process => ({
    start: () => ports.node === 1 && ports.timers.set(0, ports.clock.monotonicUs() + 300_000),
    wake: () => ports.transport.send(0, 1),
    receive() {},
  });
  const loss = { ...planOf().network, lossPpm: 0 };
  const plan = planOf({ network: loss, episodes: [episode({ fault: 'crash' })] });
  expect(ran(plan, { faults: [crash], factory: asking }).world.touched).toEqual({ crash: 1 });
});

test('a custom fault touches if it affects the world, or if it uses no control of the world', () => {
  const own = (start: Fault['start']): Fault => ({ id: 'own', start, stop() {} });
  const cutting = own((control) => control.cut(0, 1));
  expect(touchedBy(cutting, {})).toBe(1);
  expect(touchedBy(cutting, {}, idle)).toBe(0);
  expect(
    touchedBy(
      own(() => {}),
      {},
      idle,
    ),
  ).toBe(1);
  // Two servers are no ring, so this built-in fault cuts nothing and has no effect.
  expect(touchedBy(majoritiesRing, {})).toBe(0);
  expect(touchedBy(restCutOff, { passing: 0 }, idle)).toBe(1);
});
