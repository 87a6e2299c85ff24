/** One call causes ten times the requests that its function causes in a baseline run. */
import { side } from '../../finding.ts';
import type { LoggedCall, CallLog, Request } from './call-log.ts';
import { evidenceOf } from './call-log.ts';
import type { WarningMatch } from '../health/warning-rules.ts';
import { timeless } from './writes.ts';

/** The most requests that one call of each function has caused. */
export type RequestHabits = readonly { readonly name: string; readonly most: number }[];

const FACTOR = 10;
const CALLS_LEAST = 3;
/** So many attempts count, whatever their pace. They multiply if several layers make them. */
const ATTEMPTS = 5;
/** Later attempts count only after a shorter pause. A program that waits between them does no harm. */
const AFTER_FAILURE_US = 250_000;
const AFTER_ANSWER_US = 10_000;

export function learnRequests(baseline: readonly LoggedCall[]): RequestHabits {
  return [...Map.groupBy(baseline, ({ name }) => name)].flatMap(([name, calls]) => {
    const most = Math.max(...calls.map(({ requests }) => requests.length));
    return calls.length < CALLS_LEAST || most === 0 ? [] : [{ name, most }];
  });
}

export function findAmplified(log: CallLog, habits: RequestHabits): readonly WarningMatch[] {
  return habits.flatMap(({ name, most }) => {
    const call = log.calls.find((one) => {
      const limit = FACTOR * most * one.copies;
      return one.name === name && one.requests.length >= limit && most + repeatsOf(log, one) >= limit;
    });
    return call === undefined ? [] : [foundOf(log, call, most)];
  });
}

/** Requests with other values do not count: they grow with the data, or a pool sends them for others. */
function repeatsOf(log: CallLog, call: LoggedCall): number {
  const firstUs = call.requests[0]!.at;
  const rivals = log.calls.filter(
    ({ began, end }) => began.at <= firstUs && (end?.at ?? Infinity) >= firstUs,
  ).length;
  const seen = new Set<string>();
  const attempts = new Map<string, { readonly count: number; readonly latest: Request }>();
  /** The set also holds all requests that these led to. */
  const patient = new Set<Request | null>();
  let repeats = 0;
  for (const request of call.requests) {
    const { taken, server, parent } = request;
    const asked = `${log.serviceOf(server).name} ${timeless([taken.text, ...taken.values].join())}`;
    const before = attempts.get(`${taken.cause} ${asked}`);
    const count = (before?.count ?? 0) + 1;
    attempts.set(`${taken.cause} ${asked}`, { count, latest: request });
    const mayBePool = request.facts.kind !== 'http' && count <= rivals;
    if (patient.has(parent) || (count > ATTEMPTS && (mayBePool || hasPaused(before!.latest, request))))
      patient.add(request);
    else if (seen.has(asked)) repeats += 1;
    seen.add(asked);
  }
  return repeats;
}

function hasPaused({ at, answeredAt, hasFailed }: Request, next: Request): boolean {
  const isAnswered = answeredAt !== null && answeredAt <= next.at;
  return (
    next.at - (isAnswered ? answeredAt : at) >=
    (isAnswered && !hasFailed ? AFTER_ANSWER_US : AFTER_FAILURE_US)
  );
}

const STEPS_MAX = 4;

function foundOf(log: CallLog, call: LoggedCall, most: number): WarningMatch {
  const serviceName = (host: number): string => log.serviceOf(host).name;
  const stepOf = ({ taken, facts, server }: Request): string =>
    `${serviceName(taken.from)} → ${serviceName(server)}: ${facts.shape}`;
  const steps = [...Map.groupBy(call.requests, stepOf)].sort(([, a], [, b]) => b.length - a.length);
  const [, commonest] = steps[0]!;
  const { length } = call.requests;
  return {
    subject: call.name,
    names: [],
    violation: {
      rule: 'amplified',
      message: `${call.words} caused ${length} requests. In a baseline run, such a call causes at most ${most}.`,
      expected: side(
        `fewer than ${FACTOR * most} requests`,
        `That is ${FACTOR} times as many as in a baseline run.`,
      ),
      observed: side(
        `${length} requests`,
        'Retries of several layers multiply, and those without a pause add up.',
      ),
      about: call.about,
      evidence: [call.began, evidenceOf(commonest[0]!), evidenceOf(commonest.at(-1)!)],
      details: steps.slice(0, STEPS_MAX).map(([step, all]) => `${all.length} × ${step}`),
    },
  };
}
