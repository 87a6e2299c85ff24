/**
 * The trials of `atomicCalls()` as plain data. Repro files store these types, so a change needs a step in
 * `reports/migrations/`.
 *
 * A *subject*, such as the pair of routes `POST /book + POST /cancel`, has several *cases*, each with
 * concrete requests and a starting state. A *trial* is one run of a case with one schedule, such as "pause A
 * after its SELECT, and run B". The starting states come from the *walk*, a set-up sequence of the workload's
 * calls that are made one after another. A *participant* is a request, a tick of a timer, or the start of a
 * program.
 */
import type { StepName } from '../../../../properties/backends/atomic/outcome.ts';
import type { Cron } from '../../../../sim/programs/wire/cron.ts';
import type { WholeRequest } from '../../../../sim/programs/wire/whole-requests.ts';

/** One call of the set-up sequence. */
export interface PlannedCall {
  readonly client: number;
  readonly op: unknown;
  /** The index of this call in the whole sequence. It is set if earlier calls were left out. */
  readonly index?: number;
  /**
   * The call returns a login token, so it waits for the next second before it is made. Tokens hold their time
   * in whole seconds, so two quick logins of one user could get equal tokens, and a unique index would refuse
   * the second.
   */
  readonly givesToken?: boolean | undefined;
}

/** A point in the set-up sequence: just before one request of one call. Both numbers count from 0. */
export interface Position {
  readonly call: number;
  readonly request: number;
}

export interface HttpRequest extends WholeRequest {
  /** The host of the program that handled the request, even if the request went through a load balancer. */
  readonly host: number;
  readonly port: number;
  readonly isTls: boolean;
}

/**
 * The application's own headers, by purpose. `users` identify the sender, as `x-user` does. `ids` have a new
 * value in each request, as `x-request-id` does.
 */
export interface HeaderRoles {
  readonly users: readonly string[];
  readonly ids: readonly string[];
}

/**
 * One request of a client, which a trial can send again. If the client's function uses a database directly,
 * there is no HTTP request, and the trial repeats the whole call from its `op`.
 */
export type Request = {
  readonly client: number;
  /** The route, such as `POST /orders/*`, or the function, such as `pay()`. */
  readonly route: string;
  /** The name of the client's function. */
  readonly call: string;
  /** Set if the application has headers that HTTP does not define. */
  readonly headerRoles?: HeaderRoles;
} & ({ readonly http: HttpRequest } | { readonly http?: undefined; readonly op: unknown });

/**
 * The state in which a trial starts: the set-up sequence up to a position, and then the requests in `then`.
 */
export interface Start extends Position {
  readonly then: readonly Request[];
}

/**
 * Says where an id in a trial's requests came from. Another simulation generates other ids, so the id is
 * replaced there by the one that the same call has at the same place. A place such as `id 2` means the second
 * id after the word "id". A number counts the new ids of that call instead.
 */
export type Link = readonly [id: string, call: number, place: string | number];

/** Participants, and the state in which they start. Only the kind of trial knows what they are. */
export interface Case<Participant = unknown> {
  readonly start: Start;
  /** The participants. Repro files store them under this key. */
  readonly parties: readonly Participant[];
  /** What the first participant does when it runs alone. Any other result shows that the state is wrong. */
  readonly expected: { readonly status: string; readonly writes: boolean };
  /** A trial is over when its requests and their jobs have done nothing for this long. */
  readonly quietUs: number;
  /** A shorter `quietUs`, which does not wait for background jobs that only write logs. */
  readonly quickUs?: number;
  readonly hasJobs: boolean;
  readonly links: readonly Link[];
  /**
   * If set, the first participant is first paused at this step, and loses a race against the participant
   * `WINNER`. The trial then tests the code that only a loser runs, such as a refund.
   */
  readonly loss?: Hold;
  /** A participant has work that runs beside its own steps, such as a job or an unawaited promise. */
  readonly hasOwnWork?: boolean;
  /**
   * Trials advance the database's sequences, so that ids of different tables differ. If this is set, they use
   * only short numbers, because the program truncates or refuses long ones.
   */
  readonly hasShortSerials?: true;
  /** The keys of the timers that are suspended, and tick only when the trial lets them. */
  readonly heldTimers?: readonly string[];
  /** The line numbers in the keys of `heldTimers` may be too high. */
  readonly hasInexactLines?: true;
  /**
   * Before the trial, all clocks move forward by at least this much, for example so that a reservation
   * expires. 0 means no jump, but trials that take minutes themselves. Logins may expire either way, and
   * clocks cannot go back, so the cases without this field run first.
   */
  readonly ageMs?: number;
  /** These hosts stay down until the trial starts them. Such a case has no set-up sequence. */
  readonly keptDown?: readonly number[];
  /** The set-up has a job that runs the program itself, and the trial starts with the data from before it. */
  readonly isBeforeSetUp?: true;
}

/** One run of a case. The kind of trial defines what a schedule is. */
export interface Trial<C extends Case = Case, Schedule = unknown> {
  /** The id of its `TrialKind`. */
  readonly kind: string;
  readonly case: C;
  readonly schedule: Schedule;
  /** Whether all participants use the same replica of a service, even if the service has several. */
  readonly isOnOne: boolean;
  /** 0 for the first run. A repeat counts from 1, and has other random numbers and another clock. */
  readonly repeat: number;
  /** The trial ends after `quickUs` instead of `quietUs`, so a job may not have written its log yet. */
  readonly isQuick?: boolean;
  /** Record stack traces although this run is only for comparison, because a finding will cite its lines. */
  readonly needsStacks?: true;
}

/**
 * How much of a subject is tried.
 * - `best`: only the most promising trial of the most promising case.
 * - `case`: all promising trials of that case.
 * - `all`: every trial of every case. Only then does the summary count the subject as tried.
 */
export type Depth = 'best' | 'case' | 'all';

/** The unit that the summary counts, such as a pair of routes. */
export interface Subject<C extends Case = Case> {
  readonly kind: string;
  readonly name: string;
  /** The cases that are most likely to show a bug come first. */
  readonly cases: readonly C[];
  readonly depth: Depth;
  /**
   * The result depends on a program's memory, such as a cache in a variable. Restoring the database does not
   * reset that memory, so each trial needs a fresh simulation.
   */
  readonly usesMemory: boolean;
}

/** The index, after A and B, of the participant that wins the race in a case with `loss`. */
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

/** The times at which a cron job does its work. An ordinary timer has none, and works whenever it fires. */
export interface Slots {
  /** The wall-clock time of one tick, in milliseconds since 1970. */
  readonly atMs: number;
  /** The job ticks again at this interval after `atMs`. The value `MONTH_MS` means one calendar month. */
  readonly everyMs: number;
  /** If set, this expression gives the times, and `everyMs` is only a rough interval between two ticks. */
  readonly cron?: Cron;
  /**
   * When the job's timer fires late, the job does no work, and only sets its next timer. A trial must
   * therefore let the timer fire once shortly before the tick.
   */
  readonly needsArming?: boolean;
}

/** A repeating timer whose callback sends requests or statements. `slots` is null unless it is a cron job. */
export interface Ticking {
  readonly key: string;
  readonly slots: Slots | null;
}

/**
 * The step at which a trial pauses a participant. The step's response is delayed, or, with `isInside`, the
 * statement stops inside the database.
 */
export interface Hold extends StepName {
  readonly isInside?: true;
}

/**
 * Finds the requests in a participant. It searches all fields, because each kind of trial has its own shape.
 */
export function requestsIn(participant: unknown): readonly Request[] {
  if (typeof participant !== 'object' || participant === null) return [];
  return 'route' in participant && 'client' in participant
    ? [participant as Request]
    : Object.values(participant).flatMap(requestsIn);
}
