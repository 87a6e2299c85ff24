/**
 * Tasks: what a program did for one request that came from outside, or in one round of its own loop. Two
 * tasks that run at the same time can disturb each other; within one, things happen in the order of its code.
 */
import type { Cause } from '../../../core/observe-requests.ts';
import type { ObservationOf } from '../../../core/observe.ts';
import { idOfCause } from '../../../core/text/causes.ts';
import { requestsOf, type Request } from './requests.ts';
import type { RunRecord } from '../../run/run-record.ts';

/** A line that a program printed. */
export interface Line {
  readonly step: number;
  readonly level: 'log' | 'warn' | 'error';
  readonly text: string;
}

export interface Task {
  readonly id: string;
  /** The host whose program works on it. */
  readonly host: number;
  /** The request that began it; null: the program began it by itself, or it is a client's call. */
  readonly begunBy: Request | null;
  /** The client's call that led to it, by the `id` in `invoked`; null: none. */
  readonly call: number | null;
  /** Whether it belongs to a function that checks the outcome of the run. */
  readonly isCheck: boolean;
  /** All requests that it led to, in the order in which servers took them. */
  readonly requests: readonly Request[];
  /** Programs printed these lines while they worked on the task. */
  readonly printed: readonly Line[];
  /** Steps. */
  readonly from: number;
  readonly to: number;
}

/** All tasks, in the order of their beginnings. */
export function tasksOf(record: RunRecord): readonly Task[] {
  const requests = requestsOf(record);
  const byId = new Map(requests.map((one) => [one.id, one]));
  const ends = callEnds(record);
  const tasks = new Map<string, { begunBy: Request | null; root: Cause; requests: Request[] }>();
  const taskOf = new Map<string, string>();
  const rounds = new Rounds();
  for (const request of requests) {
    const { root, above } = request;
    const top = byId.get(above.at(-1) ?? request.id)!;
    const own = top === request ? rounds.of(request) : null;
    const id = own ?? top.id;
    taskOf.set(request.id, id);
    let task = tasks.get(id);
    if (task === undefined)
      tasks.set(id, (task = { begunBy: own === null ? top : null, root, requests: [] }));
    task.requests.push(request);
  }
  const lines = linesOf(record, (id) => (tasks.has(id) ? id : (taskOf.get(id) ?? id)));
  return [...tasks]
    .map(([id, { begunBy, root, requests: own }]): Task => {
      const call = root.kind === 'call' ? root.id : null;
      const last = Math.max(...own.map((one) => Math.max(one.taken, one.answered, one.heard)));
      const end = begunBy === null ? (ends.get(call ?? -1) ?? last) : begunBy.answered;
      return {
        id,
        host: begunBy?.server ?? own[0]!.asker,
        begunBy,
        call,
        isCheck: root.kind === 'check',
        requests: own,
        printed: lines.get(id) ?? [],
        from: sentOrTaken(begunBy ?? own[0]!),
        to: Math.max(end, last),
      };
    })
    .sort((a, b) => a.from - b.from);
}

/**
 * Splits the work of endless loops: a program that fetches again what it had fetched before begins a new
 * round.
 */
class Rounds {
  readonly #known = new Map<string, { round: number; readonly fetched: Set<string> }>();

  /** The name of the round to which a request belongs that the program made by itself. */
  of({ root: cause, facts, text, values }: Request): string {
    const root = idOfCause(cause);
    if (cause.kind !== 'boot') return root;
    let known = this.#known.get(root);
    if (known === undefined) this.#known.set(root, (known = { round: 1, fetched: new Set() }));
    if (facts.mayPoll === true) {
      const words = `${text} ${values.join(' ')}`;
      if (known.fetched.has(words)) {
        known.round += 1;
        known.fetched.clear();
      }
      known.fetched.add(words);
    }
    return `${root} ${known.round}`;
  }
}

function sentOrTaken({ sent, taken }: Request): number {
  return sent < 0 ? taken : sent;
}

function callEnds({ observations }: RunRecord): ReadonlyMap<number, number> {
  const ends = new Map<number, number>();
  for (const { step, observation } of observations)
    if (observation.kind === 'completed') ends.set((observation as ObservationOf<'completed'>).id, step);
  return ends;
}

/**
 * Finds the lines that programs printed for each task. A line from a program's own loop belongs to no task.
 */
function linesOf(
  record: RunRecord,
  taskOf: (request: string) => string,
): ReadonlyMap<string, readonly Line[]> {
  const lines = new Map<string, Line[]>();
  let current: { readonly step: number; readonly request: string } | null = null;
  for (const { step, observation } of record.observations) {
    if (observation.kind === 'workedOn')
      current = { step, request: (observation as ObservationOf<'workedOn'>).request };
    if (observation.kind !== 'printed' || current?.step !== step) continue;
    const { level, text } = observation as ObservationOf<'printed'>;
    const task = taskOf(current.request);
    const known = lines.get(task);
    if (known === undefined) lines.set(task, [{ step, level, text }]);
    else known.push({ step, level, text });
  }
  return lines;
}
