/** Trials as plain data. Repro files store these types, so a change must keep old files readable. */
import type { Side, StepName } from '../../../properties/atomic/outcome.ts';
import type { Order } from '../../../properties/atomic/race.ts';
import type { WholeRequest } from '../../../sim/wire/whole-requests.ts';

/** One call of the walk. */
export interface PlannedCall {
  readonly client: number;
  readonly op: unknown;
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

/** One request of a client. A function that asks a database itself is sent again by its `op`. */
export type Request = {
  readonly client: number;
  /** `POST /orders/*`, `pay()` */
  readonly route: string;
  /** The name of the client's function. */
  readonly call: string;
} & ({ readonly http: HttpRequest } | { readonly http?: undefined; readonly op: unknown });

/** A state of the system: that of the walk at a position, and after some more requests. */
export interface Start extends Position {
  readonly then: readonly Request[];
}

/**
 * An id in a request was the nth one that a call of the walk has seen. After a change of the code it differs.
 */
export type Link = readonly [id: string, call: number, nth: number];

/** One or two requests in one state. */
export interface Case {
  readonly start: Start;
  readonly requests: readonly Request[];
  /** What the first request does alone. If it does not, the state is another one. */
  readonly expected: { readonly status: string; readonly writes: boolean };
  /** The system has settled when it has done nothing for so long. */
  readonly quietUs: number;
  readonly hasJobs: boolean;
  readonly links: readonly Link[];
}

/** The first request stands still after the response to this step, or inside this statement. */
export interface Hold extends StepName {
  readonly isInside?: true;
}

/** `halt`: the program only stands still, which shows what a crash would leave. */
export type StepFault = 'crash' | 'halt' | 'lost-answer' | 'stub-error';

export type Schedule =
  | { readonly type: 'order'; readonly order: Order }
  /** Without a hold, both are sent at the same moment. */
  | { readonly type: 'overlap'; readonly first: Side; readonly hold: Hold | null }
  | { readonly type: 'fault'; readonly fault: StepFault; readonly at: StepName };

export interface Trial {
  readonly case: Case;
  readonly schedule: Schedule;
  /** Whether B goes to the replica of A, even if there is another one. */
  readonly isOnOne: boolean;
  /** From 1: the run has other random numbers and another clock than the first one of this trial. */
  readonly repeat: number;
}

/** The unit that the summary counts: two kinds of requests, or one kind with faults. */
export interface Subject {
  readonly name: string;
  readonly cases: readonly Case[];
  /** Restored data is not enough for it, so each of its trials needs a fresh world. */
  readonly usesMemory: boolean;
  /** Set for a single request: the areas that it always writes. */
  readonly usual?: readonly string[];
  /** The keys of the trials that fresh runs have cleared. */
  readonly cleared?: readonly string[];
}

export function isBefore(a: Position, b: Position): boolean {
  return a.call < b.call || (a.call === b.call && a.request < b.request);
}

export function keyOfPosition({ call, request }: Position): string {
  return `${call}.${request}`;
}
