/**
 * A register with `read`, `write` and `cas`, which writes if the current value is `from` (Jepsen's
 * `cas-register`). It holds any JSON value, and `null` before the first write.
 */
import { withProvedReaches } from '../bad-model.ts';
import type { Model } from '../model.ts';
import { isSameValue, nameOfValue, shownAs, shownValue } from './json-value.ts';
import {
  asked,
  demandWritten,
  keyOf,
  showsVersions,
  wellFormed,
  withOperations,
  type Keyed,
} from './keyed.ts';

/** A request to a `cas-register`. */
export type CasRegisterOp = Keyed &
  (
    | { readonly f: 'read' }
    | { readonly f: 'write'; readonly value: unknown }
    | { readonly f: 'cas'; readonly from: unknown; readonly to: unknown }
  );

/** A read answers the value. A cas answers whether it wrote. The response of a write is ignored. */
export type CasRegisterValue = unknown;

/** The state of a `cas-register`. */
export interface CasRegisterState {
  readonly value: unknown;
}

/** A register with compare-and-set. */
export const casRegister: Model<CasRegisterState, CasRegisterOp, CasRegisterValue> = withProvedReaches({
  name: 'cas-register',
  init: () => ({ value: null }),
  key: keyOf,
  ...withOperations({ read: 'read', write: 'write', cas: 'attempt' }),
  fitsClues: (clues) => !showsVersions(clues, 'read', 'write', 'cas'),
  prepare: (operations) => wellFormed(casRegister, operations, demandWritten),

  step(state, op, value) {
    switch (op.f) {
      case 'read':
        return value === undefined || isSameValue(state.value, value) ? state : null;
      case 'write':
        return { value: op.value ?? null };
      case 'cas': {
        const matches = isSameValue(state.value, op.from ?? null);
        if (value === false) return matches ? null : state;
        return matches && (value === true || value === undefined) ? { value: op.to ?? null } : null;
      }
    }
  },

  identity: (state) => nameOfValue(state.value),
  readOnly: (op, value) =>
    op.f === 'read' || (op.f === 'cas' && (value === false || isSameValue(op.from ?? null, op.to ?? null))),

  reaches: {
    from: (op, value) =>
      op.f === 'read' && value !== undefined
        ? nameOfValue(value)
        : op.f === 'cas' && (value === true || value === undefined)
          ? nameOfValue(op.from ?? null)
          : undefined,
    to(op, value) {
      if (op.f === 'write') return nameOfValue(op.value ?? null);
      return op.f === 'cas' && (value === true || value === undefined)
        ? nameOfValue(op.to ?? null)
        : undefined;
    },
  },
  firstValue: {
    what: 'any JSON value',
    stateOf: (value) => ({ value }),
    suggestedBy: (op, value) =>
      op.f === 'read' ? value : op.f === 'cas' && value === true ? op.from : undefined,
  },
  hindsight: {
    overwrites: true,
    leaves: (op) => (op.f === 'read' ? undefined : shownAs(op.f === 'write' ? op.value : op.to)),
    shows: (op, value) =>
      op.f === 'read' ? shownAs(value) : op.f === 'cas' && value === true ? shownAs(op.from) : undefined,
    answerOf: (op) => (op.f === 'cas' ? true : null),
    // The search knows which operations lead to a required value (`reaches`), and skips the others anyway.
    unseen: (op) => op,
  },

  describe(op, value) {
    const what = asked(op.f, op);
    if (op.f === 'write') return `${what} = ${shownValue(op.value)}`;
    const question = op.f === 'read' ? what : `${what} ${shownValue(op.from)} to ${shownValue(op.to)}`;
    if (value === undefined) return question;
    if (op.f === 'cas')
      return `${question} → ${value === true ? 'done' : value === false ? 'not done' : shownValue(value)}`;
    return `${question} → ${shownValue(value)}`;
  },
  describeState: (state) => shownValue(state.value),
});
