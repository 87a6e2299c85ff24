/**
 * The notes that `syncReplica()` makes (`sim/notes.ts`). `converges()` and its timeline read them. Those of
 * edits and states also have `sent`: how often their host has sent data.
 */
export const syncNotes = {
  /** A process has begun to open its replica. */
  started: 'sync.started',
  opened: 'sync.opened',
  /** `error`: why `open()` has rejected. */
  notOpened: 'sync.not-opened',
  /** `id`: an edit begins, and it has succeeded. */
  edits: 'sync.edits',
  edited: 'sync.edited',
  /**
   * The state has changed. It has either `json`, with sorted keys, or the `error` of `state()`. If JSON has
   * lost the type of a value, `exact` is the same text with such types.
   */
  state: 'sync.state',
  /** `state()` has returned the same again. */
  unchanged: 'sync.unchanged',
} as const;

/** The section of a result's counters that `converges()` writes, and its keys. */
export const SYNC_SECTION = 'sync';
export const syncCounts = {
  /** The runs in which a replica has shown an edit of another, and the other runs that had edits. */
  synchronised: 'synchronised runs',
  isolated: 'isolated runs',
  /** How often the replicas of those other runs have sent data after their first edits. */
  sentInIsolation: 'sent in isolated runs',
  /** The finished edits that no replica has after a crash of their author. */
  vanished: 'vanished edits',
  /** The runs in which that happened, although the scenario does not state `durable`. */
  unchosen: 'runs that need a choice of durable',
  /** Only with `durable`: the finished edits whose author has crashed afterwards. */
  outliving: 'edits before a crash',
} as const;

/** The longest time between two looks at a state. */
export const LOOK_MAX_MS = 8_000;

/**
 * Whether a text has the id of an edit. The id `c1x1` does not count where it is only the beginning of
 * `c1x12`.
 * @param all the ids of all edits of the run
 */
export function hasId(text: string, id: string, all: readonly string[]): boolean {
  const longer = all.filter((other) => other !== id && other.includes(id));
  return longer.reduce((rest, other) => rest.replaceAll(other, ' '), text).includes(id);
}
