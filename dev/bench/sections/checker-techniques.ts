/** Measures how many states each technique saves the search for linearizability. */
import { resolve } from 'node:path';
import {
  everyTechnique,
  type Techniques,
} from '../../../properties/history/linearizability/search/techniques.ts';
import { costWithout, groupsOfHistories } from '../checker/without-technique.ts';
import { breathe, sized } from '../section.ts';
import type { Measured, Measuring } from '../section.ts';
import { compact } from '../table.ts';

export const name = 'checker-techniques';
export const about =
  'The states that the search of all orders needs with one technique switched off: for the histories of the grid with 1,000 operations, for those of simulated runs without their places in the log and with 5 % of the responses lost, and for recorded ones, if a folder is given.';

export async function measure(measuring: Measuring): Promise<Measured> {
  const { work, histories, stop, onProgress } = measuring;
  const groups = groupsOfHistories(work, histories && resolve(histories));
  const all = [null, ...(Object.keys(everyTechnique) as (keyof Techniques)[])];
  const notes: string[] = [];
  for (const technique of all.slice(0, sized(measuring, all.length))) {
    const label = technique === null ? 'all techniques' : `without ${technique}`;
    for (const [group, some] of groups) {
      onProgress(`${label}, ${group}`);
      await breathe(stop);
      const { states, undecided } = costWithout(technique, some);
      notes.push(`${label}, ${group}: ${compact(states)} states, ${undecided} of ${some.length} undecided`);
    }
  }
  return { notes };
}
