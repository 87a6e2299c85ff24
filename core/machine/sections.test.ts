import { expect, test } from 'vitest';
import { atOnce } from '../slices.ts';
import { Bench } from './bench.test-support.ts';
import { createMachine, takesSlices, type SlicingMachine } from './machine.ts';

/** Changes each section of the state. */
function work(bench: Bench, session: number, n: number): void {
  const lock = { lock: 'shared', holder: 'h' };
  const { token } = bench.ask(session, { f: 'acquire', ...lock, waitUs: 0 }) as { token: number };
  const answers = [
    bench.ask(session, { f: 'renew', ...lock, token, roundTripUs: n * 1_000 }),
    bench.ask(bench.open(), { f: 'acquire', ...lock, waitUs: 1_000 }),
    bench.ask(session, { f: 'put', key: 'k', value: n }),
    bench.ask(session, { f: 'putEphemeral', key: `e${n}`, value: 'v'.repeat(5_000) }),
    bench.ask(session, { f: 'delete', key: `e${n - 2}` }),
    bench.ask(session, { f: 'putSiblings', key: 's', actor: 'a', value: n }),
    bench.ask(session, { f: 'createBarrier', barrier: `b${n}` }),
    bench.ask(session, { f: 'setLimits', keys: 100 + n }),
  ];
  expect(JSON.stringify(answers)).not.toContain('error');
}

function busy() {
  const bench = new Bench();
  const session = bench.open();
  for (const n of [1, 2]) work(bench, session, n);
  return { bench, session, machine: bench.machine as SlicingMachine };
}

test('a snapshot holds the state of its beginning, whatever is applied between its slices', () => {
  const { bench, session, machine } = busy();
  const before = machine.snapshot();
  const steps = machine.snapshotInSlices(16, 0);
  for (let n = 3; n < 10; n += 1) {
    work(bench, session, n);
    expect(steps.next().done).toBe(false);
  }
  expect(atOnce(steps)).toEqual(before);
});

test('the old state serves until the last slice of a restore', () => {
  const { machine } = busy();
  const behind = new Bench();
  const before = behind.machine.digest();
  const steps = (behind.machine as SlicingMachine).restoreInSlices(machine.snapshot(), behind.effects, 16);
  const between = Array.from(steps, () => [behind.machine.digest(), behind.armed.size]);
  expect(between.length).toBeGreaterThan(10);
  expect(between).toEqual(between.map(() => [before, 0]));
  expect(behind.machine.snapshot()).toEqual(machine.snapshot());
  expect(behind.armed.has('lease shared')).toBe(true);
});

test('slices do not bypass a snapshot or a restore of the user', () => {
  const changes = [{}, { snapshot: () => new Uint8Array() }, { restore() {} }];
  expect(changes.map((own) => takesSlices(Object.assign(createMachine(), own)))).toEqual([
    true,
    false,
    false,
  ]);
});
