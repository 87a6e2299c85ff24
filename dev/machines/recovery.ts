/** Measures how long a fault held up clients, watch and replicas. Instants are monotonic microseconds. */

export interface Episode {
  readonly name: string;
  readonly leavesService: boolean;
  readonly beganAt: number;
  /** Killed replicas were started from here on, until `endedAt`. */
  readonly startingAt: number;
  readonly endedAt: number;
  /** All had recovered by then, and the next fault had not begun. */
  readonly calmAt: number;
}

/** When each made progress, in ascending order. */
export interface Progress {
  /** Each client's answers. */
  readonly clients: readonly (readonly number[])[];
  /** Changes that the watch reported. */
  readonly watch: readonly number[];
  /** Moments at which each replica applied an entry that was up to date. */
  readonly replicas: readonly (readonly number[])[];
}

/** The longest times without progress, in ms. */
export interface Recovery {
  readonly fault: string;
  /** A client's longest pause while the fault lasted; `null` if nobody can be served then. */
  readonly meanwhile: number | null;
  /** From the start of killed processes until they listened. */
  readonly start: number;
  /** The others are after that. */
  readonly clients: number;
  readonly watch: number;
  readonly replicas: number;
}

export function recoveryOf(episode: Episode, { clients, watch, replicas }: Progress): Recovery {
  const { name, leavesService, beganAt, startingAt, endedAt, calmAt } = episode;
  return {
    fault: name,
    meanwhile: leavesService ? longestPauseMs(clients, beganAt, endedAt) : null,
    start: Math.round((endedAt - startingAt) / 1_000),
    clients: longestPauseMs(clients, endedAt, calmAt),
    watch: longestPauseMs([watch], endedAt, calmAt),
    replicas: longestPauseMs(replicas, endedAt, calmAt),
  };
}

function longestPauseMs(series: readonly (readonly number[])[], from: number, to: number): number {
  const pauses = series.flatMap((instants) => {
    const within = [from, ...instants.filter((at) => at > from && at < to), to];
    return within.slice(1).map((at, i) => at - within[i]!);
  });
  return Math.round(Math.max(...pauses) / 1_000);
}
