const words = new Map([
  ['trials', 'trials of atomicCalls()'],
  ['sweep', 'the fault sweep'],
  ['delays', 'short delays'],
  ['faults', 'random faults'],
  ['storms', 'some kinds of random faults'],
]);

/** @param kind a key of the counters `experiments`, or one of `kindsLeft` */
export function experimentWords(kind: string): string {
  return words.get(kind) ?? kind;
}
