/** The checks of `healthy()` compare a run with these facts of the baseline run. Each plan keeps them. */

/** A part is missing if its check is off, or if the plan is older than that check. */
export interface Baseline {
  /** The services that listen on a port. */
  readonly listeners?: readonly string[] | undefined;
  /** Streams and long polls, each with its service: `shop GET /events`. */
  readonly lastingRoutes?: readonly string[] | undefined;
  /** The keys of the errors that programs print. */
  readonly errors?: readonly string[] | undefined;
  readonly background?: readonly BackgroundWork[] | undefined;
}

/** Something that a service does while no client calls. */
export interface BackgroundWork {
  /** `connection`: it keeps its connections to the peer, and opens no new ones. */
  readonly kind: 'poll' | 'subscription' | 'timer' | 'connection';
  readonly service: string;
  /** The service that it talks to. Empty for a timer. */
  readonly peer: string;
  /** The request, such as `BRPOP`. Empty for a timer and a connection. */
  readonly request: string;
  /** The line of the program; empty: unknown. */
  readonly place: string;
  /** The line number in `place` may be too high. @internal */
  readonly hasInexactLines?: true;
  /** A poll or a timer waits at most this long between two rounds. */
  readonly periodUs: number;
  /** So many connections have the subscription. */
  readonly count: number;
}
