/** The steps of a run that changed the state of a process. */
import { countWhile } from '../../../core/text/count-while.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { RecordedState } from '../../../properties/run/states.ts';
import { differencesOf, type StateChange } from './differences.ts';

/** @param until the last step that counts */
export function changesIn(record: RunRecord, until = Infinity): readonly StateChange[] {
  const last = new Map<number, RecordedState>();
  return statesUntil(record, until).flatMap((state) => {
    const before = last.get(state.host);
    last.set(state.host, state);
    if (before === undefined) return [];
    const differences = differencesOf(before.fields, state.fields);
    const isRestart = state.boot !== before.boot;
    return isRestart || differences.length > 0 ? [{ ...state, isRestart, differences }] : [];
  });
}

export function statesUntil({ states = [] }: RunRecord, step: number): readonly RecordedState[] {
  return states.slice(
    0,
    countWhile(states.length, (i) => states[i]!.step <= step),
  );
}
