/**
 * The ways in which kinds of system differ. The engine, the checkers and the reports go by these, and never
 * by the kind, so a new kind picks its traits and changes none of them. They are plain data, because they
 * travel with a scenario's description, its record and its sums. A trait that is left out is false.
 */
export interface Traits {
  /** Only the layer of the kind reads this, to recognise its own scenarios in a result. */
  readonly name?: string;

  /** Its processes are a user's objects, so a run can show their `describe()` and their messages as data. */
  readonly showsStates?: boolean;
  /** It shows elections, locks and barriers only by notes and messages, which may be late or missing. */
  readonly showsByNotes?: boolean;
  /** Its hosts talk over connections, which may break. They read a message some time after its delivery. */
  readonly hasConnections?: boolean;
  /** Its processes use promises. So an event may never end, and schedules cannot be explored. */
  readonly isAsynchronous?: boolean;
  /** A recorded run says which request led to which. */
  readonly tracesRequests?: boolean;
  /** It may load native code, with which one seed has several runs. */
  readonly mayLoadNativeCode?: boolean;

  /** A run costs far more than checking it. So searches avoid runs, and not checks. */
  readonly isSlow?: boolean;
  /** A run may take many seconds, and its worker keeps much in memory for the next one. */
  readonly isLarge?: boolean;
  /** The scenario knows how many seeds it needs, so that is its default. */
  readonly hasOwnSeedCount?: boolean;
  /** A run may be meant to let no call succeed. */
  readonly mayBeIdle?: boolean;

  /** Findings have ids and lines of code, so a campaign lists each bug, and not only each broken rule. */
  readonly hasFindingIds?: boolean;
  /** The default of `--shrink-time`, if the work after a violation needs several times as long. */
  readonly shrinkMs?: number;
  /** Experiments can find the cause of a violation. */
  readonly looksForCause?: boolean;
  /** A section of its layer shows what was checked, in place of the table of properties. */
  readonly hasOwnTable?: boolean;
}

/** A system that a user has written against the ports. It is the default. */
export const protocolTraits: Traits = { showsStates: true };
