/**
 * Operations on registers that keep concurrent values (siblings).
 *
 * | operation | answer |
 * |---|---|
 * | `getSiblings` key | `{ siblings, context }` |
 * | `putSiblings` key actor value [context] | `{ siblings, context }` after the write; `{ rejected: true, siblings, context }` under *reject*, if a value was concurrent |
 * | `deleteSiblings` key actor [context] | the same |
 * | `casSiblings` key actor value context | `{ done, siblings, context }`; done if the context covers all writes to the key |
 *
 * A sibling is `{ actor, counter, value }`. A context, `{ key, clock: [[actor, counter] …] }`, names the
 * writes that a client has seen. The client sends it back unchanged. A refusal is `{ error, … }`, and changes
 * nothing: `CONTEXT_MALFORMED`, `CONTEXT_KEY`, `CONTEXT_AHEAD`, `KEY_ACTORS_FULL`, `SIBLINGS_FULL`,
 * `MERGE_FAILED`, `KEY_TOO_LONG`, `VALUE_TOO_LARGE`, `TOO_MANY_KEYS`.
 */
import type { OperationTable } from '../operation-table.ts';
import type { RegisterValue } from '../registers/registers.ts';

/** The writes to a key that a client has seen. */
export interface Context {
  readonly key: string;
  readonly clock: readonly (readonly [actor: string, counter: number])[];
}

/** An operation on a register with siblings. */
export type SiblingOperation =
  | { readonly f: 'getSiblings'; readonly key: string }
  | {
      readonly f: 'putSiblings';
      readonly key: string;
      /** The client's configured name. It stays the same when the client restarts. */
      readonly actor: string;
      readonly value: RegisterValue;
      readonly context?: Context;
      /** The writer's wall clock, for people. No decision uses it. */
      readonly wallUs?: number;
    }
  | { readonly f: 'deleteSiblings'; readonly key: string; readonly actor: string; readonly context?: Context }
  | {
      readonly f: 'casSiblings';
      readonly key: string;
      readonly actor: string;
      readonly value: RegisterValue;
      readonly context: Context;
    };

export const siblingOperations = {
  getSiblings: { tag: 60, fields: { key: 'text' } },
  putSiblings: {
    tag: 61,
    fields: { key: 'text', actor: 'text', value: 'value', context: 'plain?', wallUs: 'count?' },
  },
  deleteSiblings: { tag: 62, fields: { key: 'text', actor: 'text', context: 'plain?' } },
  casSiblings: { tag: 63, fields: { key: 'text', actor: 'text', value: 'value', context: 'plain' } },
} as const satisfies OperationTable;
