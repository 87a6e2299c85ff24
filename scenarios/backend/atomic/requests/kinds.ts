/** The types of what the baseline run has learnt about the requests of a scenario. */
import type { Roles } from '../../../../properties/atomic/roles.ts';
import type { Fields } from './fields.ts';
import type { Case, PlannedCall, Position, Request, Start } from '../trial.ts';

/** One request of the walk. */
export interface Instance {
  readonly request: Request;
  readonly position: Position;
  readonly fields: Fields;
  readonly hasSucceeded: boolean;
}

/** A request in a state in which it succeeds. */
export interface Sample extends Pick<Case, 'expected'> {
  readonly start: Start;
  readonly request: Request;
  /** The state is at a limit: this request is refused after the other one. */
  readonly refused?: Request;
}

/** The requests of one route. */
export interface Kind {
  /** Its route. Two functions that share a route have their names after it. */
  readonly name: string;
  readonly instances: readonly Instance[];
  /** The fields that have a new value in each request, such as an idempotency key. */
  readonly unique: readonly string[];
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
  readonly quietUs: number;
  /** Whether its jobs change more than a log. */
  readonly hasJobs: boolean;
  /** It behaves differently after its data was put back. */
  readonly usesMemory: boolean;
}

export interface Baseline {
  readonly walk: readonly PlannedCall[];
  readonly roles: Roles;
  readonly kinds: readonly Kind[];
  /** As in `Gate.ids`. */
  readonly ids: readonly (readonly string[])[];
  /** Sentences about functions and routes that no trial can use. */
  readonly untried: readonly string[];
  /** Set if the baseline run has ended early, so that there are no trials. */
  readonly whyNone?: string;
}

const GRAPHQL_QUERY = /"query"\s*:\s*"(\s|\\n)*(query\b[^"]*)?\{(\s|\\n)*[a-z_]/i;

/** Whether the request should only read. */
export function isSafe({ http, route }: Request): boolean {
  if (http === undefined) return false;
  const isQuery = GRAPHQL_QUERY.test(http.body) && !/(\b|\\n)mutation\b/.test(http.body);
  // The route of a recorded POST has the method that it names in `_method`.
  return isQuery || ['GET', 'HEAD', 'OPTIONS'].includes(http.method) || route.startsWith('GET ');
}

export function withoutTrials(walk: readonly PlannedCall[], whyNone: string): Baseline {
  const roles = { idle: [], routine: [], jobs: [], read: [], caches: [], queues: [], incidental: [] };
  return { walk, roles, kinds: [], ids: [], untried: [], whyNone };
}
