import { expect, test } from 'vitest';
import { atOnce } from '../slices.ts';
import { Bench } from './bench.test-support.ts';
import { createMachine, takesSlices, type SlicingMachine } from './machine.ts';
import type { Operation } from './operations.ts';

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

test('packed keys give the same answers, digests and snapshots, wherever their pages were split', () => {
  const [live, restored] = [new Bench(), new Bench()];
  const keys = 600;
  for (const round of [0, 1, 2]) {
    restored.machine.restore(live.machine.snapshot(), restored.effects);
    const before = live.machine.snapshot();
    const steps = (live.machine as SlicingMachine).snapshotInSlices(64, 0);
    let session = 0;
    for (let n = 0; n < keys; n += 1) {
      // Nobody acknowledges the replies, so a session soon is full.
      if (n % 20 === 0) for (const bench of [live, restored]) session = bench.open();
      const key = `${['k', 'é', '\ud83d'][n % 3]}${(n * 37) % keys}`;
      const valueIn = (one: number) => [-1 - n, `ü${n}`, 'v'.repeat(300), '\ud83d'][(n + one) % 4]!;
      const ask = (op: Operation) => {
        const answer = live.ask(session, op);
        expect(answer).not.toHaveProperty('error');
        expect(restored.ask(session, op)).toEqual(answer);
        return answer;
      };
      expect(ask({ f: 'get', key })).toHaveProperty('value', round === 0 ? null : valueIn(round - 1));
      ask({ f: 'putEphemeral', key, value: valueIn(round) });
      const written = ask({ f: 'putSiblings', key, actor: `a${round}`, value: valueIn(round) });
      expect(written).toHaveProperty('siblings.length', round + 1);
      if (round === 2 && n % 9 > 0) ask({ f: 'delete', key });
    }
    expect(restored.machine.digest()).toBe(live.machine.digest());
    expect(Buffer.compare(restored.machine.snapshot(), live.machine.snapshot())).toBe(0);
    expect(Buffer.compare(atOnce(steps), before)).toBe(0);
  }
});
