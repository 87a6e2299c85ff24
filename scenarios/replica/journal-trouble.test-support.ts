/**
 * A journal loses no acknowledged write if trouble strikes at a step, and again at any step of the next
 * start.
 */
import { expect, test } from 'vitest';
import { JournalHost } from './journal-host.test-support.ts';

export const small = { shares: true, journalBytes: 1_500 };
export const repairing = (under: JournalHost): (boolean | undefined)[] =>
  under.members.map(({ recovered }) => recovered?.repairing);

const allSteps = [...Array(70).keys()];
export const sampledSteps = allSteps.filter((step) => step % 5 === 3);
export const otherSteps = allSteps.filter((step) => !sampledSteps.includes(step));

/** Passes through writes, new terms, checkpoints and compactions. */
function work(under: JournalHost, count: number): void {
  for (let step = 0; step < count; step += 1) {
    if (step % 19 === 18) under.members[step % 3]!.rewrite();
    if (step % 2 === 0) under.write(Math.floor(step / 25));
    under.step();
  }
}

const troubles: { readonly [name: string]: (under: JournalHost) => void } = {
  'a power cut': (under) => under.restart(true),
  'a crash of the process': (under) => under.restart(false),
  'a failed fsync': (under) => {
    under.failStep();
    work(under, 6);
    under.restart(false);
  },
  'a full disk': (under) => {
    under.bench.disk.fill(400);
    work(under, 6);
    under.restart(false);
    work(under, 3);
    under.bench.disk.freeSpace();
    under.restart(false);
  },
};

export function testTroubleAt(steps: readonly number[]): void {
  test.each(Object.keys(troubles))(
    'by %s at a step, and more trouble at any step of the next start',
    (name) => {
      let restored = 0;
      for (const first of steps) {
        for (let second = 0; second < 20; second += 1) {
          const under = new JournalHost(3, small, first * 20 + second + 1);
          const check = (): void => {
            const found = [under.losers, repairing(under)];
            expect(found, `steps ${first} and ${second}`).toEqual([[], [false, false, false]]);
            if (under.observed.some((one) => 'restored' in one && one.restored !== 0)) restored += 1;
          };
          work(under, first);
          troubles[name]!(under);
          check();
          work(under, second);
          Object.values(troubles)[(first + second) % 4]!(under);
          check();
          work(under, first % 25);
          under.restart(true);
          check();
        }
      }
      expect(restored).toBeGreaterThan(100);
    },
  );
}
