/**
 * | operation | answer |
 * |---|---|
 * | `setLimits` [keys] [valueBytes] [sessions] [locksHeld] [lockQueue] [barriers] | all limits of the group; `LIMIT_OUT_OF_RANGE` |
 */
import type { OperationTable } from '../operation-table.ts';

/** The limits that decide responses. They are part of the replicated state, so replicas agree on them. */
export interface GroupLimits {
  /** Keys of the group. Keys with concurrent values are counted apart. */
  readonly keys: number;
  /** Length of a value in UTF-8. Concurrent values keep the default, because a response holds 16 of them. */
  readonly valueBytes: number;
  /** Open sessions. A client has one. */
  readonly sessions: number;
  /** Locks held at once, elections included. */
  readonly locksHeld: number;
  /** Requests that wait for one lock. */
  readonly lockQueue: number;
  readonly barriers: number;
}

/** Changes the given limits, and keeps the others. */
export type SettingsOperation = { readonly f: 'setLimits' } & Partial<GroupLimits>;

export const settingsOperations = {
  setLimits: {
    tag: 71,
    fields: {
      keys: 'integer?',
      valueBytes: 'integer?',
      sessions: 'integer?',
      locksHeld: 'integer?',
      lockQueue: 'integer?',
      barriers: 'integer?',
    },
  },
} as const satisfies OperationTable;
