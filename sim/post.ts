/** Carries messages between hosts: the network decides their fate, and each copy becomes a later event. */
import type { Codec } from '../core/ports.ts';
import type { Audience } from './audience.ts';
import { DELIVER } from './events.ts';
import { MessageHolder } from './faults/held-back.ts';
import type { Host } from './host.ts';
import { copierOf, type CopyMessage } from './message-copy.ts';
import type { Network } from './network.ts';
import type { Scheduler } from './scheduler.ts';
import { isByteCodec, type ByteCodec } from './streams/message-codec.ts';
import type { WorldSpec } from './world-spec.ts';

export class Post {
  readonly codec: Codec;
  /** Null unless the plan sends messages as bytes. Then the body of each delivery in the queue is a frame. */
  readonly byteCodec: ByteCodec | null;
  /** Null for Stormglass's own processes, which never change a message. */
  readonly copy: CopyMessage | null;
  readonly #network: Network;
  readonly #scheduler: Scheduler;
  readonly #audience: Audience;
  readonly #holder: MessageHolder | null;
  readonly #transit = { number: 0, copies: 0, delayUs: 0 };

  /** @throws Error if the plan sends messages as bytes, and the codec cannot */
  constructor(
    { plan, codec, heldBack, sharesMessages }: WorldSpec,
    network: Network,
    scheduler: Scheduler,
    audience: Audience,
  ) {
    this.codec = codec;
    this.byteCodec = plan.wire === 'bytes' && isByteCodec(codec) ? codec : null;
    if (plan.wire === 'bytes' && this.byteCodec === null)
      throw new Error('the plan sends messages as bytes, but the codec has no encode and decode');
    this.copy = sharesMessages === true ? null : copierOf(codec);
    this.#network = network;
    this.#scheduler = scheduler;
    this.#audience = audience;
    this.#holder = heldBack === undefined ? null : new MessageHolder(heldBack, codec);
  }

  /**
   * Draws what happens to a message. `dispatch` must follow.
   * @param fate as in `Network.disturb`; 0: the link alone decides
   * @returns the number of its copies
   */
  offer(from: Host, to: number, message: unknown, fate: number, nowUs: number): number {
    const offered = this.#network.offer(from.id, to);
    const copies = fate === 0 ? offered : this.#network.disturb(offered, fate);
    if (this.#holder !== null) this.#holdBack(this.#holder, `${from.id}>${to}`, message, copies, nowUs);
    return copies;
  }

  /** Tells the observers of the message that was just offered, and queues its copies. */
  dispatch(from: Host, to: number, message: unknown, copies: number, nowUs: number): void {
    const network = this.#network;
    const { number, firstDelayUs: delayUs } = network;
    if (this.#audience.hooks.sent !== undefined) {
      const transit = this.#transit;
      transit.number = number;
      transit.copies = copies;
      transit.delayUs = delayUs;
      this.#audience.sent(from, to, message, transit);
    }
    if (copies === 0) return;
    const body = this.byteCodec === null ? message : this.byteCodec.encode(message);
    const { untilUs } = from.hiccups;
    const leavesUs = untilUs === 0 ? nowUs : Math.max(nowUs, from.clock.worldTimeOf(untilUs));
    this.#scheduler.schedule(leavesUs + delayUs, DELIVER, to, from.id, number, body);
    for (let copy = 1; copy < copies; copy += 1)
      this.#scheduler.schedule(leavesUs + network.secondDelayUs, DELIVER, to, from.id, number, body);
  }

  /** Changes the delays that the network has just drawn. */
  #holdBack(holder: MessageHolder, link: string, message: unknown, copies: number, nowUs: number): void {
    const network = this.#network;
    const held = (us: number): number => holder.arrivalUs(link, network.number, message, nowUs + us) - nowUs;
    network.firstDelayUs = held(network.firstDelayUs);
    if (copies > 1) network.secondDelayUs = held(network.secondDelayUs);
  }
}
