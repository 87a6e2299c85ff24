/** The lines of `replay --changes`: the steps that changed the state of a process, and the faults. */
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { ChangeWords, stateWords } from '../../../reports/timeline/states/change-words.ts';
import { changesIn } from '../../../reports/timeline/states/changes.ts';
import { InputError } from '../input/input-error.ts';
import type { TraceLine } from './trace-lines.ts';

/** Whether a line of the trace is shown among the changes: a fault, or something that the user prints. */
export function standsAmongChanges({ kind, hits }: TraceLine): boolean {
  return kind === 'printed' || kind === 'value' || (hits !== undefined && kind !== 'fault-tick');
}

/**
 * Unlike a timeline, these lines leave out no change, not even that of a count of ticks. They come after the
 * run, because only all of it tells which messages were late.
 * @param others the lines of the trace that stand among the changes
 * @throws InputError BAD_OPTION if the run has no states
 */
export function changeLines(record: RunRecord, others: readonly TraceLine[]): TraceLine[] {
  const { states, steps } = record;
  if (states === undefined) {
    throw new InputError(
      'BAD_OPTION',
      '--changes needs a protocol of your own whose processes have describe(), and this run has none.',
      ['try: … --trace'],
    );
  }
  const lineOf = (step: number, text: string): TraceLine => {
    const [seq = 0, at = 0, host = 0] = [steps.seq[step], steps.at[step], steps.host[step]];
    return { seq, at, host, kind: 'state', text, hash: '', isDetail: true };
  };
  const firsts = [...new Map(states.toReversed().map((state) => [state.host, state])).values()];
  const words = new ChangeWords(record);
  const lines = [
    ...firsts.map(({ step, fields }) => {
      const how = steps.kind[step] === 'start' ? 'started' : 'its earlier states were not recorded';
      return lineOf(step, `${how}: ${stateWords(fields)}`);
    }),
    ...changesIn(record).map((change) => lineOf(change.step, words.of(change, Infinity).text)),
  ];
  return [...others, ...lines].sort((a, b) => a.seq - b.seq);
}
