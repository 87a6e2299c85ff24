/** Puts the deviations of a run in words. */
import type { Codec } from '../../core/ports.ts';
import { DELIVER } from '../events.ts';
import { hostName } from '../plan.ts';
import type { Deviation } from './schedule.ts';
import type { Scout, SteeredOrder } from './steered-order.ts';

/** A deviation as a sentence. */
export interface ToldDeviation {
  /** Number of the event before it. */
  readonly seq: number;
  /** Virtual microseconds. */
  readonly at: number;
  readonly text: string;
}

export class Witness implements Scout {
  readonly deviationsInWords: ToldDeviation[] = [];
  private readonly codec: Codec;
  /** The point of each deviation in `deviationsInWords`. */
  private readonly points: number[] = [];

  constructor(codec: Codec) {
    this.codec = codec;
  }

  deviates(order: SteeredOrder, deviation: Deviation): void {
    const { world } = order;
    this.deviationsInWords.push({ seq: world.events, at: world.nowUs, text: this.textOf(order, deviation) });
    this.points.push(deviation.point);
  }

  releases(order: SteeredOrder, since: number): void {
    const place = this.points.indexOf(since);
    const held = this.deviationsInWords[place];
    const text = `A message ${this.next(order, `is held back, and arrives as event ${order.world.events + 1}`)}.`;
    if (held !== undefined) this.deviationsInWords[place] = { ...held, text };
  }

  observe(): void {}

  private textOf(order: SteeredOrder, deviation: Deviation): string {
    const { plan } = order.world;
    const name = hostName(deviation.host, plan);
    switch (deviation.kind) {
      case 'crash':
        return `${name} loses power${deviation.unsent ? ', and what it has just sent is lost' : ''}.`;
      case 'restart':
        return `${name} starts again.`;
      case 'timeout':
        return `Timer ${deviation.key} of ${name} fires before its turn.`;
      case 'lost':
        return `A message ${this.next(order, 'is lost')}.`;
      case 'overtaken':
        if (deviation.until !== undefined) return `A message ${this.next(order, 'is held back')}.`;
        return `${order.due[0]?.kind === DELIVER ? 'A message' : 'The end of an fsync'} ${this.next(order, `comes after everything else that waits for ${name}`)}.`;
    }
  }

  /** `from n0 to n1 is lost: append term 1` */
  private next({ world: { plan }, due: [next] }: SteeredOrder, what: string): string {
    if (next?.kind !== DELIVER) return what;
    const words = this.codec.describe?.(next.body) ?? '';
    const ends = `from ${hostName(next.a, plan)} to ${hostName(next.host, plan)}`;
    return `${ends} ${what}${words === '' ? '' : `: ${words}`}`;
  }
}
