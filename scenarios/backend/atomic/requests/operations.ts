/** The operations of a scenario, as the survey has seen them. */
import assert from 'node:assert';
import type { Roles } from '../../../../properties/atomic/roles.ts';
import type { Step } from '../../../../properties/atomic/steps.ts';
import type { OwnTimer } from '../../../../sim/steering.ts';
import { graphQlOperationsIn } from '../../../../sim/wire/graphql.ts';
import type { LeftOutEntry } from '../plan/caps.ts';
import type { Case, PlannedCall, Position, Request, Slots, Start, Ticking } from '../plan/trial.ts';
import { isBefore } from '../plan/trial.ts';
import type { Fields } from './fields.ts';

/** One request of the walk. */
export interface Instance {
  readonly request: Request;
  readonly position: Position;
  readonly fields: Fields;
  readonly hasSucceeded: boolean;
  /** The beginning of its response, with the headers. */
  readonly got?: string;
  /** The values of its first steps, which mostly look up who asks. */
  readonly asker?: readonly string[];
}

/** A timer or a cron job whose ticks send steps. */
export interface Timer extends Ticking, Pick<OwnTimer, 'lines' | 'hasOwnLine' | 'host'> {
  /** The least time between two trials of it. */
  readonly periodMs: number;
  /** The names of the steps of one tick, and the areas that they use. */
  readonly names: readonly string[];
  readonly lookups: readonly string[];
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  /** A package looks for jobs with it. */
  readonly isPoll: boolean;
}

/** A job that a queue runs at certain times. */
export interface ScheduledJob extends Pick<Timer, 'host' | 'names' | 'reads' | 'writes'> {
  readonly slots: Slots;
  /** Names the data that carries its first step, as `Sends` does. */
  readonly send: string;
  /** The first area of requests that it uses. */
  readonly area: string;
}

/** A service whose program writes while it starts. */
export interface StartUp {
  readonly service: string;
  readonly hosts: readonly number[];
  readonly writes: readonly string[];
  /** A job of the set-up runs this program, too. */
  readonly isInSetUp: boolean;
}

/** A request in a state in which it succeeds. */
export interface Sample extends Pick<Case, 'expected'> {
  readonly start: Start;
  readonly request: Request;
  /** The state is at a limit: this request is refused after the other one. */
  readonly refused?: Request;
}

/** A column, or the keys or the values of a group of keys. */
export interface Place {
  readonly area: string;
  /** Empty: its server does not say which. */
  readonly column: string;
  /** The value chooses rows or keys there, and is not only stored. */
  readonly selects: boolean;
}

/** The requests of one route. */
export interface Operation {
  /** Its route. Two functions that share a route have their names after it. */
  readonly name: string;
  readonly instances: readonly Instance[];
  /** The fields that have a new value in each request, such as an idempotency key. */
  readonly unique: readonly string[];
  /** By field: the columns and keys that its values reach. */
  readonly places?: ReadonlyMap<string, readonly Place[]>;
  /** Whether it removes data, and whether it does nothing else. */
  readonly removes?: 'some' | 'only' | undefined;
  readonly samples: readonly Sample[];
  /** The areas that it and its jobs look up, depend on, and change. */
  readonly lookups: readonly string[];
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  /** The areas that each success has changed. */
  readonly usual: readonly string[];
  /** The most steps that one request has made, and how many of them write or send a mail. */
  readonly steps: number;
  readonly writingSteps: number;
  /** Each distinct step. */
  readonly statements: readonly Pick<Step, 'name' | 'reads' | 'writes'>[];
  /** The areas that it reads without a lock, and then writes. */
  readonly hazards: readonly string[];
  /** Whether it checks that a value of a unique field is free, and no index backs that. */
  readonly checksUnique: boolean;
  /** The values that the program itself puts into its reads. */
  readonly constants?: readonly string[];
  /** The events of one request, as a measure of its cost. */
  readonly events: number;
  /** As in `Case`. */
  readonly quietUs: number;
  readonly quickUs: number;
  /** Whether its jobs change more than a log. */
  readonly hasJobs: boolean;
  /** It behaves differently after its data was put back. */
  readonly usesMemory: boolean;
  readonly traits?: Traits;
  /** It only reads, and a repeat no longer asks for these areas. `all`: the repeat asks for none. */
  readonly remembered?: readonly string[] | 'all';
}

export interface Survey {
  readonly walk: readonly PlannedCall[];
  readonly roles: Roles;
  readonly operations: readonly Operation[];
  readonly timers?: readonly Timer[];
  readonly scheduledJobs?: readonly ScheduledJob[];
  readonly startUps?: readonly StartUp[];
  /** The wall time at the end of the walk. */
  readonly wallMs?: number;
  /** The hosts of each service. */
  readonly replicas?: readonly (readonly number[])[];
  readonly ids: readonly SeenId[];
  /** The events of the start and of the walk. */
  readonly walkEvents: number;
  /** The simulator has refused these features at the start, and yet all went well. */
  readonly harmlessRefusals?: readonly string[] | undefined;
  /** How many operations have succeeded, and what the last request of each other one got. */
  readonly working: number;
  readonly failing: ReadonlyMap<string, string>;
  /** Sentences about functions and routes that no trial can use. */
  readonly untried: readonly string[];
  readonly leftOut?: readonly LeftOutEntry[];
  /** Set if the survey has ended early, so that there are no trials. */
  readonly whyNone?: string | undefined;
}

/** Whether the request should only read. */
export function isSafe({ http, route }: Request): boolean {
  if (http === undefined) return false;
  const operations = graphQlOperationsIn(http.body);
  const isQuery = operations.length > 0 && operations.every((operation) => operation.isQuery);
  // The route of a recorded POST has the method that it names in `_method`.
  return isQuery || ['GET', 'HEAD', 'OPTIONS'].includes(http.method) || route.startsWith('GET ');
}

/** A request that shows the route and the function of an operation. */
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

export interface Traits {
  /** Something may run beside its own steps: a job, a callback, or another branch. */
  readonly hasOwnWork: boolean;
  /** The areas in which a transaction locks rows, in that order. */
  readonly locks: readonly string[];
  /** Two such requests may take their locks in different orders. */
  readonly mayDeadlock: boolean;
  /** The names of the step that takes a connection, and of one that needs another meanwhile. */
  readonly secondConnection?: { readonly holder: string; readonly asker: string } | undefined;
  /**
   * The same, if each request changes its connection between two steps. A pool that takes turns does that,
   * too. Null: it has such steps, and keeps its connection.
   */
  readonly otherConnection?: Traits['secondConnection'] | null;
  /** The names of the steps that read a key and then write it, if pairs would not show a lost count. */
  readonly counter?: string | undefined;
}

/** A word that may name a thing, where it has first come. */
export interface SeenId {
  readonly word: string;
  readonly call: number;
  /** The plain word before it, and how often the call has had that: `id 2`. */
  readonly place: string;
  readonly isOfResponse: boolean;
}

export function byPosition(a: Pick<Instance, 'position'>, b: Pick<Instance, 'position'>): number {
  return isBefore(a.position, b.position) ? -1 : 1;
}
