/**
 * The network between hosts.
 *
 * Fault model: datagrams on one-way links. A message may be lost or duplicated. Its delay comes from a
 * distribution with a tail, and it may be held back so that later ones overtake it. A link can be cut in one
 * direction or both. A cut loses messages that are sent during it; those in flight still arrive, perhaps long
 * after the cut. Damaged frames fail their checksum and are dropped, so content never changes unnoticed.
 * Episodes add to the loss, duplication, reordering and delay of single links; the base rates of the plan
 * stay when they end.
 *
 * Every link has its own random stream, and uses the same number of draws for every message, lost or not. So
 * the fate of message n of a link does not depend on anything else, and a replay can freeze it by its name,
 * (link, n).
 */
import type { LinkQuality } from './faults/faults.ts';
import type { Decision, NetworkPlan } from './plan.ts';
import { amountBelow, delayOf, delayTable, drawFrom, thresholdOf } from './random/distributions.ts';
import type { DelayTable } from './random/distributions.ts';
import type { Stream, Streams } from './random/random.ts';
import { LinkTouches } from './faults/touches.ts';
import type { Touch } from './faults/touches.ts';

const TWO_32 = 4294967296;
/** Maximum time that reordering holds a message back, if the plan does not say. */
const REORDER_MAX_US = 10_000;

class Link {
  readonly stream: Stream;
  sent = 0;
  cuts = 0;
  lossPpm = 0;
  duplicationPpm = 0;
  reorderPpm = 0;
  extraDelayUs = 0;
  lossThreshold = 0;
  /** Words at or above this duplicate the message. */
  duplicationFrom = TWO_32;
  reorderThreshold = 0;
  decisions: Map<number, Decision> | null = null;
  /** Null if no episode waits for a message on this link. */
  touches: LinkTouches | null = null;

  constructor(stream: Stream) {
    this.stream = stream;
  }

  /** Computes the thresholds from the rates of the plan and of episodes. */
  aim(plan: NetworkPlan): void {
    this.lossThreshold = thresholdOf(plan.lossPpm + this.lossPpm);
    this.duplicationFrom = TWO_32 - thresholdOf(plan.duplicationPpm + this.duplicationPpm);
    this.reorderThreshold = thresholdOf(plan.reorderPpm + this.reorderPpm);
  }
}

/** How long a message can take on this network without a fault. */
export function longestDelayUs({ delay, reorderPpm, reorderMaxUs }: NetworkPlan): number {
  const heldUs = reorderMaxUs > 0 ? reorderMaxUs : REORDER_MAX_US;
  return delay.maxUs + (delay.tailPpm > 0 ? delay.tailMaxUs : 0) + (reorderPpm > 0 ? heldUs : 0);
}

export class Network {
  /** The last message offered: its number on its link, from 1. */
  number = 0;
  /** … the delay of its first copy in microseconds, */
  firstDelayUs = 0;
  /** … and of the second and any further copy, if there is one. */
  secondDelayUs = 0;
  /** Messages sent, those that the network lost, and those that arrive more than once. */
  sent = 0;
  lost = 0;
  duplicated = 0;
  /** How often a link was cut. */
  cuts = 0;

  private readonly hosts: number;
  private readonly plan: NetworkPlan;
  private readonly streams: Streams;
  private readonly delay: DelayTable;
  private readonly reorderMaxUs: number;
  /** By from · hosts + to. Created on first use, since most pairs of clients never talk. */
  private readonly links: (Link | null)[] = [];

  /**
   * @param streams provides a stream for each link
   * @param decisions frozen outcomes of single messages
   * @throws Error for a decision on a link that does not exist
   */
  constructor(hosts: number, plan: NetworkPlan, streams: Streams, decisions: readonly Decision[]) {
    this.hosts = hosts;
    this.plan = plan;
    this.streams = streams;
    this.delay = delayTable(plan.delay);
    this.reorderMaxUs = plan.reorderMaxUs > 0 ? plan.reorderMaxUs : REORDER_MAX_US;
    for (let i = 0; i < hosts * hosts; i += 1) this.links.push(null);
    for (const decision of decisions) {
      const ends = /^(\d+)>(\d+)$/.exec(decision.link);
      const from = Number(ends?.[1]);
      const to = Number(ends?.[2]);
      if (ends === null || from >= hosts || to >= hosts) {
        throw new Error(
          `a decision names the link ${JSON.stringify(decision.link)}: expected FROM>TO with hosts below ${hosts}`,
        );
      }
      const link = this.link(from, to);
      link.decisions ??= new Map();
      link.decisions.set(decision.n, decision);
    }
  }

  /** How many messages one host has sent to another. */
  sentBetween(from: number, to: number): number {
    return this.links[from * this.hosts + to]?.sent ?? 0;
  }

  /**
   * Decides what happens to the next message of a link.
   * @returns how many copies arrive; their delays are in `firstDelayUs` and `secondDelayUs`
   */
  offer(from: number, to: number): number {
    const link = this.links[from * this.hosts + to] ?? this.link(from, to);
    link.sent += 1;
    this.number = link.sent;
    this.sent += 1;

    // Always six draws.
    const stream = link.stream;
    const fate = stream.int32() >>> 0;
    let first = drawFrom(this.delay, stream) + link.extraDelayUs;
    const held = stream.int32() >>> 0;
    const secondBody = stream.int32();
    const secondTail = stream.int32();
    if (held < link.reorderThreshold) first += amountBelow(held, link.reorderThreshold, this.reorderMaxUs);

    let copies = fate < link.lossThreshold ? 0 : fate >= link.duplicationFrom ? 2 : 1;
    if (link.decisions !== null) {
      const decision = link.decisions.get(this.number);
      if (decision !== undefined) {
        if (copies === 0 && decision.drop !== true) copies = 1;
        if (decision.copies !== undefined) copies = decision.copies;
        if (decision.drop === true) copies = 0;
        if (decision.delayUs !== undefined) first = decision.delayUs;
      }
    }
    if (link.cuts > 0) copies = 0;
    if (link.touches !== null) this.touch(link, link.touches, fate, held);
    // The range of slowLinks() may start below 0, but no message arrives before it was sent.
    this.firstDelayUs = Math.max(0, first);
    if (copies === 0) this.lost += 1;
    else if (copies > 1) {
      this.duplicated += 1;
      this.secondDelayUs = Math.max(0, delayOf(this.delay, secondBody, secondTail) + link.extraDelayUs);
    }
    return copies;
  }

  /**
   * Loses or delays the message that was just offered.
   * @param fate a further delay in microseconds; negative: it is lost
   * @returns how many copies arrive now
   */
  disturb(copies: number, fate: number): number {
    if (fate < 0 && copies > 0) this.lost += 1;
    if (fate < 0) return 0;
    this.firstDelayUs += fate;
    this.secondDelayUs += fate;
    return copies;
  }

  /** An episode waits for a message on this link that it cuts or disturbs. */
  awaitTouch(from: number, to: number, touch: Touch, change: LinkQuality | null): void {
    const link = this.link(from, to);
    link.touches ??= new LinkTouches();
    link.touches.await(touch, change);
  }

  forgetTouch(from: number, to: number, touch: Touch): void {
    this.link(from, to).touches?.forget(touch);
  }

  private touch(link: Link, touches: LinkTouches, fate: number, held: number): void {
    const { lossPpm, duplicationPpm, reorderPpm } = this.plan;
    touches.meets(link.cuts > 0, {
      lostToRate: fate < link.lossThreshold && fate >= thresholdOf(lossPpm),
      copied: fate >= link.duplicationFrom && fate < TWO_32 - thresholdOf(duplicationPpm),
      heldBack: held < link.reorderThreshold && held >= thresholdOf(reorderPpm),
    });
    if (touches.isEmpty) link.touches = null;
  }

  /** Cuts a one-way link. Cuts are counted. */
  cut(from: number, to: number): void {
    const link = this.link(from, to);
    if (link.cuts === 0) this.cuts += 1;
    link.cuts += 1;
  }

  /** Ends one cut. @throws Error if there is none */
  mend(from: number, to: number): void {
    const link = this.link(from, to);
    if (link.cuts === 0) throw new Error(`the link ${from}>${to} is mended more often than it was cut`);
    link.cuts -= 1;
  }

  /** Whether a message sent now would be lost to a cut. */
  isCut(from: number, to: number): boolean {
    return this.link(from, to).cuts > 0;
  }

  /** Adds to the loss, duplication, reordering and delay of a one-way link. */
  degrade(from: number, to: number, change: LinkQuality): void {
    const link = this.link(from, to);
    link.lossPpm += change.lossPpm ?? 0;
    link.duplicationPpm += change.duplicationPpm ?? 0;
    link.reorderPpm += change.reorderPpm ?? 0;
    link.extraDelayUs += change.delayUs ?? 0;
    link.aim(this.plan);
  }

  /** Resets a one-way link to the rates of the plan. */
  heal(from: number, to: number): void {
    const link = this.links[from * this.hosts + to];
    if (link == null) return;
    link.cuts = 0;
    link.lossPpm = 0;
    link.duplicationPpm = 0;
    link.reorderPpm = 0;
    link.extraDelayUs = 0;
    link.aim(this.plan);
  }

  private link(from: number, to: number): Link {
    const at = from * this.hosts + to;
    const known = this.links[at];
    if (known != null) return known;
    const link = new Link(this.streams.ofDelays(`0/network/${from}>${to}`));
    link.aim(this.plan);
    this.links[at] = link;
    return link;
  }
}
