/** Finds the messages that carried requests and answers, where a record has no notes about their bytes. */
import { countWhile } from '../../../core/text/count-while.ts';
import type { RunRecord } from '../../run/run-record.ts';

export class Exchange {
  /** The first step that received a message, or a repetition of it. */
  readonly #received = new Map<number, number>();
  readonly #answers = new Map<string, number>();
  /** Received requests, by sender and receiver, in the order in which they arrived. */
  readonly #requests = new Map<string, number[]>();

  constructor(record: RunRecord) {
    const { steps, messages } = record;
    steps.message.forEach((copy, step) => {
      const message = record.firstCopies.get(copy) ?? copy;
      if (message < 0 || this.#received.has(message)) return;
      this.#received.set(message, step);
      if (messages.label[message] !== 'request') return;
      const link = `${steps.host[messages.step[message]!]!} ${steps.host[step]!}`;
      const known = this.#requests.get(link);
      if (known === undefined) this.#requests.set(link, [message]);
      else known.push(message);
    });
    messages.label.forEach((label, message) => {
      if (label === 'response')
        this.#answers.set(`${messages.step[message]!} ${messages.to[message]!}`, message);
    });
  }

  /** The last request on a link that had arrived in this step. */
  lastRequest(from: number, to: number, step: number): number {
    const all = this.#requests.get(`${from} ${to}`) ?? [];
    const arrived = countWhile(all.length, (i) => this.#received.get(all[i]!)! <= step);
    return all[arrived - 1] ?? -1;
  }

  sentIn(step: number, to: number): number {
    return this.#answers.get(`${step} ${to}`) ?? -1;
  }

  receivedIn(message: number): number {
    return this.#received.get(message) ?? -1;
  }
}
