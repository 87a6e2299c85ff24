/**
 * Timers of programs that ran between two observations that conflict. Such a timer is the most likely reason
 * for the conflict, and its line is the place to look at.
 */
import type { TimelineSources } from './conflict.ts';
import type { Candidate } from './rules.ts';
import { formatObservation } from '../words/observation-words.ts';

const placesMax = 2;
/** The same as for a crash of a host of the conflict. */
const weight = 63;

/**
 * The last run of each timer between the first and the last step of the conflict. Timeouts come before
 * intervals, which are mostly routine, and rare timers before frequent ones.
 */
export function timersBetween(sources: Omit<TimelineSources, 'causes' | 'subject'>): Candidate[] {
  const { record, past, conflict } = sources;
  const first = conflict[0]!.step;
  const last = conflict.at(-1)!.step;
  const runs = new Map<string, { repeats: boolean; times: number; candidate: Candidate | null }>();
  for (const { step, observation } of record.observations) {
    if (observation.kind !== 'timerRan' || step > last || 'within' in observation) continue;
    const text = formatObservation(observation, record);
    const known = runs.get(text);
    const isBetween = step > first && past[step] === 1;
    runs.set(text, {
      repeats: observation.repeats === true,
      times: (known?.times ?? 0) + 1,
      candidate: isBetween ? { rule: 'host', weight, step, text } : (known?.candidate ?? null),
    });
  }
  return [...runs.values()]
    .sort((a, b) => Number(a.repeats) - Number(b.repeats) || a.times - b.times)
    .flatMap(({ candidate }) => candidate ?? [])
    .slice(0, placesMax)
    .map((candidate, i) => ({ ...candidate, weight: weight - i }));
}
