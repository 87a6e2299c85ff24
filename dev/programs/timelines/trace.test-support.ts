/**
 * Reads the network traffic of a run from the same two callbacks as `replay --trace`. Timelines are made
 * from the notes of `sim/programs/trace/`, and this file uses none of them, so it cannot share their mistakes.
 */
import { isSegment, type Segment } from '../../../sim/streams/segment.ts';
import type { DeliveredMessage, RecordedEvent, SentMessage } from '../../../sim/observer.ts';

export interface Moment {
  readonly seq: number;
  readonly at: number;
}

/** The bytes of a segment, when they were first sent. */
export interface Write {
  readonly text: string;
  /** The number of bytes in the stream up to its end. */
  readonly end: number;
  readonly sent: Moment;
  /** When the receiver had these bytes and all before them, and no fault held them any longer. */
  arrived?: Moment;
}

export interface Fault {
  /** `late-answer 20 on worker-1, api` */
  readonly name: string;
  readonly hosts: readonly number[];
  readonly fromUs: number;
  toUs: number;
}

/** One direction of a TCP connection. */
export class Stream {
  readonly from: number;
  readonly to: number;
  readonly opened: Moment;
  readonly writes: Write[] = [];
  /** The other direction. */
  back!: Stream;
  /** When the answer to its `connect` arrived. */
  accepted?: Moment;
  /** When the sender ended or reset the connection, or got a reset. */
  closed?: Moment;
  /** The end of each delivered segment, by its start. */
  readonly #delivered = new Map<number, number>();
  #received = 0;

  constructor(from: number, to: number, opened: Moment) {
    this.opened = opened;
    this.from = from;
    this.to = to;
  }

  send({ seq: start, data, fin, type }: Segment, sent: Moment): void {
    if (fin || type === 'reset') this.closed ??= sent;
    // A server numbers its bytes from a random start.
    if (type === 'accept' && this.writes.length === 0) this.#received = start;
    const known = this.writes.at(-1)?.end ?? this.#received;
    // The clients of the built-in Raft send objects over their connections, and no step quotes those.
    if (!ArrayBuffer.isView(data) || start + data.length <= known) return;
    const text = Buffer.from(data.subarray(Math.max(0, known - start))).toString('latin1');
    this.writes.push({ text, end: start + data.length, sent });
  }

  deliver({ seq: start, data, type }: Segment, arrived: Moment): void {
    if (type === 'accept') this.back.accepted ??= arrived;
    if (type === 'reset') this.back.closed ??= arrived;
    if (data === null) return;
    this.#delivered.set(start, Math.max(start + data.length, this.#delivered.get(start) ?? 0));
    for (const [from, to] of [...this.#delivered].sort(([a], [b]) => a - b)) {
      if (from > this.#received) break;
      this.#received = Math.max(this.#received, to);
      this.#delivered.delete(from);
    }
    for (const write of this.writes) if (write.end <= this.#received) write.arrived ??= arrived;
  }
}

export class Trace {
  readonly events = new Map<number, RecordedEvent>();
  /** By the event that delivered it. */
  readonly deliveries = new Map<number, SentMessage>();
  readonly #faults: Fault[] = [];
  readonly #sent = new Map<string, SentMessage>();
  readonly #streams = new Map<string, Stream>();

  readonly onSend = (sent: SentMessage): void => {
    const { from, to, number, message, seq, at } = sent;
    this.#sent.set(`${from} ${to} ${number}`, { ...sent });
    if (isSegment(message)) this.#streamOf(sent, message).send(message, { seq, at });
  };

  readonly onEvent = (event: RecordedEvent, delivered: DeliveredMessage | null): void => {
    const { seq, at, host, kind, text, hits = [], withheld, released = [] } = event;
    this.events.set(seq, event);
    const name = text.replace(/ (starts|ends)$/, '');
    if (kind === 'fault') this.#faults.push({ name, hosts: hits, fromUs: at, toUs: Infinity });
    if (kind === 'fault-end') for (const fault of this.#faults) if (fault.name === name) fault.toUs = at;
    const arrived = [...released, ...(delivered === null || withheld !== undefined ? [] : [delivered])];
    for (const { from, number } of arrived) {
      const sent = this.#sent.get(`${from} ${host} ${number}`)!;
      this.deliveries.set(seq, sent);
      if (isSegment(sent.message)) this.#streamOf(sent, sent.message).deliver(sent.message, { seq, at });
    }
  };

  faultsOn(host: number, names: RegExp): readonly Fault[] {
    return this.#faults.filter(({ name, hosts }) => hosts.includes(host) && names.test(name));
  }

  streams(from: number, to: number): readonly Stream[] {
    return [...this.#streams.values()].filter((stream) => stream.from === from && stream.to === to);
  }

  #streamOf({ from, to, seq, at }: SentMessage, { connection, isFromClient }: Segment): Stream {
    const streamAt = (sender: number, receiver: number, isClient: boolean): Stream =>
      this.#streams.getOrInsertComputed(
        `${sender} ${receiver} ${isClient} ${connection}`,
        () => new Stream(sender, receiver, { seq, at }),
      );
    const stream = streamAt(from, to, isFromClient);
    stream.back = streamAt(to, from, !isFromClient);
    stream.back.back = stream;
    return stream;
  }
}
