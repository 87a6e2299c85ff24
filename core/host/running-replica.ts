/** A replica, as the program that has started it sees it. */

/** Why a replica has stopped. */
export interface Stopped {
  /** `DISK_FAILED`, `LOG_CORRUPT`, `FOLDER_UNUSABLE`, `REMOVED`, …; `THREW` for a bug of the core. */
  readonly code: string;
  readonly message: string;
}

/** The state machine that a replica runs. */
export interface MachineStatus {
  readonly name: string;
  readonly version: number;
  /**
   * Whether its log holds commands of release 0.11.0, which each replica must run with their old code.
   * `never`: the group has had none. `null`: the replica has not applied enough of its log to know.
   */
  readonly oldCommands: 'never' | 'left' | 'gone' | null;
}

/** One replica's view of itself and of its group. */
export interface ReplicaStatus {
  readonly role: 'leader' | 'follower' | 'candidate' | 'learner';
  readonly term: number;
  /** −1 for none. */
  readonly leader: number;
  /** The last entry that it knows to be committed. */
  readonly commitIndex: number;
  /** The last entry that its state contains. */
  readonly applied: number;
  /** The last entry in its log. */
  readonly lastIndex: number;
  /** The digest of its state after `applied`: eight hexadecimal digits. */
  readonly digest: string;
  /** Each alarm begins with its code, and says what to do. */
  readonly alarms: readonly string[];
  /**
   * Who may connect: holders of a certificate, the user who runs it, anybody (`insecure`), or all users of
   * this machine, in a group that began with 0.11.0 or older. Those releases do not tell.
   */
  readonly admits?: 'certified' | 'owner' | 'anybody' | 'localUsers';
  /** The number of connected clients. */
  readonly clients: number;
  /** Your state machine, if the replica has one. */
  readonly machine?: MachineStatus;
  /** The bytes of all keys and values. */
  readonly storedBytes?: number;
  /** While this replica leads, it refuses writes that take `storedBytes` above this. */
  readonly quotaBytes?: number;
  /** The other members. */
  readonly peers: readonly {
    readonly id: number;
    readonly votes: boolean;
    readonly isConnected: boolean;
    /** How many committed entries it has not acknowledged. Only a leader knows; others have `null`. */
    readonly lag: number | null;
  }[];
}

/** A replica that runs in this process. */
export interface RunningReplica {
  readonly id: number;
  readonly address: string;
  /** How often a replica has started in this folder. */
  readonly boot: number;
  /**
   * Resolves when the replica stops by itself, after an error or its removal; never because of `stop`. It
   * then releases its address and folder; `stop` waits for that.
   */
  readonly stopped: Promise<Stopped>;
  /** Current term. */
  readonly term: number;
  /** The leader of that term as far as this replica knows; −1 for none. */
  readonly leader: number;
  /** Returns the role, progress and alarms of this replica, without asking another one. */
  status(): ReplicaStatus;
  /** `null` if it has no alarm and serves a linearizable read within a second, which takes a quorum. */
  whyNotReady(): Promise<string | null>;
  /**
   * If this replica leads, it lets the voter with most of the log take over. Call it before `stop`, so that
   * writes need not wait for an election. It gives up after four of the longest election timeouts, or after
   * 5 s if that is sooner.
   * @returns false if it led, and no other replica has taken over
   */
  handOver(): Promise<boolean>;
  /** The state as plain data, for debugging. */
  describe(): unknown;
  /**
   * Closes connections, waits for fsyncs, and releases the folder. Acknowledged data is durable even without
   * it.
   */
  stop(): Promise<void>;
}
