/**
 * The steps of a finding about a user's state machine. The core has put the commands into one order, so how
 * it did that explains nothing. The commands themselves do.
 */
import { firstOfEach } from '../../properties/map-entries.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { formatObservation } from '../words/observation-words.ts';
import type { ConflictStep } from './conflict.ts';
import type { Candidate } from './rules.ts';
import { timelineStepsMax } from './step.ts';

const kinds = /^(commandRan|function(Varied|LeftWork|Crashed))$/;

/** The cited steps, and before them the last commands that have changed keys. Null for any other finding. */
export function commandSteps(record: RunRecord, conflict: readonly ConflictStep[]): Candidate[] | null {
  const last = conflict.at(-1)?.observation;
  // A user's protocol may emit a kind of the same name, without the name of a function.
  if (last == null || !kinds.test(last.kind) || !('name' in last)) return null;
  const cited = new Set(conflict.map(({ observation }) => observation));
  const all = record.observations.slice(
    0,
    record.observations.findIndex((one) => one.observation === last) + 1,
  );
  const writing = all.filter(
    ({ observation: o }) =>
      o.kind === 'commandRan' && (o.writes as unknown[] | undefined)?.at(0) !== undefined,
  );
  const firsts = firstOfEach(writing, ({ observation }) => (observation as { readonly index: number }).index);
  const recent = new Set(firsts.slice(cited.size - timelineStepsMax));
  return all
    .filter((one) => recent.has(one) || cited.has(one.observation))
    .map(({ step, observation }) => ({
      step,
      rule: cited.has(observation) ? 'conflict' : 'object',
      weight: 100,
      text: formatObservation(observation, record),
    }));
}
