/** What is known about a violation in a run of programs: their tasks, the data that these used, and what the failed check had read. */
import type { Observation, ObservationOf } from '../../../../core/observe.ts';
import { hostName } from '../../../../properties/run/hosts.ts';
import { hostSpans, type HostSpan } from '../../../../properties/run/host-states.ts';
import { accessesOf, overlap, type Access } from '../../../../properties/run/data-access.ts';
import type { Finding } from '../../../../properties/finding.ts';
import { wholeText, type Request } from '../../../../properties/run/requests.ts';
import type { ObservedStep, RunRecord } from '../../../../properties/run/run-record.ts';
import type { Line, Task } from '../../../../properties/run/tasks.ts';
import { formatObservation } from '../../../words/observation-words.ts';
import { mentions, topicOf, withoutCompared, type Topic } from '../topic.ts';
import { Usual } from './usual.ts';
import { answerOf } from './words.ts';

/** A step that belongs to the cause. */
export interface Told {
  readonly step: number;
  /** The order of the request that it tells, because one step may take several. */
  readonly order?: number;
  /** The step until which the asker waited for the answer, if it is known; else −1. */
  readonly waitedUntil?: number;
  /** The line that sent it: `shop.ts:14`. */
  readonly place?: string;
  readonly text: string;
  /** Of too many steps, those with the greatest weights stay. */
  readonly weight: number;
  /** From here on, the violation could hardly be avoided. */
  readonly decides?: true;
}

export function placeOf(request: Request): Pick<Told, 'step' | 'order' | 'place' | 'waitedUntil'> {
  const { taken, order, place, heard, cancelled } = request;
  return { step: taken, order, place, waitedUntil: cancelled ?? heard };
}

/** A story has room for this many printed lines. */
export const linesMax = 3;

/** A possible cause of the violation. */
export interface Cause {
  /** How much it explains: of several causes, the one with the greatest score is told. */
  readonly score: number;
  tell(): readonly Told[];
}

export interface TaskWithData extends Task {
  readonly accesses: readonly Access[];
}

export class Case {
  readonly record: RunRecord;
  /** Those of clients and services, without the checks at the end. */
  readonly tasks: readonly TaskWithData[];
  /** The tasks of the check that failed. */
  readonly checks: readonly TaskWithData[];
  /** What they have read. */
  readonly readByCheck: readonly Access[];
  readonly spans: readonly HostSpan[];
  readonly usual: Usual;
  readonly #topic: Topic | null;
  /** Whether requests contain the value that the violation is about. */
  readonly #isTopicKnown: boolean;
  /** All values in the message of the violation. */
  readonly #values: readonly string[];
  readonly #causes: ReadonlySet<string>;
  /** Keys that are only created and removed, and so serve as locks. */
  readonly #locks: ReadonlySet<string>;
  #kills: readonly ObservedStep[] | undefined;

  /** @param isOfCheck whether a task belongs to the check that failed */
  constructor(
    record: RunRecord,
    tasks: readonly Task[],
    finding: Finding,
    isOfCheck: (task: Task) => boolean,
  ) {
    const topic = topicOf(finding);
    this.record = record;
    this.#topic = topic;
    this.#values = [...new Set(withoutCompared(finding.message).match(value))];
    this.#isTopicKnown =
      topic !== null &&
      tasks.some(({ isCheck, requests }) => !isCheck && requests.some((one) => this.isAbout(one)));
    this.spans = hostSpans(record);
    this.#causes = new Set(
      tasks.flatMap(({ requests }) =>
        requests.flatMap(({ cause, protocol }) => (protocol === 'file' ? [] : [cause])),
      ),
    );
    const withData = tasks.map((task) => ({
      ...task,
      accesses: accessesOf(task.requests, (one) => this.isLeaf(one)),
    }));
    this.tasks = withData.filter(({ isCheck }) => !isCheck);
    this.checks = withData.filter(isOfCheck);
    this.readByCheck = this.checks.flatMap(({ accesses }) => accesses.filter(({ writes }) => !writes));
    this.#locks = locksIn(this.tasks);
    this.usual = new Usual(
      this.tasks,
      (one) => this.isEffect(one),
      (host) => hostName(host, record),
    );
  }

  /** Whether a service answered by itself, without asking others. So it has the data itself. */
  isLeaf({ id, protocol }: Request): boolean {
    return protocol === 'http' && !this.#causes.has(id);
  }

  tell(observation: Observation): string {
    return formatObservation(observation, this.record);
  }

  /** Lines that programs printed, as steps. */
  tellLines(lines: readonly Line[]): readonly Told[] {
    return lines.map(({ step, level, text }) => ({
      step,
      text: this.tell({ kind: 'printed', level, text }),
      weight: 80,
    }));
  }

  nameOf(host: number): string {
    return hostName(host, this.record);
  }

  /** The client whose call led to a task; otherwise its own host. */
  callerOf({ begunBy, host }: Task): number {
    return begunBy?.asker ?? host;
  }

  answerOf(request: Request): string {
    return answerOf(this.record, request) ?? '';
  }

  isLock({ request, name }: Access): boolean {
    return this.#locks.has(`${request.server} ${name}`);
  }

  /** A vain attempt to get a lock, or to release it. */
  isVain(access: Access): boolean {
    return this.isLock(access) && access.before === access.after;
  }

  /** What the task would have sent next. */
  missingIn(task: TaskWithData): string | null {
    return this.usual.missingIn(task)[0]?.text ?? null;
  }

  /** The last change of this data before the check. */
  lastWrite(access: Access): { readonly task: TaskWithData; readonly access: Access } | null {
    let last: { readonly task: TaskWithData; readonly access: Access } | null = null;
    for (const task of this.tasks)
      for (const one of task.accesses)
        if (one.writes && overlap(one, access) && one.request.taken > (last?.access.request.taken ?? -1))
          last = { task, access: one };
    return last;
  }

  /** The observation with which a host stopped. */
  beginningOf({ host, fromUs }: HostSpan): ObservedStep | null {
    const { steps, observations } = this.record;
    return (
      observations.find(
        ({ step, observation: { kind } }) =>
          steps.host[step] === host &&
          steps.at[step] === fromUs &&
          /^(paused|crashed|threw|exited)$/.test(kind),
      ) ?? null
    );
  }

  /** The first crash of a host between two steps. */
  crashBetween(host: number, from: number, to: number): ObservedStep | null {
    const span = this.spans.find(
      (one) =>
        one.host === host &&
        one.what !== 'paused' &&
        one.fromUs >= this.at(from) &&
        one.fromUs <= this.at(to),
    );
    return span === undefined ? null : this.beginningOf(span);
  }

  /** The first crash of a task's host between two steps. If the task never answered, also the death of a child process, which may have worked on it. */
  endOfProcess({ host, begunBy }: Task, from: number, to: number): ObservedStep | null {
    const crash = this.crashBetween(host, from, to);
    if (begunBy !== null && begunBy.answered >= 0) return crash;
    const [kill] = this.killsBetween([host], from, Math.min(to, crash?.step ?? to));
    return kill ?? crash;
  }

  /** The child processes that faults killed on these hosts between two steps. */
  killsBetween(hosts: readonly number[], from: number, to: number): readonly ObservedStep[] {
    this.#kills ??= this.record.observations.filter(({ observation }) => observation.kind === 'childKilled');
    return this.#kills.filter(
      ({ step }) => step >= from && step <= to && hosts.includes(this.record.steps.host[step]!),
    );
  }

  /** The step at which a Redis server took over from its master, the last one before `until`; null: it never did. It prints that. */
  tookOverAt(host: number, until: number): number | null {
    const found = this.record.observations.findLast(
      ({ step, observation }) =>
        step <= until &&
        this.record.steps.host[step] === host &&
        observation.kind === 'printed' &&
        (observation as ObservationOf<'printed'>).text === 'MASTER MODE enabled',
    );
    return found?.step ?? null;
  }

  /** Whether one of two servers took over from the other. Others with the same keys are independent, as redlock wants them. */
  areOneGroup(one: number, other: number, until: number): boolean {
    return [one, other].some((host) => this.tookOverAt(host, until) !== null);
  }

  /** Whether the failed check has read this data. */
  concernsCheck(access: Access): boolean {
    return this.readByCheck.some((one) => overlap(one, access));
  }

  /** Whether a request contains the value that the violation is about. */
  isAbout(request: Request): boolean {
    return this.#topic !== null && mentions(this.#topic, wholeText(request));
  }

  /**
   * How well requests fit the violation. Most checks name the value that they found wrong, and the requests about it contain the same value. A cause with
   * other values explains another mistake.
   */
  fit(...requests: readonly (Request | null)[]): number {
    const text = requests.map((one) => (one === null ? '' : wholeText(one))).join(' ');
    const isNamed = this.#topic !== null && mentions(this.#topic, text);
    const own = isNamed ? named : this.#isTopicKnown ? otherNamed : 0;
    const words = new Set(text.match(value));
    return own + valueFits * this.#values.filter((one) => words.has(one)).length;
  }

  at(step: number): number {
    return this.record.steps.at[step] ?? Infinity;
  }

  /** Whether the failed check has read something from this host. */
  isReadFrom(host: number): boolean {
    return this.readByCheck.some(({ request }) => request.server === host);
  }

  /** The status of an HTTP answer; 0: there is none. */
  statusOf(request: Request): number {
    return request.protocol === 'http' ? Number(/^\d{3}\b/.exec(this.answerOf(request))?.[0] ?? 0) : 0;
  }

  isLockRequest(request: Request): boolean {
    return request.used.some(({ key }) => this.#locks.has(`${request.server} ${key}`));
  }

  hasFailed({ answer }: Request): boolean {
    return answer?.startsWith('error ') === true;
  }

  /** Whether a request changes something outside of the program that sends it. */
  isEffect(request: Request): boolean {
    const { protocol, text, answer } = request;
    if (protocol === 'file' || this.hasFailed(request) || answer === 'nil') return false;
    return protocol === 'http' ? !/^(GET|HEAD|OPTIONS) /.test(text) : effects.test(text);
  }
}

/** A number, or an id with one. */
const value = /[\w-]*\d[\w-]*/g;

/** Points for a cause. */
const named = 30;
const otherNamed = -40;
const valueFits = 3;

const effects =
  /^(set|getset|m?setn?x|p?setex|append|incr|decr|h(set|del|incr|mset)|[lr]push|[lr]pop|[lr]rem|s(add|rem|move)|z(add|rem|incr)|x(add|ack|del)|del|unlink|publish|eval|fcall|insert|update|delete|merge)/i;

/** A lock is created by `SET … NX`, or by a task that also removes it. Its value is never replaced. */
function locksIn(tasks: readonly TaskWithData[]): ReadonlySet<string> {
  const locks = new Set<string>();
  const replaced = new Set<string>();
  for (const { accesses } of tasks) {
    const created = new Set<string>();
    for (const { request, name, before, after } of accesses) {
      if (request.protocol !== 'redis') continue;
      const key = `${request.server} ${name}`;
      if (/^(SET .* NX\b|SETNX )/i.test(request.text)) locks.add(key);
      if (before === null && after !== null) created.add(key);
      else if (after === null && created.has(key)) locks.add(key);
      else if (before !== after && before !== null && after !== null) replaced.add(key);
    }
  }
  return new Set([...locks].filter((key) => !replaced.has(key)));
}
