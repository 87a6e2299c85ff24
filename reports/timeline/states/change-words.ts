/** A change of state as the rest of a sentence: `got copy from n0 (entries [e1]): log [e1, e2] → [e1]`. */
import { median } from 'd3-array';
import { isRecord } from '../../../core/text/plain-data.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { StateFields } from '../../../properties/run/states.ts';
import { instant } from '../../words/figures.ts';
import { messageText } from '../../words/step-words.ts';
import { senderOf } from '../messages.ts';
import type { StepWords } from '../rules.ts';
import type { StateChange } from './differences.ts';
import { differenceWords, fieldWords, valueWords } from './value-words.ts';

const messageRoom = 120;
const stateRoom = 360;
/** A message is late if it took so many times as long as most do. */
const lateFactor = 20;

export class ChangeWords {
  readonly #record: RunRecord;
  /** By message: the first step that received it. */
  readonly #arrivals = new Map<number, number>();
  readonly #lateUs: number;

  constructor(record: RunRecord) {
    this.#record = record;
    for (const [step, message] of record.steps.message.entries())
      if (message >= 0 && !this.#arrivals.has(message)) this.#arrivals.set(message, step);
    const { at } = record.steps;
    const usualUs = median(
      this.#arrivals,
      ([message, step]) => at[step]! - at[record.messages.step[message]!]!,
    );
    this.#lateUs = lateFactor * (usualUs ?? 0);
  }

  /** @param most the number of differences to name */
  of(change: StateChange, most?: number): StepWords {
    const { step, host, differences } = change;
    const action = differences.length === 0 ? 'its state is as before' : differenceWords(differences, most);
    const from = senderOf(this.#record, step);
    if (from === undefined) return { text: `${this.#otherInput(change)}: ${action}`, namesInput: true };
    const { name, content } = this.#message(change);
    const got = `got ${name} from ${hostName(from, this.#record)}${content === '' ? '' : ` (${content})`}`;
    const arrow = { from, to: host, kind: 'request', text: `${name}: ${action}` } as const;
    return { text: `${got}${this.#delay(step)}: ${action}`, namesInput: true, arrow };
  }

  #otherInput({ step, isRestart }: StateChange): string {
    const { steps, texts } = this.#record;
    if (isRestart) return 'restarted';
    if (steps.kind[step] === 'timer') return `woke up (${texts.get(step) ?? 'timer'})`;
    return `handled ${texts.get(step) ?? 'an event'}`;
  }

  #message({ step, message }: StateChange): { readonly name: string; readonly content: string } {
    const label = this.#record.messages.label[this.#record.steps.message[step]!]!;
    if (message === undefined) return { name: label, content: messageText(this.#record, step) };
    const value: unknown = JSON.parse(message);
    if (!isRecord(value)) return { name: valueWords(value), content: '' };
    const fields = Object.entries(value);
    const named = fields.find(([, one]) => one === label);
    const content = fieldWords(Object.fromEntries(fields.filter((one) => one !== named)), messageRoom);
    return { name: named === undefined ? 'a message' : label, content };
  }

  #delay(step: number): string {
    const { steps, messages } = this.#record;
    const message = steps.message[step]!;
    const sentUs = steps.at[messages.step[message]!]!;
    const again = this.#arrivals.get(message) === step ? '' : ' a second time';
    return steps.at[step]! - sentUs > this.#lateUs ? `${again}, sent at ${instant(sentUs)}` : again;
  }
}

/** `status normal, view 3, log [e1]` */
export function stateWords(fields: StateFields): string {
  return fieldWords(fields, stateRoom);
}
