/** The lines of the summary about `record()` and `sometimes()`. */
import type { Counts } from '../../result/counts/counters.ts';
import { exact } from '../../words/figures.ts';
import { oneLine } from '../../words/observation-words.ts';

type Lines = readonly (readonly [label: string, text: string])[];

const NAMES_MAX = 12;

export function noteLines(counts: Counts): Lines {
  const all = Object.entries(counts).map(([name, count]) => `${oneLine(name)} ×${exact(count)}`);
  const more = all.length > NAMES_MAX ? [`and ${exact(all.length - NAMES_MAX)} more names`] : [];
  return [['notes', [...all.slice(0, NAMES_MAX), ...more].join(', ')]];
}

/** @param counts the number of runs that reached each text */
export function sometimesLines(counts: Counts): Lines {
  const all = Object.entries(counts);
  const never = all.filter(([, runs]) => runs === 0);
  return [
    [
      'sometimes',
      `${exact(all.length - never.length)} of ${exact(all.length)} conditions of sometimes() were reached`,
    ],
    ...never.map(([text]) => ['', `never reached: ${oneLine(text)}`] as const),
  ];
}
