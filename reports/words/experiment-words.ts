import { counted } from './figures.ts';

const words = new Map([
  ['trials', 'the race tests of atomicCalls()'],
  ['sweep', 'the fault sweep'],
  ['delays', 'short network delays'],
  ['faults', 'random faults'],
  ['storms', 'some kinds of random faults'],
]);

/** Counts the pairs of `atomicCalls()` and of the fault sweep, in words that need no manual. */
export function countedTests(count: number): string {
  return counted(count, 'race or fault test', 'race and fault tests');
}

/** @param kind a key of the counters `experiments`, or one of `kindsLeft` */
export function experimentWords(kind: string): string {
  return words.get(kind) ?? kind;
}
