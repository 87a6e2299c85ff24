/** The result of one trial, as plain data. */
import type { ChangeFacts } from '../../../core/observe-requests.ts';
import { assert } from '../../../core/assert.ts';
import type { Step } from './steps.ts';

/** The number of a participant of a trial: 0 is A, 1 is B, and so on. */
export type Side = number;

export interface Response {
  /** `201`, `200 with errors`, `gRPC 9`, `no response` */
  readonly status: string;
  /** `refused`: it has been told no. `failed`: it cannot know what was done. */
  readonly result: 'succeeded' | 'refused' | 'failed';
  readonly body: string;
  /** It gives a cookie a value that its request lacked. */
  readonly setsCookie?: true;
}

export interface DataChange extends Omit<ChangeFacts, 'kind' | 'expiresAtMs'> {
  /** `response`: the body of a response, if bodies are compared. */
  readonly kind: ChangeFacts['kind'] | 'response';
  readonly area: string;
  /** As its store names the table or the database of keys. */
  readonly place?: string;
  /** How long a key had to live when the last request had its response. */
  readonly expiresInMs?: number | undefined;
}

/** `job`: background work that requests cause. `stray`: other background work. */
export type Owner = Side | 'job' | 'stray';

export interface OwnedStep extends Step {
  readonly owner: Owner;
  /** Names the data that carried it, so that a later trial can delay that on its way. */
  readonly sent?: StepName | undefined;
  readonly sentUs?: number | undefined;
}

export interface Outcome {
  /** By side. Null: it was not sent. */
  readonly responses: readonly (Response | null)[];
  /** How the data differs from that before the trial. */
  readonly changes: readonly DataChange[];
  /** In the order of their responses, without the clients' own requests and without empty polls. */
  readonly steps: readonly OwnedStep[];
  /** The step that was held, or hit by a fault. Null: there was none, or it never came. */
  readonly hit: OwnedStep | null;
  /** When that ended. */
  readonly hitUntilUs: number;
  /** The first lines of the handlers of the requests, if the run records stack traces. */
  readonly handlers?: readonly string[];
  /** The numbers by which the servers know their connections. */
  readonly sessions?: readonly number[];
  /** Set if requests have taken all connections of a pool. `isStarved`: they then wait for one more. */
  readonly pool?: { readonly size: number; readonly isStarved: boolean } | undefined;
}

/** Names a step across trials: the nth one with this name, from 1. */
export interface StepName {
  readonly name: string;
  readonly nth: number;
}

export function nameIn(steps: readonly Step[], step: Step): StepName {
  const alike = steps.filter(({ name }) => name === step.name);
  return { name: step.name, nth: alike.indexOf(step) + 1 };
}

/** The steps that the requests have caused. */
export function causedSteps({ steps }: Outcome): readonly OwnedStep[] {
  return steps.filter(({ owner }) => owner !== 'stray');
}

export function hasSucceeded({ responses }: Outcome, side: Side): boolean {
  return responses[side]?.result === 'succeeded';
}

export function responseIn({ responses }: Outcome, side: Side): Response {
  const response = responses[side];
  assert(response != null, `the trial has sent request ${side}`);
  return response;
}

/** The steps of the first request of an order, with those of its jobs. */
export function stepsOfFirst(outcome: Outcome, first: Side): readonly OwnedStep[] {
  const steps = causedSteps(outcome);
  const second = steps.findIndex(({ owner }) => typeof owner === 'number' && owner !== first);
  return second < 0 ? steps : steps.slice(0, second);
}
