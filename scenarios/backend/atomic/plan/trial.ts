/** Trials as plain data. Repro files store these types, so a change must keep old files readable. */
import type { StepName } from '../../../../properties/atomic/outcome.ts';
import type { Cron } from '../../../../sim/wire/cron.ts';
import type { WholeRequest } from '../../../../sim/wire/whole-requests.ts';

/** One call of the walk. */
export interface PlannedCall {
  readonly client: number;
  readonly op: unknown;
  /** Its place in the whole walk, if earlier calls are left out. */
  readonly index?: number;
  /**
   * A token has its time in seconds. So two of one user may be equal, and a unique index refuses the second.
   */
  readonly givesToken?: boolean | undefined;
}

/** The moment before one request of one call of the walk. Both count from 0. */
export interface Position {
  readonly call: number;
  readonly request: number;
}

export interface HttpRequest extends WholeRequest {
  /** The program that took it, also if a balancer stood before that. */
  readonly host: number;
  readonly port: number;
  readonly isTls: boolean;
}

/** The names of further headers that say who asks, and of those with a new id in each request. */
export interface HeaderRoles {
  readonly users: readonly string[];
  readonly ids: readonly string[];
}

/** One request of a client. A function that asks a database itself is sent again by its `op`. */
export type Request = {
  readonly client: number;
  /** `POST /orders/*`, `pay()` */
  readonly route: string;
  /** The name of the client's function. */
  readonly call: string;
  /** Set if the walk has headers that HTTP does not define. Repros of 0.6.0 and earlier lack it. */
  readonly headerRoles?: HeaderRoles;
} & ({ readonly http: HttpRequest } | { readonly http?: undefined; readonly op: unknown });

/** A state of the system: that of the walk at a position, and after some more requests. */
export interface Start extends Position {
  readonly then: readonly Request[];
}

/**
 * A call of the walk has given this id. In another world the id differs, and its place finds it. Repros of
 * 0.5.0 have the number of the id among the new ones of that call.
 */
export type Link = readonly [id: string, call: number, place: string | number];

/** Parties in one state. Only the kind of a trial knows what its parties are, and how many it has. */
export interface Case<Party = unknown> {
  readonly start: Start;
  readonly parties: readonly Party[];
  /** The first party does this alone. Another result means that the state is wrong. */
  readonly expected: { readonly status: string; readonly writes: boolean };
  /** The system has settled when it has done nothing for so long. */
  readonly quietUs: number;
  /** The same, without the jobs that only write logs. */
  readonly quickUs?: number;
  readonly hasJobs: boolean;
  readonly links: readonly Link[];
  /** Before the trial acts, the first party waits here, and loses a race against the party `WINNER`. */
  readonly loss?: Hold;
  /** As in `Traits`, of a party. */
  readonly hasOwnWork?: boolean;
  /** Repeats have a slower network, so that durations differ. Repros of earlier releases lack it. */
  readonly hasSlowRepeats?: true;
  /** Sequences move only to short numbers, because the program cuts or refuses long ones. */
  readonly hasShortSerials?: true;
  /** The keys of timers that run only when a move lets them. */
  readonly heldTimers?: readonly string[];
  /** Those keys come from a repro of 0.6.0, so their lines may be too late. */
  readonly hasFormerLines?: true;
  /**
   * All clocks have moved forward by at least so much since the walk. 0: its own trials take minutes. Logins
   * may expire then, so cases without it come first.
   */
  readonly ageMs?: number;
  /** These hosts start only when a move starts them. There is no walk then. */
  readonly keptDown?: readonly number[];
  /** The data is that from before the job of the set-up that runs the program itself. */
  readonly isBeforeSetUp?: true;
}

/** One run of a case. */
export interface Trial<C extends Case = Case, Schedule = unknown> {
  /** The id of its `TrialKind`. */
  readonly kind: string;
  readonly case: C;
  readonly schedule: Schedule;
  /** Whether all parties act on one replica, even if there is another one. */
  readonly isOnOne: boolean;
  /** From 1: the run has other random numbers and another clock than the first one of this trial. */
  readonly repeat: number;
  /** It settles after `quickUs`, so logs may differ by chance. */
  readonly isQuick?: boolean;
  /** A finding will name lines of this run, although it is only a reference. */
  readonly needsStacks?: true;
}

/**
 * - `best`: the most promising trial of the most promising case.
 * - `case`: all promising trials of that case.
 * - `all`: every trial of every case. Only then does the subject count as tried.
 */
export type Depth = 'best' | 'case' | 'all';

/** The unit that the summary counts, such as a pair of routes. */
export interface Subject<C extends Case = Case> {
  readonly kind: string;
  readonly name: string;
  /** The most promising first. */
  readonly cases: readonly C[];
  readonly depth: Depth;
  /** Restored data is not enough for it, so each of its trials needs a fresh world. */
  readonly usesMemory: boolean;
}

export const WINNER = 2;

export function keyOfTrial(trial: Trial): string {
  const { case: given, schedule, isOnOne, repeat, isQuick = false } = trial;
  const state = [given.start, given.ageMs, given.hasShortSerials, given.loss];
  return JSON.stringify([trial.kind, state, given.parties, schedule, isOnOne, repeat, isQuick]);
}

export function isBefore(a: Position, b: Position): boolean {
  return a.call < b.call || (a.call === b.call && a.request < b.request);
}

export function keyOfPosition({ call, request }: Position): string {
  return `${call}.${request}`;
}

/** A cron job acts only at certain times. Any other timer acts whenever it runs. */
export interface Slots {
  /** The wall time of one tick. */
  readonly atMs: number;
  /** It also ticks at each multiple of this from then on. `MONTH_MS` stands for a month of the calendar. */
  readonly everyMs: number;
  /** If it is set, this cron expression gives the times, and `everyMs` is only the least time between two. */
  readonly cron?: Cron;
  /** A round that is overdue never ticks, even at such a time. It only sets the next timer. */
  readonly needsArming?: boolean;
}

/** A loop of timers that sends steps. */
export interface Ticking {
  readonly key: string;
  readonly slots: Slots | null;
}

/** A party stands still after the response to this step, or inside this statement. */
export interface Hold extends StepName {
  readonly isInside?: true;
}

/** Only the kind of a trial knows where its parties have their requests. */
export function requestsIn(party: unknown): readonly Request[] {
  if (typeof party !== 'object' || party === null) return [];
  return 'route' in party && 'client' in party
    ? [party as Request]
    : Object.values(party).flatMap(requestsIn);
}
