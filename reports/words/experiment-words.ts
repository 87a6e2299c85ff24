const words = new Map([
  ['trials', 'trials of atomicCalls()'],
  ['sweep', 'the fault sweep'],
  ['delays', 'short delays'],
  ['faults', 'random faults'],
]);

/** @param kind a key of the counters `experiments` */
export function experimentWords(kind: string): string {
  return words.get(kind) ?? kind;
}
