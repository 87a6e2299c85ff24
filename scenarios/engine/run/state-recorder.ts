/**
 * Keeps the states of a user's protocol for the record of a run, with the messages that changed them. They
 * always cover one span of steps without a gap, so that each difference belongs to the step that has it.
 */
import type { Envelope } from '../../../core/observe.ts';
import type { Process } from '../../../core/ports.ts';
import { changedFields, type RecordedState, type StateSpan } from '../../../properties/run/states.ts';
import { jsonText } from '../../../sim/plain-copy.ts';
import { copyState } from './state-fields.ts';
import type { AffordsStates } from './state-focus.ts';

/** Limits all states; a value takes about eight bytes. A longer run loses its oldest states. */
const valuesKept = 16_000_000;
/** What a state takes besides its values. */
const overhead = 100;
/** A message that arrives after so many others is shown by its text in the trace. */
const messagesKept = 4_096;
/** A span begins only if states this much larger are affordable, so that their growth does not end it. */
const headroom = 1.5;

/** A host after its latest step. */
interface Stepped {
  readonly process: Process;
  readonly step: number;
  readonly host: number;
  readonly boot: number;
}

export class StateRecorder {
  #states: RecordedState[] = [];
  /** For each state: the values that it does not share with the one before. */
  #weights: number[] = [];
  #weight = 0;
  #span: StateSpan = { from: 0, to: Infinity };
  /** These two are by host. */
  readonly #stepped: (Stepped | undefined)[] = [];
  #last: (RecordedState | undefined)[] = [];
  /** The number of values in the largest state so far. */
  #largest = 0;
  /** By their index in the record. A sender may not change a message, so it needs no copy. */
  readonly #messages = new Map<number, unknown>();
  readonly #affords: AffordsStates;
  readonly #weightMax: number;

  constructor(affords: AffordsStates, weightMax = valuesKept) {
    this.#affords = affords;
    this.#weightMax = weightMax;
  }

  get states(): readonly RecordedState[] {
    return this.#states;
  }

  get span(): StateSpan {
    return this.#span;
  }

  get #isRecording(): boolean {
    return this.#span.to === Infinity;
  }

  sent(index: number, message: unknown): void {
    this.#messages.set(index, message);
    this.#messages.delete(index - messagesKept);
  }

  stepped(process: Process, step: number, { node: host, boot }: Envelope): void {
    const stepped = { process, step, host, boot };
    this.#stepped[host] = stepped;
    if (this.#isRecording) this.#keep(stepped);
  }

  /** Called after each event, with its last step. Decides whether the next one is recorded. */
  ended(step: number, seq: number, atUs: number): void {
    if (this.#isRecording) {
      if (!this.#affords(this.#largest, seq, atUs)) this.#span = { ...this.#span, to: step };
    } else if (this.#affords(headroom * this.#largest, seq, atUs)) this.#beginAgain(step);
  }

  /** Called at the end of a step that has received the message with this index. */
  received(step: number, index: number): void {
    const state = this.#states.at(-1);
    if (state?.step !== step || !this.#messages.has(index)) return;
    const message = jsonText(this.#messages.get(index));
    this.#states[this.#states.length - 1] = { ...state, message };
    this.#count(message.length / 8);
  }

  /** Forgets the earlier span. A host may never step again, so all of them are asked for their states now. */
  #beginAgain(step: number): void {
    this.#states = [];
    this.#weights = [];
    this.#weight = 0;
    this.#last = [];
    this.#span = { from: step, to: Infinity };
    const hosts = this.#stepped.filter((one) => one !== undefined);
    for (const one of hosts.sort((a, b) => a.step - b.step)) this.#keep(one);
  }

  /** Keeps the state if it differs from the last one of its host. */
  #keep({ process, step, host, boot }: Stepped): void {
    const last = this.#last[host];
    const copied = copyState(process, last?.fields);
    if (copied === null) return;
    const { fields, size, newSize, isCut } = copied;
    this.#largest = Math.max(this.#largest, size);
    if (last?.boot === boot && changedFields(last.fields, fields).length === 0) return;
    const state = { step, host, boot, fields, ...(isCut && { isCut }) };
    this.#last[host] = state;
    this.#states.push(state);
    this.#weights.push(0);
    this.#count(overhead + newSize);
  }

  #count(values: number): void {
    this.#weights.push((this.#weights.pop() ?? 0) + values);
    this.#weight += values;
    if (this.#weight > this.#weightMax) this.#dropOlderHalf();
  }

  /** Each host keeps the last of these states, with which its next one is compared. */
  #dropOlderHalf(): void {
    const half = this.#states.length >> 1;
    const older = this.#states.slice(0, half);
    const lasts = new Set(new Map(older.map(({ host }, i) => [host, i])).values());
    const isKept = (_: unknown, i: number): boolean => i >= half || lasts.has(i);
    this.#span = { ...this.#span, from: Math.max(this.#span.from, older.at(-1)?.step ?? 0) };
    this.#states = this.#states.filter(isKept);
    this.#weights = this.#weights.filter(isKept);
    this.#weight = this.#weights.reduce((sum, weight) => sum + weight, 0);
  }
}
