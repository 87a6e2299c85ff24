/** Helpers for the tests of `atomicCalls()` whose participants are requests: to list, check and show them. */
import assert from 'node:assert';
import { responseText, type Shown } from '../../../../properties/backends/atomic/findings.ts';
import { textsIn } from '../../../../properties/backends/atomic/items.ts';
import type { DataChange, Outcome, Side } from '../../../../properties/backends/atomic/outcome.ts';
import { responseIn, stepsOfFirst } from '../../../../properties/backends/atomic/outcome.ts';
import { isBeginningOfSerial } from '../../../../properties/backends/atomic/tokens.ts';
import type { TrialReport } from '../../../../properties/backends/data/trial-report.ts';
import { WINNER, type Case, type Request } from '../plan/trial.ts';
import { formatHttpRequest, textsOf } from '../requests/fields.ts';
import type { Operation, Sample, Survey } from '../requests/operations.ts';
import { linksOf } from '../world/starts.ts';
import type { Listed, Verdict } from './kind.ts';

/** Restoring the data, and the idle second between two trials, cost as much as so many events. */
const TRIAL_EVENTS = 50;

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
    hasOwnWork: operations.some(({ traits }) => traits?.hasOwnWork),
    links: linksOf([...start.then, ...parties], ids, start.call + 1),
  };
}

/**
 * A subject. By default it gets all its trials at once, on restored data, and seed 1 takes it.
 * @param work `events` are those of the participants of one trial
 */
export function listed<C extends Case>(
  name: string,
  cases: readonly C[],
  work: Pick<Listed<C>, 'rank' | 'events' | 'trialsPerCase'> & Partial<Listed<C>>,
): Listed<C> {
  const usual = { firstCases: cases, usesMemory: false, isUrgent: true, depth: 'all' } as const;
  return { name, cases, ...usual, ...work, events: work.events + TRIAL_EVENTS };
}

export function requestOf({ parties }: Case<Request>, side: Side): Request {
  const request = parties[side];
  assert(request !== undefined, `the case has no request ${side}`);
  return request;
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
 * Whether the program cannot use the long numbers of moved sequences: it has cut one, or a server has refused
 * a step that succeeded in the survey.
 */
export function breaksSerials(given: Case<Request>, outcome: Outcome): boolean {
  const sent = textsOf(given.parties).join(' ');
  const isCut = ({ before, after }: DataChange): boolean =>
    before === undefined &&
    (
      textsIn(after)
        .join(' ')
        .match(/(?<![\d.])\d{4,7}(?![\d.])/g) ?? []
    ).some((digits) => isBeginningOfSerial(digits) && !sent.includes(digits));
  const hasError = outcome.steps.some(({ error }) => error !== undefined);
  return (
    given.hasShortSerials !== true &&
    (outcome.changes.some(isCut) || (hasError && !isAsExpected(given, outcome)))
  );
}

/** An operation that only reads has no samples. Any of its successes will do. */
export function anySampleOf({ samples: [sample], instances }: Operation): Sample | undefined {
  const instance = instances.find(({ hasSucceeded }) => hasSucceeded);
  return (
    sample ??
    (instance && {
      start: { ...instance.position, then: [] },
      request: instance.request,
      expected: { status: '', writes: false },
    })
  );
}

/** A request for another replica. */
export function sentTo(request: Request, host: number): Request {
  return request.http === undefined ? request : { ...request, http: { ...request.http, host } };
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

/** Whether the login of some participant has expired, so that the trial says nothing. */
export function isLoggedOut({ responses }: Outcome): boolean {
  return responses.some((response) => /^(401|gRPC 16)$/.test(response?.status ?? ''));
}

export function passedIfLoggedIn(outcome: Outcome): Verdict {
  if (!isLoggedOut(outcome)) return { state: 'passed' };
  return {
    state: 'undecided',
    why: 'a request of it now gets 401. Run the scenario again to choose new trials',
  };
}

export function shown(request: Request): Shown {
  return { ...request, text: formatHttpRequest(request) };
}

/** The requests of a finding, as A and B. @param remark on B */
export function shownAsPair(
  requests: readonly Request[],
  outcome: Outcome,
  remark = '',
): TrialReport['requests'] {
  return requests.map((request, side) => ({
    name: 'AB'.charAt(side),
    remark: side === 0 ? '' : remark,
    text: formatHttpRequest(request),
    response: responseText(outcome, side),
  }));
}

export function shownAlone(request: Request): TrialReport['requests'] {
  return [{ name: '', remark: '', text: formatHttpRequest(request) }];
}

export function isNew(key: string, seen: Set<string>): boolean {
  const { size } = seen;
  return seen.add(key).size > size;
}

/** The part of a trial after the race that its first participant has lost. */
export function afterWinner(outcome: Outcome): Outcome {
  const end = outcome.steps.findLastIndex(({ owner }) => owner === WINNER);
  return { ...outcome, steps: outcome.steps.slice(end + 1) };
}
