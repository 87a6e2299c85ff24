/**
 * Jepsen's files do not record the value with which a register begins: that stands in the test's code, as in
 * `(cas-register 0)`. Nearly all tests use `nil` or 0. This decides between the two by what the reads show.
 */
import type { FirstValue } from '../../../properties/history/formats/history-event.ts';
import type { NamedOp } from '../../../properties/history/formats/meaning.ts';
import type { ParsedHistory } from '../../../properties/history/formats/parse-history.ts';
import type { Operation } from '../../../properties/history/history.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import { casRegister } from '../../../properties/history/linearizability/models/cas-register.ts';
import { beginsWithZeros } from '../../../properties/history/linearizability/models/transaction-steps.ts';
import { transactions } from '../../../properties/history/linearizability/models/transactions.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { shownName } from './history-input.ts';

export interface AssumedInitial extends FirstValue {
  /** Tells the user of the assumption. */
  readonly warning: string;
  /** Set if the history has another explanation that is a bug, so that it must not pass on this value. */
  readonly doubt?: string;
}

type Recorded = Pick<ParsedHistory, 'operations' | 'layout' | 'modelFrom'>;

/** @returns `null` if the history begins with the model's own initial value, as far as it shows */
export function assumedInitial(model: AnyModel, history: Recorded): AssumedInitial | null {
  if (model === transactions && beginsWithZeros(history.operations)) {
    const warning =
      "Knossos's multi-register does not record its initial values. The reads suggest that all registers begin with 0. For other values, add --initial with an object of them.";
    return { value: 0, warning };
  }
  const isJepsens = history.layout?.isJepsens === true && history.modelFrom !== 'file';
  if (model !== casRegister || !isJepsens || !showsZeroFirst(history.operations, 'unless failed'))
    return null;
  const warning =
    'Jepsen does not record the initial value of a register. This one held 0 before any client had tried to write 0, so it counts as starting with 0. If it starts empty, that is a violation: add --initial null.';
  if (showsZeroFirst(history.operations, 'always')) return { value: 0, warning };
  const doubt = 'a read found 0 when only a cas that failed had tried to write it';
  return { value: 0, warning, doubt };
}

/**
 * Whether a register held 0 before any operation tried to write that, and none was ever found empty. A write
 * that failed counts as a try, because to see its value is a bug that Jepsen's tests often find.
 *
 * @param casCounts when a cas counts as a try; most of them fail
 */
function showsZeroFirst(operations: readonly Operation[], casCounts: 'always' | 'unless failed'): boolean {
  const firstTries = new Map<NamedOp['key'], number>();
  const sightings: Operation[] = [];
  for (const operation of operations) {
    const { f, key, value, from, to } = (operation.op ?? {}) as NamedOp;
    const isTry = casCounts === 'always' || (operation.outcome !== 'fail' && operation.value !== false);
    const triesZero = f === 'write' ? value === 0 : to === 0 && isTry;
    if (triesZero && !firstTries.has(key)) firstTries.set(key, operation.invokedAt);
    if (operation.outcome !== 'ok') continue;
    const found = f === 'read' ? operation.value : operation.value === true ? from : undefined;
    if (found === null) return false;
    if (found === 0) sightings.push(operation);
  }
  return sightings.some(({ op, invokedAt, completedAt }) => {
    const firstTry = firstTries.get((op as NamedOp).key) ?? Infinity;
    // A cas from 0 to 0 is itself the first try.
    return completedAt < firstTry || invokedAt === firstTry;
  });
}

/** The error for a history that passes only if its registers start with 0, which it does not prove. */
export function whichInitial(file: string, doubt: string): InputError {
  return new InputError(
    'BAD_INITIAL',
    `${shownName(file)} is linearizable if its registers start with 0, and not if they start empty: ${doubt}. Jepsen does not record the initial value.`,
    [
      "try: … --initial 0 if your test's model is (cas-register 0), or --initial null if it is (cas-register)",
    ],
  );
}
