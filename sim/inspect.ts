/** The state of a host after an event, as plain data for debugging. */

export interface FileView {
  readonly path: string;
  /** The length as readers see it, and how much of it would survive a power cut. */
  readonly bytes: number;
  readonly durable: number;
}

/** The state of a host at an event, for people. */
export interface HostView {
  readonly host: number;
  readonly up: boolean;
  readonly paused: boolean;
  readonly boot: number;
  /** The host's own clocks, in microseconds. */
  readonly monotonicUs: number;
  readonly wallUs: number;
  /** Deadlines on its monotonic clock. */
  readonly timers: readonly { readonly key: number; readonly atUs: number }[];
  readonly files: readonly FileView[];
  readonly fsyncsInFlight: number;
  /** Hosts that its messages do not reach, and hosts whose messages do not reach it. */
  readonly cutTo: readonly number[];
  readonly cutFrom: readonly number[];
  /** The state that its process reports (`Process.describe`); `null` if it is down or reports none. */
  readonly state: unknown;
}
