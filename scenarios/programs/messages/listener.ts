/** Listens to all that the programs of one world send each other, and emits the messages of Raft among it. */
import type { Ports } from '../../../core/ports.ts';
import { formatError } from '../../../core/text/errors.ts';
import { madeAt } from '../../../properties/map-entries.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { OnRead, SentPayload, Wiretap } from '../../../sim/guest/index.ts';
import type { World } from '../../../sim/world.ts';
import { jsonIn } from './decode.ts';
import { messagesIn } from './fields.ts';
import { groupInQuery, paperFormOf, type PaperForm } from './paper-form.ts';
import type { DecodeGrpc } from './protobuf.ts';
import { Transcript } from './transcript.ts';

/** A body or a message that one replica sends to another. */
export interface ReplicaMessage {
  /** Its JSON, or a message of gRPC as an object. Undefined: it has another encoding. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- as the result of JSON.parse
  readonly json: any;
  /** Without the framing of HTTP, WebSocket and gRPC. Over TCP, one JSON object, or else one write. */
  readonly bytes: Uint8Array;
  /** The path of its request in HTTP or gRPC, and whether it is the response. */
  readonly path: string;
  readonly isResponse: boolean;
  /** The names of the two hosts. */
  readonly from: string;
  readonly to: string;
}

/**
 * Returns the message with the names of the Raft paper, such as `{ term, candidateId, lastLogIndex,
 * lastLogTerm }`, or a list of such messages. Null: it is no message of Raft. Undefined: read it as it is.
 */
export type ReadMessage = (message: ReplicaMessage) => object | null | undefined;

export interface ListenerSettings {
  /** The names of the hosts that run programs of the user, by number. */
  readonly programs: ReadonlyMap<number, string>;
  readonly decodeGrpc: DecodeGrpc;
  readonly message: ReadMessage | undefined;
  readonly isAimedAt: boolean;
  readonly writesOf?: World['writesOf'];
}

/** A response of this size may say that a request has arrived, but it has no room for entries. */
const RECEIPT_BYTES_MAX = 40;

export class RaftListener implements Wiretap {
  /** Why a message could not be read. The run then has no verdict. */
  failure: CannotRun | null = null;
  readonly #settings: ListenerSettings;
  readonly #groups = new Map<string | null, Transcript>();
  /** A response of HTTP or gRPC belongs to the group that its request has named. */
  readonly #groupsOfExchanges = new Map<string | null, string>();
  #count = 0;

  constructor(settings: ListenerSettings) {
    this.#settings = settings;
  }

  listensTo(host: number): boolean {
    return this.#settings.programs.has(host);
  }

  /** It runs within a write of the program, which must not be blamed for an error of ours. */
  sent(sender: Ports, sent: SentPayload): OnRead | null {
    try {
      return this.#hear(sender, sent);
    } catch (error) {
      this.failure ??= new CannotRun(
        'BAD_MESSAGE',
        `Stormglass could not read a message of ${this.#nameOf(sender.node)}: ${formatError(error).message}.`,
        'Let the function "message" of raftScenario() return plain data for it, or null.',
      );
      return null;
    }
  }

  #hear(sender: Ports, sent: SentPayload): OnRead | null {
    const { payload, to } = sent;
    const [path = '', query] = payload.route.split('?');
    const group = query === undefined ? null : groupInQuery(query);
    const forms: PaperForm[] = [];
    for (const value of this.#valuesOf(sender.node, sent, path))
      for (const message of messagesIn(value)) {
        const form = paperFormOf(message, path, payload.isResponse);
        if (form !== null) forms.push(group === null ? form : { ...form, group });
      }
    if (forms.length === 0 && payload.data.length > (payload.isResponse ? RECEIPT_BYTES_MAX : 0))
      for (const transcript of this.#groups.values()) transcript.sentUnknown(to);
    const reads = forms.map((form) => this.#emit(sender, sent, form)).filter((read) => read !== null);
    return reads.length === 0 ? null : (receiver) => reads.forEach((read) => read(receiver));
  }

  #valuesOf(from: number, { payload, to }: SentPayload, path: string): unknown[] {
    const { decodeGrpc, message: translate } = this.#settings;
    const decoded = payload.transport === 'gRPC' ? decodeGrpc(payload) : undefined;
    const values = decoded === undefined ? jsonIn(payload) : [decoded];
    if (translate === undefined || (values.length === 0 && payload.data.length === 0)) return values;
    const { data: bytes, isResponse } = payload;
    const about = { bytes, path, isResponse, from: this.#nameOf(from), to: this.#nameOf(to) };
    return (values.length > 0 ? values : [undefined]).flatMap((json) => {
      try {
        const translated = translate({ ...about, json });
        return translated === undefined ? json : (translated ?? []);
      } catch (error) {
        this.failure ??= failureOf(error, about.from, json);
        return [];
      }
    });
  }

  #emit(sender: Ports, sent: SentPayload, form: PaperForm): OnRead | null {
    const { node: from, boot } = sender;
    const { payload, to, server, connection, lines } = sent;
    const exchange = payload.exchange === null ? null : `${connection} ${payload.exchange}`;
    const number = (this.#count += 1);
    const group = form.group ?? this.#groupsOfExchanges.get(exchange) ?? null;
    if (group !== null && exchange !== null) this.#groupsOfExchanges.set(exchange, group);
    const newTranscript = (): Transcript => new Transcript((host) => this.#nameOf(host));
    // The replicas within one host cannot be told apart, so their messages must not add up to facts.
    const transcript = from === to ? newTranscript() : madeAt(this.#groups, group, newTranscript);
    const transcribed = transcript.sent({ number, from, boot, to, exchange, server }, form);
    if (transcribed === null) return null;
    const { message, doubt, breach } = transcribed;
    const shows = from === to ? [] : transcribed.shows;
    const { isAimedAt, writesOf } = this.#settings;
    const { transport } = payload;
    sender.emit({
      kind: 'raftSent',
      number,
      to,
      message,
      shows,
      doubt,
      breach,
      transport,
      server,
      isAimedAt,
      lines,
      disk: writesOf?.(from),
    });
    if (from === to) return null;
    return (receiver) => {
      transcribed.read(receiver.boot);
      receiver.emit({ kind: 'raftGot', number, from, message, disk: writesOf?.(to) });
    };
  }

  #nameOf(host: number): string {
    return this.#settings.programs.get(host)!;
  }
}

function failureOf(error: unknown, sender: string, json: unknown): CannotRun {
  const { name, message } = formatError(error);
  const what = json === undefined ? 'bytes without JSON' : JSON.stringify(json).slice(0, 200);
  return new CannotRun(
    'BAD_MESSAGE',
    `the function "message" of raftScenario() threw ${name}: ${message}. It got a message of ${sender}: ${what}.`,
    'Let it return undefined for a message that it does not know.',
  );
}
