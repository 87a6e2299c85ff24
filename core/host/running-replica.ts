/** A replica, as the program that has started it sees it. */

/** Why a replica has stopped. */
export interface Stopped {
  /** `DISK_FAILED`, `LOG_CORRUPT`, `FOLDER_UNUSABLE`, …; `THREW` for a bug of the core. */
  readonly code: string;
  readonly message: string;
}

/** A replica that runs in this process. */
export interface RunningReplica {
  readonly id: number;
  readonly address: string;
  /** How often a replica has started in this folder. */
  readonly boot: number;
  /** Resolves when the replica has stopped because of an error; never because of `stop`. */
  readonly stopped: Promise<Stopped>;
  /** Current term. */
  readonly term: number;
  /** The leader of that term as far as this replica knows; −1 for none. */
  readonly leader: number;
  /** The state as plain data, for debugging. */
  describe(): unknown;
  /**
   * Closes connections, waits for fsyncs, and releases the folder. Acknowledged data is durable even without
   * it.
   */
  stop(): Promise<void>;
}
