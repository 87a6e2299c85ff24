/**
 * One end of a stream connection over datagrams that the world loses, duplicates, delays and reorders. Data
 * arrives in order and complete, or the connection breaks and reports it.
 *
 * Fault model: the defaults of Linux. A lost segment is sent again after 200 ms, then after 400 ms, and so
 * on. A silent peer is given up after a quarter of an hour, so programs need their own time limits. A peer
 * that has restarted answers with a reset. What a program has written is still sent after it has closed the
 * connection, or has died.
 *
 * Everything that is written during one event is sent at its end, as one segment. So the number of write
 * calls does not affect a run, unless a fault splits large writes.
 */
import { Hold } from './hold.ts';
import { Incoming } from './incoming.ts';
import type { Probing } from './keep-alive.ts';
import { KeepAlive, probingAfter } from './keep-alive.ts';
import { Outgoing } from './outgoing.ts';
import type { Data, Piece, Segment, SegmentType } from './segment.ts';

/** Linux' minimum and maximum retransmission timeouts, and the number of attempts (tcp_retries2). */
const RESEND_US = 200_000;
const RESEND_MAX_US = 120_000_000;
const RESENDS_MAX = 15;
/** … if the program has closed the connection (tcp_orphan_retries). */
const ABANDONED_RESENDS_MAX = 8;
/** … and the same for the first segment (tcp_syn_retries). */
const GREETING_RESEND_US = 1_000_000;
const GREETING_RESENDS_MAX = 6;
/** The longest time that an acknowledgement waits for data to travel with. */
const ACK_DELAY_US = 40_000;
/** This many equal acknowledgements indicate a lost segment. */
const DUPLICATE_ACKS = 3;
/** The rest of a split write follows its first part after about a round trip. */
const REST_AFTER_US = 1_000;

/** Why a connection broke. */
export type Broken = 'refused' | 'reset' | 'timed-out' | 'unreachable';

/** Called when the state of a connection changes. */
export interface ConnectionEvents<D extends Data = Uint8Array> {
  connected(): void;
  /** Data arrived, in order. Call `consumed` after using it. Until then it takes up buffer space. */
  data(data: D): void;
  /** The peer sends no more. */
  ended(): void;
  /** There is buffer space to write again. */
  drained(): void;
  /** The connection is over: both sides have ended and received everything, or it broke. */
  closed(broken: Broken | null): void;
}

/** A deadline that can be cancelled. */
export interface Alarm {
  cancel(): void;
}

export interface Wire<D extends Data> {
  nowUs(): number;
  /** How much of a write of this length travels in one segment. */
  firstPartOf(length: number, to: number): number;
  send(to: number, segment: Segment<D>): void;
  later(us: number, callback: () => void): Alarm;
  /** The connection has something to send at the end of this event. */
  flushAtEnd(connection: Connection<D>): void;
  /** The connection is over. @param broken false: the peer may still need its last acknowledgement */
  forget(connection: Connection<D>, broken: boolean): void;
}

/** Handlers for a connection that the program has closed. */
export const unheard: ConnectionEvents<Data> = {
  connected() {},
  data() {},
  ended() {},
  drained() {},
  closed() {},
};

/** Identifies a connection: its peer, both ports, and a number that distinguishes it from earlier ones. */
export interface Address {
  readonly peer: number;
  readonly peerPort: number;
  readonly port: number;
  readonly id: number;
}

/** The name of a connection within a run. Both ends have the same. */
export function connectionName({ peerPort, port, id }: Address, isClient: boolean): string {
  return `${isClient ? port : peerPort} ${id}`;
}

export class Connection<D extends Data = Uint8Array> {
  readonly address: Address;
  events: ConnectionEvents<D>;
  readonly #wire: Wire<D>;
  readonly #greeting: 'connect' | 'accept';
  #state: 'greeting' | 'open' | 'ended' | 'broken' = 'greeting';
  /** The program has closed it, so nothing reads what still arrives. */
  #abandoned = false;

  readonly #outgoing: Outgoing<D>;
  #resendUs = RESEND_US;
  #resends = 0;
  /** How long the peer has acknowledged nothing, and how long it may do so; 0: the resends decide. */
  #unansweredUs = 0;
  #userTimeoutUs = 0;
  #resendAlarm: Alarm | null = null;
  #sameAcks = 0;
  #suspectUntil = -1;
  #willFlush = false;
  /** The rest of a split write waits. */
  #isPausing = false;
  #awaitsReply = false;

  #incoming = new Incoming<D>(0);
  #owedAcks = 0;
  #ackAlarm: Alarm | null = null;
  #keepAlive: KeepAlive | null = null;
  #heardAtUs = 0;

  #hold: Hold<D> | null = null;
  /** Set if a fault drops all segments, and called for each. */
  #dropped: (() => void) | null = null;

  /**
   * @param start for the accepting end: its first sequence number, drawn at random so that segments of
   *   earlier connections do not match
   */
  constructor(wire: Wire<D>, address: Address, events: ConnectionEvents<D>, start: number | null = null) {
    this.#wire = wire;
    this.address = address;
    this.events = events;
    this.#greeting = start === null ? 'connect' : 'accept';
    this.#outgoing = new Outgoing(start ?? 0);
    this.#send(this.#greeting);
    this.#awaitAnswer(GREETING_RESEND_US);
  }

  get isClient(): boolean {
    return this.#greeting === 'connect';
  }

  get name(): string {
    return connectionName(this.address, this.isClient);
  }

  get isConnecting(): boolean {
    return this.#state === 'greeting' && this.isClient;
  }

  /** Whether it is established, and the program has not closed it. */
  get isInUse(): boolean {
    return this.#state === 'open' && !this.#abandoned;
  }

  get isOpen(): boolean {
    return this.#state === 'greeting' || this.#state === 'open';
  }

  /** Whether the program should go on writing. */
  get hasRoom(): boolean {
    return this.#outgoing.hasRoom;
  }

  /** Whether the connection is not accepted yet, or has data that the peer has not received. */
  get hasUnsent(): boolean {
    return this.#state === 'greeting' || this.#outgoing.waits;
  }

  /** Whether the program has sent something, or wants to connect, and nothing has come back yet. */
  get awaitsReply(): boolean {
    return this.#state === 'greeting' || (this.#state === 'open' && this.#awaitsReply);
  }

  get unacknowledged(): number {
    return this.#outgoing.unacknowledged;
  }

  /** @param data is not copied, so it must not be changed afterwards */
  write(data: D): void {
    if (!this.isOpen || data.length === 0) return;
    this.#outgoing.write(data);
    this.#awaitsReply = true;
    this.#flushLater();
  }

  /** Sends what was written, and then the end of the stream. */
  end(): void {
    this.#outgoing.end();
    this.#flushLater();
  }

  /**
   * Closes the connection for the program, like closing a file descriptor. Written data is still sent. Unread
   * data causes a reset, as on Linux.
   */
  close(): void {
    // Data that a fault holds have not arrived yet.
    if (this.#state === 'greeting' || this.#incoming.unread > (this.#hold?.length ?? 0)) this.reset();
    else {
      this.events = unheard;
      this.#abandoned = true;
      this.end();
    }
  }

  /** Breaks the connection at once, and tells the peer. */
  reset(): void {
    this.events = unheard;
    if (this.#state === 'open') this.#send('reset');
    this.#finish('reset');
  }

  /** Probes a peer that has been silent for this long; null: never. */
  keepAlive(idleUs: number | null): void {
    this.probe(idleUs === null ? null : probingAfter(idleUs));
  }

  probe(probing: Probing | null): void {
    this.#userTimeoutUs = probing?.userTimeoutUs ?? 0;
    this.#keepAlive?.stop();
    const { nowUs, later } = this.#wire;
    const probed = {
      later,
      silentUs: () => nowUs() - this.#heardAtUs,
      isSending: () => this.hasUnsent,
      ask: () => this.#send('probe'),
      giveUp: () => this.#finish('timed-out'),
    };
    this.#keepAlive = probing === null || !this.isOpen ? null : new KeepAlive(probed, probing);
  }

  /** The program has read this much data. */
  consumed(length: number): void {
    if (this.#incoming.read(length) && this.#state === 'open') this.#send('data');
  }

  /** At the end of an event: sends written data and acknowledgements. */
  flush(): void {
    this.#willFlush = false;
    if (this.#state === 'greeting' || this.#state === 'broken') return;
    const { missed } = this.#outgoing;
    while (!this.#isPausing) {
      const piece = this.#outgoing.next(this.#firstPartOf);
      if (piece === null) break;
      this.#send('data', piece);
    }
    if (this.#owedAcks >= 2) this.#send('data');
    else if (this.#owedAcks === 1)
      this.#ackAlarm ??= this.#wire.later(ACK_DELAY_US, () => this.#send('data'));
    const hasReadAll = this.#incoming.hasEnded && !this.isHeld;
    if (this.#outgoing.isDone && (hasReadAll || this.#abandoned)) this.#finish(null);
    else if (this.#outgoing.waits && (this.#resendAlarm === null || this.#outgoing.missed !== missed))
      this.#awaitAnswer(RESEND_US);
  }

  receive(segment: Segment<D>): void {
    if (this.#dropped !== null) return this.#dropped();
    const { type } = segment;
    this.#heardAtUs = this.#wire.nowUs();
    this.#keepAlive?.heard();
    if (type === 'reset' && this.#hold !== null) this.#hold.keep('reset');
    else if (type === 'reset') {
      this.#finish(this.isConnecting ? 'refused' : 'reset');
    } else if (this.#state === 'greeting') this.#greeted(segment);
    else if (type === 'data') this.#take(segment);
    // Our answer was lost, or the peer asks for free space.
    else if (type !== 'connect') this.#owe(2);
  }

  /* Called by faults. */

  get isHeld(): boolean {
    return this.#hold !== null;
  }

  /** Whether a hold has kept data from the program so far. */
  get holdsData(): boolean {
    return (this.#hold?.length ?? 0) > 0;
  }

  /** Whether nothing will reach the program any more. */
  get isSilent(): boolean {
    return this.#dropped !== null || this.#hold?.count === Infinity;
  }

  /** Keeps what arrives from the program, until `release` was called `times` more often. */
  hold(markHit: () => void, times = 1): void {
    (this.#hold ??= new Hold()).add(markHit, times);
  }

  release(): void {
    const hold = this.#hold;
    if (hold === null || (hold.count -= 1) > 0) return;
    this.#hold = null;
    for (const what of hold.waiting) {
      if (this.isSilent) return;
      if (what === 'reset') this.#finish('reset');
      else this.#give(what);
    }
    this.#flushLater();
  }

  /** Drops all segments from now on, in both directions. */
  silence(dropped: () => void): void {
    this.#dropped = dropped;
  }

  /** Tells the program, but not the peer. */
  breaks(why: Broken): void {
    this.#finish(why);
  }

  readonly #firstPartOf = (length: number): number => {
    const part = this.#wire.firstPartOf(length, this.address.peer);
    // Only at the start of a transfer, so that a long one keeps its speed.
    if (part < length && this.unacknowledged === 0) {
      this.#isPausing = true;
      this.#wire.later(REST_AFTER_US, () => {
        this.#isPausing = false;
        this.#flushLater();
      });
    }
    return part;
  };

  #greeted(segment: Segment<D>): void {
    const { type, seq, ack } = segment;
    if (type === 'connect') this.#send('accept');
    else if (type === 'data' && ack !== this.#outgoing.seq) {
      // This host no longer knows the earlier connection that it belongs to.
      this.#send('reset');
      this.#finish('reset');
    } else {
      this.#state = 'open';
      this.#stopWaiting();
      if (type === 'accept') {
        this.#incoming = new Incoming(seq);
        this.#owe(2);
      }
      this.events.connected();
      if (type === 'data' && this.isOpen) this.#take(segment);
    }
  }

  #take(segment: Segment<D>): void {
    const hasContent = segment.data !== null || segment.fin;
    this.#acknowledged(segment, !hasContent);
    if (!hasContent) return;
    const isNext = segment.seq === this.#incoming.next && !this.#incoming.hasGap;
    // A gap, a repetition and the end of the stream are acknowledged at once.
    this.#owe(isNext && !segment.fin ? 1 : 2);
    for (const piece of this.#incoming.add(segment)) {
      if (this.#hold === null) this.#give(piece);
      else this.#hold.keep(piece);
    }
  }

  #give({ data, fin }: Piece<D>): void {
    if (this.#state === 'broken') return;
    if (data !== null && this.#abandoned) {
      this.#send('reset');
      this.#finish('reset');
      return;
    }
    if (data !== null) {
      this.#awaitsReply = false;
      this.events.data(data);
    }
    if (fin) this.events.ended();
  }

  #acknowledged({ ack, room }: Segment<D>, isBare: boolean): void {
    const outgoing = this.#outgoing;
    const hasMore = outgoing.acknowledge(ack, room);
    const { missed } = outgoing;
    if (hasMore) {
      // After one lost segment, the next one was mostly lost as well.
      if (missed !== undefined && (this.#resends > 0 || missed.seq < this.#suspectUntil))
        this.#send('data', missed);
      this.#stopWaiting();
      if (missed !== undefined) this.#awaitAnswer(RESEND_US);
      this.events.drained();
    } else if (missed === undefined) this.#resends = 0;
    else if (isBare) {
      this.#sameAcks += 1;
      if (this.#sameAcks === DUPLICATE_ACKS) this.#resend(missed);
    }
    this.#flushLater();
  }

  /** Until all that was sent before a loss is acknowledged, each gap is another loss (RFC 6582). */
  #resend(missed: Piece<D>): void {
    this.#suspectUntil = this.#outgoing.seq;
    this.#send('data', missed);
  }

  #send(type: SegmentType, piece: Piece<D> | null = null): void {
    this.#owedAcks = 0;
    this.#ackAlarm?.cancel();
    this.#ackAlarm = null;
    if (this.#dropped !== null) return this.#dropped();
    const { peer, peerPort, port, id } = this.address;
    const { seq, data, fin } = piece ?? { seq: this.#outgoing.seq, data: null, fin: false };
    const { next, room } = this.#incoming;
    this.#wire.send(peer, {
      type,
      from: port,
      to: peerPort,
      connection: id,
      isFromClient: this.isClient,
      seq,
      ack: next,
      room,
      fin,
      data,
    });
  }

  #owe(acks: number): void {
    this.#owedAcks += acks;
    this.#flushLater();
  }

  #flushLater(): void {
    if (this.#willFlush) return;
    this.#willFlush = true;
    this.#wire.flushAtEnd(this);
  }

  #awaitAnswer(us: number): void {
    const leftUs = this.#userTimeoutUs === 0 ? Infinity : this.#userTimeoutUs - this.#unansweredUs;
    this.#resendUs = Math.max(1, Math.min(us, leftUs));
    this.#resendAlarm?.cancel();
    this.#resendAlarm = this.#wire.later(this.#resendUs, () => this.#unanswered());
  }

  #stopWaiting(): void {
    this.#resends = 0;
    this.#unansweredUs = 0;
    this.#sameAcks = 0;
    this.#resendAlarm?.cancel();
    this.#resendAlarm = null;
  }

  #unanswered(): void {
    const isGreeting = this.#state === 'greeting';
    const most = isGreeting ? GREETING_RESENDS_MAX : this.#abandoned ? ABANDONED_RESENDS_MAX : RESENDS_MAX;
    this.#resends += 1;
    this.#unansweredUs += this.#resendUs;
    const isOver =
      this.#userTimeoutUs === 0 ? this.#resends > most : this.#unansweredUs >= this.#userTimeoutUs;
    if (isOver) return this.#finish('timed-out');
    const { missed } = this.#outgoing;
    if (isGreeting) this.#send(this.#greeting);
    else if (missed === undefined) this.#send('probe');
    else this.#resend(missed);
    this.#awaitAnswer(Math.min(RESEND_MAX_US, this.#resendUs * 2));
  }

  #finish(broken: Broken | null): void {
    if (!this.isOpen) return;
    this.#state = broken === null ? 'ended' : 'broken';
    this.#abandoned = true;
    this.#stopWaiting();
    this.#ackAlarm?.cancel();
    this.#keepAlive?.stop();
    this.#wire.forget(this, broken !== null);
    const { events } = this;
    this.events = unheard;
    events.closed(broken);
  }
}
