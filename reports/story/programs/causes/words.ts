/** Requests of programs in words, as the rest of a sentence that begins with the name of the server. */
import { hostName } from '../../../../properties/run/hosts.ts';
import { wholeText, type Request } from '../../../../properties/run/requests.ts';
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import type { Task } from '../../../../properties/run/tasks.ts';
import { duration, instant } from '../../../words/figures.ts';
import { oneLine } from '../../../words/observation-words.ts';
import { messageText } from '../../../words/step-words.ts';

const textMax = 110;
const answerMax = 60;
/** An answer that took longer than this is worth a word. */
export const slowUs = 40_000;

/** Names the tasks of a story. Two tasks of one host need other names than the host's. */
export class Names {
  readonly #record: RunRecord;
  readonly #tasks: readonly Task[];

  constructor(record: RunRecord, ...tasks: readonly Task[]) {
    this.#record = record;
    const ofOneHost =
      tasks.length > 1 && tasks.every(({ host, begunBy }) => begunBy !== null && host === tasks[0]!.host);
    this.#tasks = ofOneHost ? [...tasks].sort((a, b) => a.from - b.from) : [];
  }

  /** `shop-1`, or `request A`. */
  of(task: Task): string {
    return this.#place(task) ?? hostName(task.host, this.#record);
  }

  /** `answered shop-1: GET stock:7 → 3`, or `answered shop-1 for request A, at 2.345 s: …` if it took long. */
  answered(task: Task, request: Request): string {
    if (request.protocol === 'file') return this.#used(task, request);
    const answer = answerOf(this.#record, request);
    const [asker, words] = [this.#askerOf(request, task), requestWords(request)];
    return answer === null
      ? `got from ${asker}: ${words}`
      : `answered ${asker}${this.#lateAnswer(request)}: ${words} → ${cut(answer, answerMax)}`;
  }

  /** `got from shop-1: POST /charges 971026`, with what became of the answer if something did. */
  got(task: Task, request: Request): string {
    return `got from ${this.#askerOf(request, task)}: ${requestWords(request)}${this.#fateOf(request)}`;
  }

  /** What a server was asked and what it answered: for services, the first matters more; for databases, the second. */
  told(task: Task, request: Request): string {
    return request.protocol === 'http' ? this.got(task, request) : this.answered(task, request);
  }

  /** `read /stock.json for request A: {"soap":3}` */
  #used(task: Task, { text, answer }: Request): string {
    const place = this.#place(task);
    const what = text.replace(/^write/, 'wrote').replace(/^(change|remove)/, '$1d');
    const content = answer === null ? '' : `: ${cut(oneLine(answer), answerMax)}`;
    return `${what}${place === null ? '' : ` for ${place}`}${content}`;
  }

  /** The request that began a task. It introduces the name by which later steps know the task. */
  began(request: Request): string {
    const task = this.#tasks.find(({ begunBy }) => begunBy === request);
    return `got ${task === undefined ? '' : `${this.of(task)} `}from ${this.#askerOf(request)}: ${requestWords(request)}`;
  }

  /** The answer to the request that began a task. */
  gave(request: Request): string {
    const answer = cut(answerOf(this.#record, request) ?? 'nothing', answerMax);
    return `answered ${hostName(request.asker, this.#record)}: ${requestWords(request)} → ${answer}`;
  }

  /** The host that sent a request, for which task, and when, if it took long to arrive. */
  #askerOf({ asker, sent, taken }: Request, task?: Task): string {
    const { steps } = this.#record;
    const place = task === undefined ? null : this.#place(task);
    const isLate = sent >= 0 && steps.at[taken]! - steps.at[sent]! > slowUs;
    const when = isLate ? `, sent at ${instant(steps.at[sent]!)}` : '';
    return `${hostName(asker, this.#record)}${place === null ? '' : ` for ${place}`}${when}`;
  }

  /** A step stands at the time of its request. A statement may have waited for a lock since then. */
  #lateAnswer({ taken, answered }: Request): string {
    const { at } = this.#record.steps;
    const isLate = answered >= 0 && at[answered]! - at[taken]! > slowUs;
    return isLate ? `, at ${instant(at[answered]!)}` : '';
  }

  #place(task: Task): string | null {
    const at = this.#tasks.indexOf(task);
    return at < 0 ? null : `request ${letters[at]!}`;
  }

  #fateOf(request: Request): string {
    const { asker, taken, answered, heard, cancelled } = request;
    const { steps } = this.#record;
    if (cancelled !== undefined) {
      const gaveUp = `gave up at ${instant(steps.at[cancelled]!)}`;
      const when = cancelled < taken ? 'before the request arrived' : 'before the answer was complete';
      return `; ${hostName(asker, this.#record)} ${gaveUp}, ${when}`;
    }
    if (heard < 0) return answered < 0 ? ', and did not answer' : ', and its answer did not arrive';
    const us = steps.at[heard]! - steps.at[taken]!;
    const status = /^[45]\d\d [\w ]+/.exec(answerOf(this.#record, request) ?? '')?.[0].trim();
    const after = us > slowUs ? ` after ${duration(us)}` : '';
    return status === undefined && after === ''
      ? ''
      : `, and answered${status === undefined ? '' : ` ${status}`}${after}`;
  }
}

const letters = ['A', 'B'];

/** @param max longer texts are cut */
export function requestWords(request: Request, max = textMax): string {
  return cut(oneLine(wholeText(request)).replaceAll(/\s+/g, ' ').trim(), max);
}

/** The answer as the asker got it. */
export function answerOf(record: RunRecord, { protocol, answer, heard }: Request): string | null {
  if (answer === null) return null;
  const words = protocol === 'http' && heard >= 0 ? messageText(record, heard) : answer;
  return oneLine(words).trim();
}

function cut(text: string, max: number): string {
  return text.length <= max ? text : `${text.slice(0, max - 1)}…`;
}
