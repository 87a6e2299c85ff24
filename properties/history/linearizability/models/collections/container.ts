/**
 * Shared by queues and stacks: an operation puts a value in, and another one takes one out, or answers `null`
 * if there is none.
 */
import type { Model } from '../../model.ts';
import { canonical, shownValue } from '../json-value.ts';
import { asked, demandValue, keyOf, wellFormed, withOperations, type Keyed } from '../keyed.ts';

type Moving = Keyed & { readonly f: string; readonly value?: unknown };
type Shared =
  | 'name'
  | 'key'
  | 'operationKinds'
  | 'handles'
  | 'prepare'
  | 'readOnly'
  | 'hindsight'
  | 'describe';

export function container<Op extends Keyed & { readonly f: string }>(
  name: string,
  put: Op['f'],
  take: Op['f'],
): Required<Pick<Model<unknown, Op, unknown>, Shared>> {
  const { operationKinds, handles } = withOperations({ [put]: 'write', [take]: 'read' });
  const valueIn = (op: Moving): unknown => (op.f === put ? op.value : undefined);
  return {
    name,
    key: keyOf,
    operationKinds,
    handles,
    prepare: (operations) =>
      wellFormed<Moving>({ name, handles }, operations, (op) =>
        op.f === put ? demandValue(op.value) : null,
      ),
    readOnly: (op, value) => op.f === take && value === null,
    hindsight: {
      leaves: (op) => canonical(valueIn(op)),
      shows: (op, value) => (op.f === take && value !== null ? canonical(value) : undefined),
      answerOf: () => null,
      unseen: (op) => (op.f === put ? { ...op, value: null } : op),
    },
    describe(op, value) {
      if (op.f === put) return `${asked(put, op)} ${shownValue(valueIn(op))}`;
      if (value === undefined) return asked(take, op);
      return `${asked(take, op)} → ${value === null ? 'empty' : shownValue(value)}`;
    },
  };
}
