/** Listens to all that the programs of one world send each other, and emits the messages of Raft among it. */
import type { Ports } from '../../../core/ports.ts';
import { formatError } from '../../../core/text/errors.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { OnRead, SentPayload, Wiretap } from '../../../sim/programs/index.ts';
import type { Broker } from '../../../sim/programs/wire/broker.ts';
import type { World } from '../../../sim/world.ts';
import { Channels } from './channels.ts';
import { Decoder } from './decode.ts';
import type { Address, Decoded } from './decoded.ts';
import { etcdFormOf, isOfEtcd } from './etcd-form.ts';
import { messagesIn } from './fields.ts';
import { Gaps, whatIsMissing } from './gaps.ts';
import type { GoDecoder } from './go-decoder.ts';
import { goFormOf } from './go-form.ts';
import { isOfHashicorp } from './hashicorp-form.ts';
import { Interpreter, type Interpreted } from './interpreter.ts';
import { groupIn, paperFormOf, type PaperForm } from './paper-form.ts';
import type { DecodeGrpc } from './protobuf.ts';
import { Readings } from './readings.ts';
import { routingOf, type Routing } from './routing.ts';
import { withTermOfHeader } from './shared-header.ts';
import { Traffic } from './traffic.ts';
import { formatSample, hasMessages, type Passage, type ReadMessage } from './translation.ts';
import { Unreadable } from './unreadable.ts';

export interface ListenerSettings {
  /** The names of the hosts that run programs of the user, by number. */
  readonly programs: ReadonlyMap<number, string>;
  /** By host: the servers that carry messages between others. */
  readonly brokers?: ReadonlyMap<number, Broker | undefined>;
  readonly decodeGrpc: DecodeGrpc;
  /** Set if some programs are written in Go. */
  readonly go?: GoDecoder | undefined;
  readonly message: ReadMessage | undefined;
  readonly writesOf?: World['writesOf'];
}

/** A response of this size may say that a request has arrived, but it has no room for entries. */
const RECEIPT_BYTES_MAX = 40;

export class RaftListener implements Wiretap {
  /** Why a message could not be read. The run then has no verdict. */
  failure: CannotRun | null = null;
  /** As of the latest message. */
  hasGroupsAtAddresses = false;
  /** Whether the messages have shown that an entry was committed. */
  showsCommit = false;
  /** Whether the user's function has translated or hidden a message. The stub of `init raft` does neither. */
  hasTranslated = false;
  /** Those so far in which a field that is not set may arrive with a default value. */
  readonly encodings = new Set<'gRPC' | 'unknown'>();
  readonly unreadable = new Unreadable();
  readonly gaps = new Gaps();
  readonly traffic = new Traffic();
  readonly hasGo: boolean;
  readonly #channels = new Channels();
  readonly #settings: ListenerSettings;
  readonly #decoder: Decoder;
  readonly #interpreter: Interpreter;
  readonly #groups = new Map<string | null, Readings>();
  /** A response of HTTP or gRPC belongs to the group that its request has named. */
  readonly #groupsOfExchanges = new Map<string | null, string>();
  #count = 0;

  constructor(settings: ListenerSettings) {
    this.#settings = settings;
    this.#decoder = new Decoder(settings.decodeGrpc, settings.go);
    this.hasGo = settings.go !== undefined;
    const { message } = settings;
    const watched: ReadMessage = (given) => {
      const translation = message?.(given);
      this.hasTranslated ||= translation !== undefined;
      return translation;
    };
    this.#interpreter = new Interpreter(this.#decoder, message && watched);
  }

  listensTo(host: number): boolean {
    return this.#settings.programs.has(host) || this.brokerAt(host) !== undefined;
  }

  brokerAt(host: number): Broker | undefined {
    return this.#settings.brokers?.get(host);
  }

  wrote(from: number, to: number): void {
    const { programs } = this.#settings;
    this.traffic.hasData ||= from !== to && programs.has(from) && programs.has(to);
  }

  /** It runs within a write of the program, which must not be blamed for an error of ours. */
  sent(sender: Ports, sent: SentPayload): OnRead | null {
    try {
      const isAtBroker = (this.brokerAt(sender.node) ?? this.brokerAt(sent.to)) !== undefined;
      return isAtBroker ? this.#hearAtBroker(sender, sent) : this.#hear(sender, sent);
    } catch (error) {
      if (error instanceof CannotRun) this.failure ??= error;
      this.failure ??= new CannotRun(
        'BAD_MESSAGE',
        `Stormglass could not read a message of ${this.#nameOf(sender.node)}: ${formatError(error).message}.`,
        'Let the function "message" of raftScenario() return plain data for it, or null.',
      );
      return null;
    }
  }

  #hear(sender: Ports, sent: SentPayload, isMeantForReceiver = true): OnRead | null {
    const { payload, to, connection, server } = sent;
    const all = this.#interpreter.read(this.#passageOf(sender.node, sent), sender.node, connection);
    if (all === null) return null;
    const reads = all.flatMap((reading) => {
      const { decoded } = reading;
      const routing = routingOf(sent, decoded.isStreamed);
      const address = { ...routing.address, ...decoded.address };
      return this.#formsOf(sender.node, sent, reading, routing)
        .filter((form) => isMeantForReceiver || this.#isForAnybody(sender.node, sent, decoded, form))
        .map((form) => this.#emit(sender, sent, form, { exchange: routing.exchange, address }));
    });
    const hasRoom = payload.data.length > (payload.isResponse ? RECEIPT_BYTES_MAX : 0);
    if (all.length > 0 && reads.length === 0 && hasRoom) this.#sentUnknown(to);
    // Go serves calls side by side, so the response to an unknown one would seem to answer its neighbour.
    if (this.hasGo && reads.length === 0 && !payload.isResponse && payload.exchange !== null)
      this.unreadable.mayHaveMissed({ from: sender.node, to, exchange: routingOf(sent).exchange });
    if (to !== sender.node) this.traffic.add(sender.node, to, server);
    return reads.length === 0 ? null : (receiver) => reads.forEach((read) => read?.(receiver));
  }

  #hearAtBroker(sender: Ports, sent: SentPayload): OnRead | null {
    const { node: from } = sender;
    const { payload } = sent;
    if (payload.command === undefined) return this.#channels.handedOver(sent.to, payload.data);
    this.#channels.noteReader(from, payload.command);
    for (const { channel, data } of payload.command.posts ?? []) {
      const posted = { ...payload, data, route: channel };
      const [decoded] = this.#decoder.read(posted, from, sent.connection);
      const { hosts, isSure } = this.#channels.receiversOf(from, channel, decoded?.json);
      for (const to of hosts) {
        const onRead = this.#hear(sender, { ...sent, payload: posted, to }, isSure);
        if (onRead !== null) this.#channels.expect(to, data, onRead);
      }
      // Somebody may read that list later.
      if (hosts.length === 0 && !isSure)
        for (const to of this.#settings.programs.keys()) {
          this.unreadable.mayHaveMissed({ from, to, exchange: null });
          this.#sentUnknown(to);
        }
    }
    return null;
  }

  /** A vote that all replicas get would seem to be one for each of them. */
  #isForAnybody(from: number, sent: SentPayload, decoded: Decoded, form: PaperForm): boolean {
    if (form.type !== 'Reply') return true;
    const reason = 'a reply reaches several replicas, and no field "to" names one of them';
    this.#cannotRead(from, sent, decoded, null, reason);
    return false;
  }

  #formsOf(from: number, sent: SentPayload, { decoded, given }: Interpreted, routing: Routing): PaperForm[] {
    const { called, group, exchange } = routing;
    const passage = this.#passageOf(from, sent);
    if (sent.payload.transport === 'gRPC') this.encodings.add('gRPC');
    else if (decoded.json === undefined && (decoded.failure !== undefined || hasMessages(given)))
      this.encodings.add('unknown');
    if (given === undefined && decoded.failure !== undefined)
      this.#cannotRead(from, sent, decoded, exchange, decoded.failure);
    const isOfGo = this.hasGo && given === undefined;
    const values = given ?? [isOfGo ? withTermOfHeader(decoded.json) : decoded.json];
    return values.flatMap(messagesIn).flatMap((message) => {
      const { fields } = message;
      const isEtcd = isOfEtcd(fields);
      const form = isEtcd
        ? etcdFormOf(fields, groupIn(fields))
        : (isOfGo ? goFormOf : paperFormOf)(message, called, sent.payload.isResponse);
      const isKnown = isEtcd || (isOfGo && isOfHashicorp(fields));
      const missing = isKnown || fields.size === 0 ? null : whatIsMissing(form, message);
      const hasEntries = form?.type === 'AppendEntries' && form.entries.length > 0;
      if (missing !== null) this.gaps.add(missing, message, () => formatSample(passage, decoded), hasEntries);
      if (form === null) return [];
      const tagged = given === undefined ? withTag(form, decoded) : form;
      return group === null ? tagged : { ...tagged, group };
    });
  }

  #cannotRead(
    from: number,
    sent: SentPayload,
    decoded: Decoded,
    exchange: string | null,
    reason: string,
  ): void {
    const sample = (): string => formatSample(this.#passageOf(from, sent), decoded);
    this.unreadable.add({ from, to: sent.to, exchange }, reason, sample);
    this.gaps.add(reason, undefined, sample);
    this.#sentUnknown(sent.to);
  }

  #passageOf(from: number, { payload, to }: SentPayload): Passage {
    return { payload, from: this.#nameOf(from), to: this.#nameOf(to) };
  }

  #sentUnknown(to: number): void {
    this.traffic.addUnreadable(to);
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
    const readings = from === to ? newReadings() : this.#groups.getOrInsertComputed(group, newReadings);
    const transcribed = readings.sent({ number, from, boot, to, exchange, server }, form, address);
    if (transcribed === null && form.type !== 'Reply') this.traffic.addUnreadable(to);
    if (transcribed === null) return null;
    const { message, doubt, breach, fall, apart } = transcribed;
    const shows = from === to ? [] : transcribed.shows;
    this.showsCommit ||= shows.some(({ name }) => name === 'raft.applied');
    const { writesOf } = this.#settings;
    const { transport } = payload;
    sender.emit({
      kind: 'raftSent',
      number,
      to,
      message,
      shows,
      doubt,
      breach,
      fall: fall ?? undefined,
      apart,
      transport,
      server,
      lines,
      disk: writesOf?.(from),
    });
    if (from === to) return null;
    this.hasGroupsAtAddresses = apart?.mayNamePeers === false;
    return (receiver) => {
      transcribed.read(receiver.boot);
      const traffic = this.traffic.soFar(to, from);
      receiver.emit({ kind: 'raftGot', number, from, message, disk: writesOf?.(to), traffic });
    };
  }

  #nameOf(host: number): string {
    return this.#settings.programs.get(host)!;
  }
}

/** The tag may be all that tells a pre-vote from a request for a real vote. */
function withTag(form: PaperForm, { tag }: Decoded): PaperForm {
  return form.type === 'RequestVote' && tag !== undefined
    ? { ...form, channel: `${form.channel} ${tag}` }
    : form;
}
