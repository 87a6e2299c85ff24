/**
 * The operations that call a user's machine.
 *
 * | operation | answer |
 * |---|---|
 * | `command` machine name args, and `query` outside the log | `{ value }` with the result as JSON, or `{ error: 'THREW', name, message, code }` |
 * | `upgradeMachine` machine version | `{ version }` that the group runs now |
 *
 * The refusals are `OTHER_MACHINE`, `UNKNOWN_FUNCTION`, `RESULT_TOO_LARGE`, `WRITES_TOO_LARGE`, and those of
 * registers. They change nothing.
 */
import type { OperationTable } from '../operation-table.ts';

/** Names a function of a user's machine. */
export interface FunctionCall {
  /** The name of the machine. */
  readonly machine: string;
  readonly name: string;
  /** The argument as JSON. */
  readonly args?: string | undefined;
}

/** An operation of a user's machine that goes through the log. */
export type UserOperation =
  /** The leader adds the time and the seed for random numbers. */
  | (FunctionCall & { readonly f: 'command'; readonly timeMs?: number; readonly seed?: number })
  | { readonly f: 'upgradeMachine'; readonly machine: string; readonly version: number };

export const callFields = { machine: 'text', name: 'text', args: 'text?' } as const;

export const userOperations = {
  command: { tag: 80, fields: { ...callFields, timeMs: 'count?', seed: 'count?' } },
  upgradeMachine: { tag: 81, fields: { machine: 'text', version: 'count' } },
} as const satisfies OperationTable;
