/**
 * Limits of a recorded history. Histories are untrusted input, and may be huge. Each limit is far above what
 * real histories need, and has its own error. Together they bound the memory: if events are read one by one,
 * to one event and the open operations; if all operations are kept, by their number.
 */
export interface HistoryLimits {
  /**
   * The greatest length of an event in characters: of a line, or of an EDN form. Otherwise `EVENT_TOO_LONG`.
   */
  readonly eventChars: number;
  /** The greatest depth of brackets in one event. Otherwise `NESTED_TOO_DEEP`. */
  readonly nesting: number;
  /** The greatest number of operations. Otherwise `TOO_MANY_OPERATIONS`. */
  readonly operations: number;
  /**
   * The greatest number of operations that are open or of unknown result at the same time. A checker keeps
   * both in memory. Otherwise `TOO_MANY_PENDING`.
   */
  readonly pending: number;
}

/**
 * The defaults: 16 Mi characters for each event, depth 64, 10 million operations, a million of them pending.
 */
export const historyLimits: HistoryLimits = {
  eventChars: 16 * 1024 * 1024,
  nesting: 64,
  operations: 10_000_000,
  pending: 1_000_000,
};
