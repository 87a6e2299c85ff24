/**
 * What `atomicCalls()` learns about an application before it plans any trial. This first stage, the *survey*,
 * makes the workload's calls one after another (the *walk*), and records what each route reads and writes.
 *
 * An *operation* is one route. A *step* is one request, statement or command that a program sends, and an
 * *area* is a table, a collection, a group of keys or an outside service.
 */
import assert from 'node:assert';
import type { Roles } from '../../../../properties/backends/atomic/roles.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import type { OwnTimer } from '../../../../sim/faults/steering.ts';
import { graphQlOperationsIn } from '../../../../sim/programs/wire/graphql.ts';
import type { LeftOutEntry } from '../plan/caps.ts';
import type { Case, PlannedCall, Position, Request, Slots, Start, Ticking } from '../plan/trial.ts';
import { isBefore } from '../plan/trial.ts';
import type { Fields } from './fields.ts';

/** One request that was sent during the walk. */
export interface Instance {
  readonly request: Request;
  readonly position: Position;
  readonly fields: Fields;
  readonly hasSucceeded: boolean;
  /** The beginning of the response, including its headers. */
  readonly got?: string;
  /**
   * The values in the request's first steps. Those usually look up the user, so they help to identify one.
   */
  readonly asker?: readonly string[];
}

/** A repeating timer or a cron job whose callback sends steps. */
export interface Timer extends Ticking, Pick<OwnTimer, 'lines' | 'hasOwnLine' | 'host'> {
  /** The time from one tick to the next. */
  readonly periodMs: number;
  /** The names of the steps of one tick. The next three fields list the areas that those steps use. */
  readonly names: readonly string[];
  readonly lookups: readonly string[];
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  /** The timer belongs to a queue's package, which uses it to poll for jobs. */
  readonly isPoll: boolean;
}

/** A job that a queue runs on a schedule. The schedule is stored as data, so the job has no timer. */
export interface ScheduledJob extends Pick<Timer, 'host' | 'names' | 'reads' | 'writes'> {
  readonly slots: Slots;
  /** Identifies the network write that carries the job's first step, so that a trial can delay it. */
  readonly send: string;
  /** The first area that the job shares with requests. */
  readonly area: string;
}

/** A service whose start is worth testing, because it writes data then, or also runs in the set-up. */
export interface StartUp {
  readonly service: string;
  readonly hosts: readonly number[];
  readonly writes: readonly string[];
  /** The scenario's set-up also runs this program, as one of its jobs. */
  readonly isInSetUp: boolean;
}

/** A request, together with a starting state in which it succeeds. */
export interface Sample extends Pick<Case, 'expected'> {
  readonly start: Start;
  readonly request: Request;
  /**
   * Set if the state is one short of a limit, such as the last free seat. This second request is refused when
   * it follows `request`.
   */
  readonly refused?: Request;
}

/** Where the value of a request's field ends up: in a column, or in the keys or values of a group of keys. */
export interface Place {
  readonly area: string;
  /** Empty if the server does not report the column. */
  readonly column: string;
  /** The value selects rows or keys, as in `WHERE id = $1`, and is not merely stored. */
  readonly selects: boolean;
}

/** Everything that the survey has learnt about one route. */
export interface Operation {
  /**
   * The route. If two client functions use one route, each is an operation, with its name after the route.
   */
  readonly name: string;
  readonly instances: readonly Instance[];
  /** The fields that have a new value in each request, such as an idempotency key. */
  readonly unique: readonly string[];
  /** For each field of the request, the columns and keys that its values reach. */
  readonly places?: ReadonlyMap<string, readonly Place[]>;
  /** `only` if all that the route changes is to delete data, and `some` if it deletes among other writes. */
  readonly removes?: 'some' | 'only' | undefined;
  readonly samples: readonly Sample[];
  /** The areas that the route and its jobs query (`lookups`), depend on in any way (`reads`), and change. */
  readonly lookups: readonly string[];
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  /** The areas that every successful request changed, and those that the route's jobs changed. */
  readonly usual: readonly string[];
  /** The most steps that one request sent. `writingSteps` counts only writes and mails. */
  readonly steps: number;
  readonly writingSteps: number;
  /** The steps of the route, each listed once. */
  readonly statements: readonly Pick<Step, 'name' | 'reads' | 'writes'>[];
  /** The areas that the route reads without a lock and then writes, which is the usual pattern of a race. */
  readonly hazards: readonly string[];
  /** Whether the route checks that a value is still free, such as an email address, with no unique index. */
  readonly checksUnique: boolean;
  /** The values in the route's queries that come from the code and not the request: `kind = 'welcome'`. */
  readonly constants?: readonly string[];
  /** The number of simulated events of one request, as a measure of its cost. */
  readonly events: number;
  /** How long a trial must see no work before it ends. `quickUs` ignores the jobs that only write logs. */
  readonly quietUs: number;
  readonly quickUs: number;
  /** Whether the route starts background jobs that change more than a log. */
  readonly hasJobs: boolean;
  /** The route behaves differently after its data is restored, so it depends on a program's memory. */
  readonly usesMemory: boolean;
  readonly traits?: Traits;
  /**
   * For a read-only route: the areas that a repeated request no longer reads, presumably because the program
   * has cached them. `all` means that the repeat reads nothing.
   */
  readonly remembered?: readonly string[] | 'all';
}

/** The result of the survey, from which each kind of trial makes its cases. */
export interface Survey {
  readonly walk: readonly PlannedCall[];
  readonly roles: Roles;
  readonly operations: readonly Operation[];
  /** What the clients' login function has called and used before the walk. */
  readonly login?: Pick<Operation, 'reads' | 'writes'> & { readonly routes: readonly string[] };
  readonly timers?: readonly Timer[];
  readonly scheduledJobs?: readonly ScheduledJob[];
  readonly startUps?: readonly StartUp[];
  /** The wall-clock time at the end of the walk. */
  readonly wallMs?: number;
  /** The hosts of each service. */
  readonly replicas?: readonly (readonly number[])[];
  readonly ids: readonly SeenId[];
  /** The number of simulated events that starting the programs and making the walk took. */
  readonly walkEvents: number;
  /** Features that Stormglass does not simulate, which a program tried at its start and did without. */
  readonly harmlessRefusals?: readonly string[] | undefined;
  /** `working` counts the operations that succeeded. `failing` has the last response of each other one. */
  readonly working: number;
  readonly failing: ReadonlyMap<string, string>;
  /** Sentences for the summary about the functions and routes that no trial can use. */
  readonly untried: readonly string[];
  readonly leftOut?: readonly LeftOutEntry[];
  /** Why there are no trials, if the survey had to end early. */
  readonly whyNone?: string | undefined;
}

/** Whether a request should only read: a GET, HEAD or OPTIONS, or a GraphQL query. */
export function isSafe({ http, route }: Request): boolean {
  if (http === undefined) return false;
  const operations = graphQlOperationsIn(http.body);
  const isQuery = operations.length > 0 && operations.every((operation) => operation.isQuery);
  // A recorded POST may override its method with `_method`, and its route then has that method.
  return isQuery || ['GET', 'HEAD', 'OPTIONS'].includes(http.method) || route.startsWith('GET ');
}

/** The first request of an operation, for callers that only need its route or its client function. */
export function exampleOf({ instances: [first] }: Pick<Operation, 'instances'>): Request {
  assert(first !== undefined, 'an operation is made from its requests');
  return first.request;
}

export function mayWrite(operation: Operation): boolean {
  return !isSafe(exampleOf(operation));
}

export function hasWorked({ whyNone, working }: Survey): boolean {
  return whyNone === undefined && working > 0;
}

export function withoutTrials(walk: readonly PlannedCall[], whyNone?: string): Survey {
  const roles = { idle: [], routine: [], jobs: [], read: [], caches: [], queues: [], incidental: [] };
  const nothing = { operations: [], ids: [], walkEvents: 0, working: 0, failing: new Map(), untried: [] };
  return { walk, roles, ...nothing, whyNone };
}

/** Patterns in the steps of a route that decide which further kinds of trials it gets. */
export interface Traits {
  /** Work may run beside the request's own steps: a background job, a callback, or a parallel branch. */
  readonly hasOwnWork: boolean;
  /** The areas in which the route's transaction locks rows, in the order of locking. */
  readonly locks: readonly string[];
  /** Two requests to this route may take their locks in different orders. */
  readonly mayDeadlock: boolean;
  /**
   * Set if a request needs a second database connection while it holds one, which can exhaust a pool.
   * `holder` is the name of the step that takes the first connection, and `asker` that of the step that needs
   * another.
   */
  readonly secondConnection?: { readonly holder: string; readonly asker: string } | undefined;
  /**
   * A weaker sign of the same: every request changes its connection between two consecutive steps. A pool
   * that hands out its connections in turn looks like that, too. Null if some request had consecutive steps
   * and kept its connection.
   */
  readonly otherConnection?: Traits['secondConnection'] | null;
  /**
   * The names of two steps that read a key and then write it, where a trial of only two requests would miss a
   * lost update: the key expires soon, or the request uses `WATCH`.
   */
  readonly counter?: string | undefined;
}

/** A word that may be an id, with the place at which it first appeared in the walk. */
export interface SeenId {
  readonly word: string;
  readonly call: number;
  /** The ordinary word before the id, and a count: `id 2` is the second id after "id" in that call. */
  readonly place: string;
  readonly isOfResponse: boolean;
}

export function byPosition(a: Pick<Instance, 'position'>, b: Pick<Instance, 'position'>): number {
  return isBefore(a.position, b.position) ? -1 : 1;
}
