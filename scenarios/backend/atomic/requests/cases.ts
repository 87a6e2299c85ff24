/** Helpers for the kinds of trials whose parties are requests. */
import assert from 'node:assert';
import type { Shown } from '../../../../properties/atomic/findings.ts';
import type { Outcome, Response, Side } from '../../../../properties/atomic/outcome.ts';
import { definitions } from '../../../../sim/servers/index.ts';
import type { Verdict } from '../kinds/kind.ts';
import { stepsOfFirst } from '../trials/holds.ts';
import type { Case, Request } from '../trial.ts';
import { linksOf } from '../world/starts.ts';
import { textOf } from './fields.ts';
import type { Operation, Sample, Survey } from './operations.ts';

/** Restoring the data, and the idle second between two trials, cost as much as so many events. */
export const TRIAL_EVENTS = 50;

export function caseOf(
  { start, request, expected }: Sample,
  others: readonly Request[],
  operations: readonly Operation[],
  { ids }: Survey,
): Case<Request> {
  const parties = [request, ...others];
  return {
    start,
    parties,
    expected,
    quietUs: Math.max(...operations.map(({ quietUs }) => quietUs)),
    quickUs: Math.max(...operations.map(({ quickUs }) => quickUs)),
    hasJobs: operations.some(({ hasJobs }) => hasJobs),
    links: linksOf([...start.then, ...parties], ids, start.call + 1),
  };
}

export function requestOf({ parties }: Case<Request>, side: Side): Request {
  const request = parties[side];
  assert(request !== undefined, `the case has no party ${side}`);
  return request;
}

export function responseIn({ responses }: Outcome, side: Side): Response {
  const response = responses[side];
  assert(response != null, `the trial has sent party ${side}`);
  return response;
}

/** Whether the first request has done what it did in the survey. */
export function isAsExpected({ expected }: Case, outcome: Outcome): boolean {
  const { status, result } = responseIn(outcome, 0);
  const hasWritten = stepsOfFirst(outcome, 0).some(({ commits }) => commits.length > 0);
  return (
    (expected.status === '' ? result === 'succeeded' : status === expected.status) &&
    (hasWritten || !expected.writes)
  );
}

/**
 * After a change of the code, a trial may pass only because its request no longer does anything.
 * @param reference a run that begins with the first request
 */
export function passedIfWorking(given: Case<Request>, reference: Outcome): Verdict {
  const { status, result } = responseIn(reference, 0);
  if (isAsExpected(given, reference) || result === 'succeeded') return { state: 'passed' };
  return {
    state: 'undecided',
    why: `${requestOf(given, 0).route} now gets ${status}, even alone. Run the scenario again to choose new trials`,
  };
}

export function namesOfRequests({ parties }: Case<Request>): readonly string[] {
  return parties.flatMap(({ route, call }) => [route, call]);
}

export function shown(request: Request): Shown {
  return { ...request, text: textOf(request) };
}

/** The helpers of a client package begin with its name. */
export function isDriver(name: string): boolean {
  const family = name.replace(/^@/, '').replace(/[-/].*/, '');
  return definitions.some(({ detection }) => [name, family].some((one) => detection?.package.test(one)));
}
