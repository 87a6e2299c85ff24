/** The lines of the summary about what programs ran with, and what they looked for in vain. */
import type { Counts } from '../../result/counts/counters.ts';
import { oneLine } from '../../words/visible-text.ts';

type Lines = readonly (readonly [label: string, text: string])[];

const NAMED_MAX = 5;
const LINE_MAX = 200;

/** @param counts by package */
export function addonLines(counts: Counts): Lines {
  const names = Object.keys(counts).sort().join(', ');
  return [
    [
      'warning',
      `native addons were allowed (${names}). They can reach real files and real random numbers, so these ` +
        'runs may not replay exactly, and were not checked for determinism',
    ],
  ];
}

/** @param counts by sentence */
export function inVainLines(counts: Counts): Lines {
  return Object.keys(counts)
    .sort()
    .slice(0, NAMED_MAX)
    .map((text) => ['warning', oneLine(text, LINE_MAX)]);
}
