/**
 * Sends the attempts of calls: it chooses the replica, and keeps what the client knows of each.
 *
 * The client asks the replica that answered last. If a replica names another leader, it asks that one at
 * once. Without an answer within 300 ms, it asks the next replica. If the silent replica has answered other
 * calls meanwhile, only this message was lost, and the client repeats it there. In a large group it also
 * greets some others then, and turns to the first that answers.
 *
 * Each attempt names the replica's boot and a rising counter, so that the replica handles it at most once.
 * The client sends `hello` first if it does not know the boot.
 */
import type { Welcome } from '../client-messages.ts';
import { defined } from '../assert.ts';
import type { Random } from '../ports.ts';
import type { CallList } from './call-list.ts';
import { messageOf } from './calls.ts';
import type { Peer, PendingCall } from './calls.ts';
import type { ClientConfig } from './options.ts';
import type { OutputQueue } from './outputs.ts';

const attemptsPerBoot = 4_294_967_296;
/** A client tries all replicas in about so many timeouts, which is half of the time until it gives up. */
const timeoutsPerRound = 7;

export class Dispatcher {
  readonly #config: Required<ClientConfig>;
  readonly #random: Random;
  readonly #calls: CallList;
  readonly #outputs: OutputQueue;
  #peers: readonly Peer[];
  /** Also those that get no calls any more. */
  readonly #known = new Map<number, Peer>();
  /** The replica to ask next. */
  #target: Peer;
  /** The replicas that were greeted since the target fell silent. Any of them may take its place. */
  #scouted: readonly Peer[] = [];
  #nonce: number;
  /** Nonces of this boot are greater than this one. */
  readonly #firstNonce: number;

  constructor(config: Required<ClientConfig>, random: Random, calls: CallList, outputs: OutputQueue) {
    const { servers, boot } = config;
    this.#config = config;
    this.#random = random;
    this.#calls = calls;
    this.#outputs = outputs;
    // The first boot avoids the product: V8 would store 0 as a floating-point number, and all nonces after
    // it.
    const nonce = boot === 1 ? 0 : (boot - 1) * attemptsPerBoot;
    this.#nonce = nonce;
    this.#firstNonce = nonce;
    this.#peers = servers.map((node) => this.peerFor(node));
    this.#target = this.#anyPeer();
  }

  /**
   * A replica that comes back keeps its counter of attempts. If that began anew, a late reply to an earlier
   * call would end another call, and the replica would drop the new attempts as copies.
   */
  peerFor(node: number): Peer {
    const attempts = this.#firstNonce;
    const peer = this.#known.get(node) ?? {
      node,
      boot: 0,
      attempts,
      hello: 0,
      helloAtUs: 0,
      repliedAtUs: -1,
      open: new Map(),
    };
    this.#known.set(node, peer);
    return peer;
  }

  prefer(node: number): void {
    this.#target = this.peerOf(node) ?? this.#target;
  }

  /** The replicas that get calls. */
  get peers(): readonly Peer[] {
    return this.#peers;
  }

  /** Other replicas get the calls now. Calls at those that are gone must have been turned away before. */
  use(peers: readonly Peer[]): void {
    this.#peers = peers;
    if (!peers.includes(this.#target)) this.#target = this.#anyPeer();
  }

  /** A number that no boot of this client uses twice. */
  nextNonce(): number {
    this.#nonce += 1;
    return this.#nonce;
  }

  peerOf(node: number): Peer | null {
    for (const peer of this.#peers) if (peer.node === node) return peer;
    return null;
  }

  get target(): number {
    return this.#target.node;
  }

  #anyPeer(): Peer {
    return this.#peerAt(this.#random.below(this.#peers.length));
  }

  /** The first peer follows the last one. */
  #peerAt(place: number): Peer {
    return defined(this.#peers[place % this.#peers.length], 'a client has a peer');
  }

  /**
   * The replica for a read that any member can answer. Only the first is drawn, because chance could send
   * every attempt to the same silent one.
   */
  #reader(call: PendingCall): Peer {
    if (call.unable !== null) return this.#nextAble(call) ?? this.#target;
    if (call.nextAt !== null && this.#peers.includes(call.nextAt)) return call.nextAt;
    if (call.peer === null) return this.#anyPeer();
    return this.#peerAt(this.#peers.indexOf(call.peer) + 1);
  }

  /** Whether any replica can answer this call. */
  #isAnywhere(call: PendingCall): boolean {
    return call.traits.isRead && (this.#config.readsAt === 'any' || call.unable !== null);
  }

  /** The replica after the one that was asked last, without those that can never answer the call. */
  #nextAble({ peer, unable }: PendingCall): Peer | undefined {
    const next = peer === null ? 0 : this.#peers.indexOf(peer) + 1;
    const inTurn = [...this.#peers.slice(next), ...this.#peers.slice(0, next)];
    return inTurn.find((one) => unable?.peers.includes(one) !== true);
  }

  hasAble(call: PendingCall): boolean {
    return this.#nextAble(call) !== undefined;
  }

  /** Sends an attempt, or first a `hello`. */
  attempt(nowUs: number, call: PendingCall): void {
    const peer = this.#isAnywhere(call) ? this.#reader(call) : this.#target;
    call.peer = peer;
    call.nextAt = null;
    call.attempt = 0;
    if (peer.boot > 0) return this.#send(nowUs, call, peer);
    const { rules, attemptTimeoutUs } = this.#config;
    this.#calls.enter(call, 'hello', nowUs + attemptTimeoutUs);
    // The calls that waited for an earlier `hello` may have moved on, so that none has noticed its loss.
    if (peer.hello > 0 && !rules.greetsAgain(nowUs - peer.helloAtUs > attemptTimeoutUs)) return;
    peer.hello = this.nextNonce();
    peer.helloAtUs = nowUs;
    this.#outputs.send(peer.node, { type: 'hello', nonce: peer.hello });
  }

  #send(nowUs: number, call: PendingCall, peer: Peer): void {
    peer.attempts += 1;
    if (call.firstSentUs < 0) call.firstSentUs = nowUs;
    this.#calls.enter(call, 'sent', nowUs + this.#config.attemptTimeoutUs);
    call.attempt = peer.attempts;
    this.#calls.expect({ call, peer, attempt: peer.attempts, sentUs: nowUs });
    this.#outputs.send(peer.node, messageOf(call, peer.boot, peer.attempts));
  }

  /** The replica's boot is known. Calls that waited for it go there, or to the leader that it names. */
  welcomed(nowUs: number, peer: Peer, { nonce, boot, leader }: Welcome): void {
    // Accept the answer to any `hello` of this boot, because round trips may take longer than an attempt
    // waits. If the boot is over by now, attempts there get no answer, and the client asks again.
    if (nonce <= this.#firstNonce || nonce > this.#nonce) return;
    const isFound = this.#scouted.includes(peer);
    if (isFound || peer === this.#target) this.#scouted = [];
    if (isFound) this.#target = peer;
    else if (peer.boot > 0) return;
    peer.hello = 0;
    peer.boot = boot;
    for (const call of this.#calls.greeting()) {
      if (isFound && call.unable === null) call.peer = peer;
      if (call.peer !== peer) continue;
      if (!this.redirect(nowUs, call, peer, leader)) this.#send(nowUs, call, peer);
    }
  }

  /**
   * Sends the call to the leader that `peer` names. The number of redirections is limited, because two
   * replicas may name each other.
   * @returns whether it was sent
   */
  redirect(nowUs: number, call: PendingCall, peer: Peer, leader: number): boolean {
    if (this.#isAnywhere(call) || leader === peer.node || call.hops >= this.#peers.length) return false;
    const target = this.peerOf(leader);
    if (target === null) return false;
    this.#target = target;
    call.hops += 1;
    this.attempt(nowUs, call);
    return true;
  }

  /**
   * The replica has too many reads. Going on in turn may take a timeout for each silent replica, and the next
   * one that serves may be just as busy by then. So the read waits for room at the leader. It is sent on to
   * the same leader only once, because the client may not reach that one.
   */
  wasBusy(call: PendingCall, peer: Peer, leader: number): void {
    const named = this.peerOf(leader);
    if (named !== peer && named === call.sentOnTo) return;
    call.nextAt = named;
    call.sentOnTo = named;
  }

  /** Calls that wait for a `hello` elsewhere go to a replica that has replied, if it can answer them. */
  replied(nowUs: number, call: PendingCall, peer: Peer): void {
    if (this.#isAnywhere(call)) return;
    peer.repliedAtUs = nowUs;
    if (this.#scouted.length > 0) this.#scouted = [];
    this.#target = peer;
    const leads = this.#config.rules.replyShowsLeader(call.traits.isRead);
    for (const other of this.#calls.greeting()) {
      if (other.peer === peer || this.#isAnywhere(other)) continue;
      if (leads || other.traits.isRead) this.attempt(nowUs, other);
    }
  }

  /** The attempt of a call was not answered in time, or its wait is over. */
  retry(nowUs: number, call: PendingCall): void {
    const { peer, state } = call;
    const sinceUs = nowUs - this.#config.attemptTimeoutUs;
    const asked = state === 'hello' || state === 'sent';
    if (asked && peer !== null && peer.repliedAtUs <= sinceUs) {
      // Other calls that time out at the same replica find it lost already.
      const isNews = peer.boot > 0 || peer.hello > 0;
      this.lose(peer);
      if (isNews) this.#scout();
    }
    call.hops = 0;
    this.attempt(nowUs, call);
  }

  /** One replica after the other would take too long if half of a large group is cut off. */
  #scout(): void {
    const count = Math.floor((this.#peers.length - 1) / timeoutsPerRound);
    if (count === 0) return;
    const first = this.#peers.indexOf(this.#scouted.at(-1) ?? this.#target) + 1;
    this.#scouted = Array.from({ length: count }, (_, i) => this.#peerAt(first + i));
    for (const { node } of this.#scouted)
      this.#outputs.send(node, { type: 'hello', nonce: this.nextNonce() });
  }

  /** The replica may be down or unreachable. */
  lose(peer: Peer): void {
    peer.boot = 0;
    peer.hello = 0;
    this.turnFrom(peer);
  }

  /** Selects the next replica, unless another call has already turned away from `peer`. */
  turnFrom(peer: Peer): void {
    if (this.#target !== peer) return;
    this.#target = this.#peerAt(this.#peers.indexOf(peer) + 1);
  }
}
