/** Describes the events of a world in words, for a trace or a timeline. */
import {
  DELIVER,
  FAULT_END,
  FAULT_PINNED,
  FAULT_START,
  FAULT_TICK,
  FSYNCED,
  HEAL_ALL,
  HEAL_QUORUM,
  kindNames,
  PAUSE_BEGIN,
  PAUSE_END,
  START,
  STEERED,
  SYNC_NOTICE,
  TIMER,
} from './events.ts';
import type { SteeredEvent } from './faults/steering.ts';
import type { Host } from './host.ts';
import type { Members } from './members.ts';
import type { Observer } from './observer.ts';
import { hostName } from './plan.ts';
import type { Post } from './post.ts';
import type { Entry } from './scheduler.ts';
import { WithheldData } from './streams/withheld.ts';
import type { World } from './world.ts';

type Listener = NonNullable<Observer['ended']>;

export class EventTexts {
  readonly #world: World;
  readonly #post: Post;
  readonly #members: Members;
  readonly #listener: Listener;
  readonly #withheld = new WithheldData();

  constructor(world: World, post: Post, members: Members, listener: Listener) {
    this.#world = world;
    this.#post = post;
    this.#members = members;
    this.#listener = listener;
  }

  /** @param entry of the queue, whose event has just ended */
  report(entry: Entry): void {
    const world = this.#world;
    const event = {
      seq: world.events,
      at: world.lastAt,
      host: world.lastHost,
      kind: kindNames[world.lastKind] ?? 'none',
      text: this.#textOf(entry),
      hash: world.hash,
    };
    const { kind, a, b, body } = entry;
    const hits = this.#hitsOf(entry);
    if (hits !== null) return this.#listener({ ...event, hits }, null);
    const host = world.hosts[event.host] as Host;
    const delivered = kind === DELIVER ? { from: a, number: b } : null;
    const withheld = delivered && this.#withheld.delivered(host, delivered, body);
    this.#listener({ ...event, ...withheld, ...this.#withheld.released(host) }, delivered);
  }

  #hitsOf({ kind, a, body }: Entry): readonly number[] | null {
    if (kind === STEERED) return (body as SteeredEvent).hosts;
    if (kind === HEAL_QUORUM || kind === HEAL_ALL || kind === PAUSE_BEGIN)
      return this.#world.hosts.map(({ id }) => id);
    const isFault =
      kind === FAULT_START || kind === FAULT_PINNED || kind === FAULT_END || kind === FAULT_TICK;
    return isFault ? this.#world.episodes.hostsOf(a) : null;
  }

  #textOf({ kind, host, a, b, body }: Entry): string {
    switch (kind) {
      case DELIVER: {
        const { codec, byteCodec } = this.#post;
        const message: unknown = byteCodec === null ? body : byteCodec.decode(body as Uint8Array);
        const words = codec.describe?.(message) ?? '';
        return `${a}>${host} #${b} ${words}`.trimEnd();
      }
      case TIMER:
        return `timer ${a}`;
      case FSYNCED:
      case SYNC_NOTICE:
        return `fsync ${this.#world.lastDigest} done`;
      case START:
        return `boot ${(this.#world.hosts[host] as Host).boot}`;
      case HEAL_QUORUM:
        return `quorum of ${this.#members
          .quorum()
          .map((id) => hostName(id, this.#world.plan))
          .join(', ')} healed`;
      case HEAL_ALL:
        return 'everything healed';
      case PAUSE_BEGIN:
        return 'the faults and the load stop until the replicas agree';
      case PAUSE_END:
        return 'the faults and the load go on';
      case STEERED:
        return (body as SteeredEvent).text;
      case FAULT_END:
        return `${this.#world.episodes.nameOf(a)} ends`;
      case FAULT_TICK:
        return `${this.#world.episodes.nameOf(a)} changes`;
      default:
        return `${this.#world.episodes.nameOf(a)} starts`;
    }
  }
}
