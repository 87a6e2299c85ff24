/**
 * The operations of a user's machine.
 *
 * | operation | answer |
 * |---|---|
 * | `command` machine name args, and `query` outside the log | `{ value }` with the result as JSON, or `{ error: 'THREW', name, message, code }` |
 * | `outcome`, which the leader logs in place of a command that it has run | that of the command |
 * | `upgradeMachine` machine version | `{ version }` that the group runs now |
 * | `forceWrite` key [value] | that of `put`, or without a value that of `delete` |
 *
 * The refusals are `OTHER_MACHINE`, `UNKNOWN_FUNCTION`, `RESULT_TOO_LARGE`, `WRITES_TOO_LARGE`, `TIME_LIMIT`,
 * and those of registers. They change nothing.
 */
import type { OperationTable } from '../operation-table.ts';
import type { RegisterValue, Writes } from '../registers/registers.ts';

/** Names a function of a user's machine. */
export interface FunctionCall {
  /** The name of the machine. */
  readonly machine: string;
  readonly name: string;
  /** The argument as JSON. */
  readonly args?: string | undefined;
}

/** The leader adds the time and the seed for random numbers. */
export interface CommandOperation extends FunctionCall {
  readonly f: 'command';
  readonly timeMs?: number;
  readonly seed?: number;
}

/** `text` is what the command did when the leader ran it (outcome.ts). */
export interface OutcomeOperation {
  readonly f: 'outcome';
  readonly name: string;
  readonly text: string;
}

/** An operator's write, which may also change a key of the machine. */
export interface ForceWriteOperation {
  readonly f: 'forceWrite';
  readonly key: string;
  readonly value?: RegisterValue;
  readonly isJson?: boolean;
}

/** An operation of a user's machine that goes through the log. */
export type UserOperation =
  | CommandOperation
  | OutcomeOperation
  | ForceWriteOperation
  | { readonly f: 'upgradeMachine'; readonly machine: string; readonly version: number };

export const callFields = { machine: 'text', name: 'text', args: 'text?' } as const;

export const userOperations = {
  command: { tag: 80, fields: { ...callFields, timeMs: 'count?', seed: 'count?' } },
  upgradeMachine: { tag: 81, fields: { machine: 'text', version: 'count' } },
  outcome: { tag: 82, fields: { name: 'text', text: 'text' } },
  forceWrite: { tag: 83, fields: { key: 'text', value: 'value?', isJson: 'plain?' } },
} as const satisfies OperationTable;

export function forcedWrites({ key, value, isJson }: ForceWriteOperation): Writes {
  return new Map([[key, value === undefined ? null : { value, isJson: isJson === true }]]);
}
