import { expect, test } from 'vitest';
import { ownWork } from '../../../sim/heartbeat.ts';
import { EndlessError, orSayWhere } from './endless.ts';

/** Blocks the thread for some wall time. */
function block(ms: number): void {
  for (const began = performance.now(); performance.now() - began < ms;);
}

test('on a busy machine a run that takes long is repeated with a longer limit', () => {
  let used = 0;
  // As if other processes had the processor nearly all the time.
  const clock = (): number => (used += 1);
  expect(
    orSayWhere(
      (eachSecond) => {
        eachSecond(() => block(150));
        return 'ended';
      },
      100,
      clock,
    ),
  ).toBe('ended');
});

test('a run that uses the processor that long is endless', () => {
  expect(() => orSayWhere((eachSecond) => eachSecond(() => block(Infinity)), 100)).toThrow(EndlessError);
});

test('a run that compiles for longer than the limit is not endless', () => {
  let used = 0;
  const compile = (): void =>
    ownWork(() => {
      used += 150;
      block(150);
    });
  const clock = (): number => used;
  expect(() => orSayWhere((eachSecond) => eachSecond(compile), 100, clock)).not.toThrow();
});
