/** Calls the observers of a world, and gives them the time, the host and the number of the event. */
import type { Envelope, Observation, SelfChecking } from '../core/ports.ts';
import type { Host } from './host.ts';
import { allOf, type MissedMessage, type Observer, type Transit } from './observer.ts';

interface Now {
  readonly nowUs: number;
  readonly events: number;
}

export class Audience {
  readonly hooks: Observer;
  /** An observer is running in the middle of a process's step, so an error is not the process's fault. */
  isRunning = false;
  readonly #now: Now;
  readonly #envelope: Envelope = { at: 0, node: 0, group: 0, boot: 0, seq: 0 };

  constructor(observers: readonly Observer[], now: Now) {
    this.hooks = allOf(observers);
    this.#now = now;
  }

  observe(host: Host, observation: Observation, group: number, kind: string): void {
    this.isRunning = true;
    this.hooks.observe?.(observation, this.envelopeOf(host, group), kind);
    this.isRunning = false;
  }

  sent(from: Host, to: number, message: unknown, transit: Transit): void {
    this.isRunning = true;
    this.hooks.sent?.(to, message, this.envelopeOf(from), transit);
    this.isRunning = false;
  }

  inspect(host: Host, part: SelfChecking, group: number): void {
    this.isRunning = true;
    this.hooks.inspect?.(part, this.envelopeOf(host, group));
    this.isRunning = false;
  }

  missed(host: Host, from: number, number: number, why: MissedMessage['why']): void {
    this.hooks.missed?.({ from, number, why }, this.envelopeOf(host));
  }

  /** What a killed process has left to its machine has no state to show. */
  stepped(host: Host): void {
    if (host.up && host.process !== null) this.hooks.stepped?.(host.process, this.envelopeOf(host));
  }

  envelopeOf(host: Host, group = 0): Envelope {
    const envelope = this.#envelope;
    envelope.at = this.#now.nowUs;
    envelope.node = host.id;
    envelope.group = group;
    envelope.boot = host.boot;
    envelope.seq = this.#now.events;
    return envelope;
  }
}
