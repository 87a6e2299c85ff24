import { expect, test } from 'vitest';
import { Watchdog } from './watchdog.ts';
import { heartbeats } from './worker-messages.ts';

test('a worker that waits for a processor is not stuck, one that works or sleeps for too long is', () => {
  const life = new Int32Array(heartbeats.slots);
  const watchdog = new Watchdog(life, 1_000);
  const looks = (workedMs: number, sleptMs: number): number => {
    Atomics.add(life, heartbeats.beats, 1);
    for (let look = 0; look < 1_000; look += 1) if (watchdog.add({ workedMs, sleptMs })) return look;
    return Infinity;
  };
  expect(looks(0, 0)).toBe(Infinity);
  expect(looks(50, 0)).toBe(20);
  expect(looks(5, 0)).toBe(200);
  expect(looks(0, 50)).toBe(80);
  expect(looks(0, 3_600_000)).toBe(80);
});

test('the time in which a file is compiled does not count, and does not undo the time before it', () => {
  const life = new Int32Array(heartbeats.slots);
  const watchdog = new Watchdog(life, 1_000);
  const isStuckAfter = (workedMs: number, ownWork: number): boolean => {
    Atomics.store(life, heartbeats.ownWork, ownWork);
    return watchdog.add({ workedMs, sleptMs: 0 });
  };
  const looks = [isStuckAfter(0, 0), isStuckAfter(600, 0), isStuckAfter(60_000, 1), isStuckAfter(600, 0)];
  expect(looks).toEqual([false, false, false, true]);
});
