/**
 * The work of programs around a violation: their requests as trees, the data that these changed, and what the
 * programs printed.
 */
import type { ObservationOf } from '../../../core/observe.ts';
import { idOfCall } from '../../../core/text/causes.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { Request } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { tasksOf, type Task } from '../../../properties/programs/requests/tasks.ts';
import { answerOf, requestWords } from '../request-words.ts';
import { reportedRequests } from '../timeline-requests.ts';
import type { Timeline } from '../../timeline/step.ts';
import { formatOperation } from '../../words/observation-words.ts';
import type { ServiceCall, ServiceRequest, ServiceWork } from '../../page/run-page.ts';
import { changesOf } from './data-changes.ts';
import { runsPrograms } from '../../../properties/programs/traits.ts';

const callsMax = 6;
const requestsMax = 40;
const linesMax = 40;
const textMax = 2_000;

/** Null if the run has no programs, or the timeline none of their requests. */
export function serviceWork(record: RunRecord, timeline: Timeline): ServiceWork | null {
  if (!runsPrograms(record.traits)) return null;
  const all = tasksOf(record);
  const reported = reportedRequests(record, all, timeline);
  const tasks = all.filter(({ requests }) => requests.some(({ id }) => reported.has(id)));
  const roots = new Map<string, Task[]>();
  for (const task of tasks) {
    const root = task.call === null ? task.id : idOfCall(task.call);
    const same = roots.get(root);
    if (same === undefined) roots.set(root, [task]);
    else same.push(task);
  }
  const calls = [...roots.values()]
    .map((own) => callOf(record, own, reported))
    .filter(({ requests }) => requests.length > 0)
    .slice(-callsMax);
  if (calls.length === 0) return null;
  const hosts = new Set(
    tasks.flatMap(({ host, requests }) => [
      host,
      ...requests.flatMap(({ asker, server }) => [asker, server]),
    ]),
  );
  return { calls, changes: changesOf(record, all, new Set(tasks)), lines: linesOf(record, calls, hosts) };
}

function callOf(
  record: RunRecord,
  tasks: readonly Task[],
  reported: ReadonlyMap<string, number>,
): ServiceCall {
  const [first] = tasks;
  const all = new Map(
    tasks
      .flatMap((task) => [...(task.begunBy === null ? [] : [task.begunBy]), ...task.requests])
      .map((one) => [one.id, one]),
  );
  const rows: ServiceRequest[] = [];
  for (const one of inTreeOrder([...all.values()])) {
    if (one.facts.preparesConnection === true) continue;
    const row = rowOf(record, one, one.above.length, reported);
    const last = rows.at(-1);
    // A loop that waits for a lock says the same again and again.
    if (
      last !== undefined &&
      last.step === null &&
      row.step === null &&
      last.text === row.text &&
      last.answer === row.answer
    )
      rows[rows.length - 1] = { ...last, times: last.times + 1, toUs: row.toUs };
    else rows.push(row);
  }
  const asked = record.observations.find(
    ({ observation }) =>
      observation.kind === 'invoked' && (observation as ObservationOf<'invoked'>).id === first!.call,
  );
  const title =
    asked === undefined
      ? `${hostName(first!.host, record)}, ${first!.isCheck ? 'the check' : 'by itself'}`
      : `${hostName(record.steps.host[asked.step]!, record)}: ${formatOperation((asked.observation as ObservationOf<'invoked'>).op)}`;
  const shown = rows.slice(0, requestsMax);
  return {
    title,
    fromUs: Math.min(...shown.map(({ fromUs }) => fromUs)),
    toUs: Math.max(...shown.map(({ fromUs, toUs }) => toUs ?? fromUs)),
    requests: shown,
    leftOut: rows.length - shown.length,
  };
}

/** Each request is followed by those that it led to. */
function inTreeOrder(requests: readonly Request[]): readonly Request[] {
  const ids = new Set(requests.map(({ id }) => id));
  const roots: Request[] = [];
  const below = new Map<string, Request[]>();
  for (const one of requests) {
    const same = ids.has(one.cause) ? below.get(one.cause) : roots;
    if (same === undefined) below.set(one.cause, [one]);
    else same.push(one);
  }
  const withBelow = (one: Request): readonly Request[] => [
    one,
    ...(below.get(one.id) ?? []).flatMap(withBelow),
  ];
  return roots.flatMap(withBelow);
}

function rowOf(
  record: RunRecord,
  request: Request,
  depth: number,
  reported: ReadonlyMap<string, number>,
): ServiceRequest {
  const { steps } = record;
  const { sent, taken, answered, heard, place, server } = request;
  return {
    depth,
    server: hostName(server, record),
    text: requestWords(request, textMax),
    answer: answerOf(request),
    place,
    fromUs: steps.at[sent < 0 ? taken : sent]!,
    toUs: steps.at[heard < 0 ? answered : heard] ?? null,
    wasHeard: heard >= 0,
    step: reported.get(request.id) ?? null,
    times: 1,
  };
}

/** Lists the lines that the programs of these calls printed meanwhile. */
function linesOf(
  record: RunRecord,
  calls: readonly ServiceCall[],
  hosts: ReadonlySet<number>,
): ServiceWork['lines'] {
  const fromUs = Math.min(...calls.map((call) => call.fromUs));
  const toUs = Math.max(...calls.map((call) => call.toUs));
  return record.observations
    .filter(({ step, observation }) => {
      const atUs = record.steps.at[step]!;
      const isTheirs = hosts.has(record.steps.host[step]!);
      return observation.kind === 'printed' && isTheirs && atUs >= fromUs && atUs <= toUs;
    })
    .slice(-linesMax)
    .map(({ step, observation }) => {
      const { level, text } = observation as ObservationOf<'printed'>;
      return { atUs: record.steps.at[step]!, host: hostName(record.steps.host[step]!, record), level, text };
    });
}
