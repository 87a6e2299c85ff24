/** Listens to all that the programs of one world send each other, and emits the messages of Raft among it. */
import type { Ports } from '../../../core/ports.ts';
import { formatError } from '../../../core/text/errors.ts';
import { madeAt } from '../../../properties/map-entries.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { OnRead, SentPayload, Wiretap } from '../../../sim/guest/index.ts';
import { formatPayload } from '../../../sim/wire/format.ts';
import type { World } from '../../../sim/world.ts';
import { Decoder } from './decode.ts';
import { parsed, type Address, type Decoded } from './decoded.ts';
import { messagesIn } from './fields.ts';
import { paperFormOf, type PaperForm } from './paper-form.ts';
import type { DecodeGrpc } from './protobuf.ts';
import { Readings } from './readings.ts';
import { routingOf, type Routing } from './routing.ts';
import { Unreadable } from './unreadable.ts';

/** A body or a message that one replica sends to another. */
export interface ReplicaMessage {
  /** Its JSON, or a message of gRPC as an object. Undefined: it has another encoding. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- as the result of JSON.parse
  readonly json: any;
  /** Without the framing of HTTP, WebSocket and gRPC. Over TCP, one JSON object, or else one write. */
  readonly bytes: Uint8Array;
  /** The path of its request in HTTP or gRPC, or of its WebSocket, and whether it is a response. */
  readonly path: string;
  readonly isResponse: boolean;
  /** The query after that path, without `?`, and its namespace in Socket.IO. Each is empty if it has none. */
  readonly query?: string;
  readonly namespace?: string;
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
const SAMPLE_MAX = 200;

export class RaftListener implements Wiretap {
  /** Why a message could not be read. The run then has no verdict. */
  failure: CannotRun | null = null;
  /** As of the latest message. */
  hasGroupsAtAddresses = false;
  readonly unreadable = new Unreadable();
  readonly #settings: ListenerSettings;
  readonly #decoder: Decoder;
  readonly #groups = new Map<string | null, Readings>();
  /** A response of HTTP or gRPC belongs to the group that its request has named. */
  readonly #groupsOfExchanges = new Map<string | null, string>();
  #count = 0;

  constructor(settings: ListenerSettings) {
    this.#settings = settings;
    this.#decoder = new Decoder(settings.decodeGrpc);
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
    const { payload, to, connection } = sent;
    const routing = routingOf(sent);
    const all = this.#decoder.read(payload, sender.node, connection);
    const reads = all.flatMap((decoded) => {
      const address = { ...routing.address, ...decoded.address };
      return this.#formsOf(sender.node, sent, decoded, routing).map((form) =>
        this.#emit(sender, sent, form, { exchange: routing.exchange, address }),
      );
    });
    const hasRoom = payload.data.length > (payload.isResponse ? RECEIPT_BYTES_MAX : 0);
    if (all.length > 0 && reads.length === 0 && hasRoom) this.#sentUnknown(to);
    return reads.length === 0 ? null : (receiver) => reads.forEach((read) => read?.(receiver));
  }

  #formsOf(from: number, sent: SentPayload, decoded: Decoded, routing: Routing): PaperForm[] {
    const { payload, to } = sent;
    const { called, group, exchange } = routing;
    const translated = this.#translated(from, sent, decoded);
    if (translated === undefined && decoded.failure !== undefined) {
      const sample = (): string => this.#formatSample(from, sent, decoded);
      this.unreadable.add({ from, to, exchange }, decoded.failure, sample);
      this.#sentUnknown(to);
    }
    return (translated ?? [decoded.json]).flatMap(messagesIn).flatMap((message) => {
      const form = paperFormOf(message, called, payload.isResponse);
      return form === null ? [] : group === null ? form : { ...form, group };
    });
  }

  /** What the user's function makes of it. Undefined: it is to be read as it is. */
  #translated(from: number, sent: SentPayload, decoded: Decoded): unknown[] | undefined {
    const { message: translate } = this.#settings;
    if (translate === undefined) return undefined;
    const { route, isResponse } = sent.payload;
    const [path = '', query = ''] = route.split('?');
    const namespace = decoded.address?.namespace ?? '';
    const about = { path, query, namespace, isResponse, from: this.#nameOf(from), to: this.#nameOf(sent.to) };
    const ask = ({ json, bytes }: Decoded): object | null | undefined => {
      try {
        return json === undefined && bytes.length === 0 ? undefined : translate({ ...about, json, bytes });
      } catch (error) {
        this.failure ??= failureOf(error, this.#formatSample(from, sent, { json, bytes }));
        return null;
      }
    };
    const whole = ask(decoded);
    if (whole != null) return [whole].flat();
    // A function that decodes `bytes` finds a message of Socket.IO in its attachment.
    const attached = (decoded.attachments ?? []).flatMap(
      (bytes) => ask({ bytes, json: parsed(Buffer.from(bytes).toString()) }) ?? [],
    );
    return attached.length > 0 || whole === null ? attached : undefined;
  }

  #formatSample(from: number, { payload, to }: SentPayload, { json, bytes }: Decoded): string {
    const way = `${payload.transport} ${payload.route}`.trim();
    const content = json === undefined ? formatPayload(bytes) : JSON.stringify(json);
    return `from ${this.#nameOf(from)} to ${this.#nameOf(to)} over ${way}: ${content.slice(0, SAMPLE_MAX)}`;
  }

  #sentUnknown(to: number): void {
    for (const readings of this.#groups.values()) readings.sentUnknown(to);
  }

  #emit(
    sender: Ports,
    { payload, to, server, lines }: SentPayload,
    form: PaperForm,
    { exchange, address }: { exchange: string | null; address: Address },
  ): OnRead | null {
    const { node: from, boot } = sender;
    this.unreadable.seeTerm(form.term);
    const number = (this.#count += 1);
    const group = form.group ?? this.#groupsOfExchanges.get(exchange) ?? null;
    if (group !== null && exchange !== null) this.#groupsOfExchanges.set(exchange, group);
    const newReadings = (): Readings => new Readings((host) => this.#nameOf(host), this.unreadable);
    // The replicas within one host cannot be told apart, so their messages must not add up to facts.
    const readings = from === to ? newReadings() : madeAt(this.#groups, group, newReadings);
    const transcribed = readings.sent({ number, from, boot, to, exchange, server }, form, address);
    if (transcribed === null) return null;
    const { message, doubt, breach, apart } = transcribed;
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
      apart,
      transport,
      server,
      isAimedAt,
      lines,
      disk: writesOf?.(from),
    });
    if (from === to) return null;
    this.hasGroupsAtAddresses = apart?.mayNamePeers === false;
    return (receiver) => {
      transcribed.read(receiver.boot);
      receiver.emit({ kind: 'raftGot', number, from, message, disk: writesOf?.(to) });
    };
  }

  #nameOf(host: number): string {
    return this.#settings.programs.get(host)!;
  }
}

function failureOf(error: unknown, sample: string): CannotRun {
  const { name, message } = formatError(error);
  return new CannotRun(
    'BAD_MESSAGE',
    `the function "message" of raftScenario() threw ${name}: ${message}. It got a message ${sample}.`,
    'Let it return undefined for a message that it does not know.',
  );
}
