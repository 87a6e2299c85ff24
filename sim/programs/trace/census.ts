/**
 * Counts what the programs of a world keep open, by the line that made it. Verdicts depend on it, so it never
 * asks the garbage collector. It changes nothing in the run.
 */
import { getEventListeners, type EventEmitter } from 'node:events';
import type { Ports } from '../../../core/ports.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import type { Conversation } from './conversation.ts';
import { currentStack, placeIn, withinIn } from './lines.ts';
import type { Note } from './notes.ts';
import { currentRequest, isBuiltIn } from './tracing.ts';

type Holding = Note<'rested'>['held'][number];
type Origin = Pick<Holding, 'cause' | 'place' | 'within'>;
type Held = Omit<Holding, 'host'>;

/** Something that a program has made. @returns what it holds now; null: it is gone for good */
type Entry = (quietMs: number) => readonly Held[] | null;

/** Node's own fields of a timer. */
interface Timeout {
  readonly _destroyed: boolean;
  readonly _idleStart: number;
  readonly _repeat: number | null;
}

export interface CountedSocket {
  /** @param peer null: the program has accepted the connection */
  uses(conversation: Conversation, peer: number | null, port: number): void;
  /** The socket sends something, which may begin a transaction. */
  writes(): void;
}

/** Most emitters live for one request, and have fewer listeners of an event. */
const LISTENERS_LEAST = 3;
const NO_ORIGIN: Origin = { cause: '', place: '', within: '' };

const censuses = new WeakMap<Ports, Census>();

export function censusOf(guest: Guest): Census | undefined {
  return isBuiltIn(guest) ? undefined : censuses.get(guest.ports);
}

export class Census {
  /** Timers and listeners are many, and their stacks cost time. They only count once this is set. */
  countsAll = false;
  readonly #nameOf: (host: number) => string;
  /** Each host has a set of entries for each of its processes and threads. */
  readonly #hosts = new Map<number, Set<Set<Entry>>>();
  /** The connections that are counted. TLS has two sockets for one. */
  readonly #opened = new WeakSet<Conversation>();
  readonly #accepted = new WeakSet<Conversation>();
  readonly #events = new WeakMap<object, Set<string>>();
  readonly #entriesOf = perBoot((guest) => {
    const entries = new Set<Entry>();
    const processes = this.#hosts.get(guest.ports.node)!;
    processes.add(entries);
    guest.life.atEnd(() => void processes.delete(entries));
    return entries;
  });

  /** @param nameOf the service of a host */
  constructor(nameOf: (host: number) => string) {
    this.#nameOf = nameOf;
  }

  /** Call it at each boot of a host. */
  include(ports: Ports): void {
    censuses.set(ports, this);
    this.#hosts.set(ports.node, new Set());
  }

  socket(guest: Guest, socket: { readonly destroyed: boolean }): CountedSocket {
    const opener = currentOrigin(guest);
    let [beginner, used] = [opener, null as Conversation | null];
    return {
      uses: (conversation, peer, port) => {
        const counted = peer === null ? this.#accepted : this.#opened;
        if (counted.has(conversation)) return;
        counted.add(conversation);
        used = conversation;
        this.#entriesOf(guest).add(() => {
          if (socket.destroyed) return null;
          if (peer === null) return [{ resource: 'accepted', what: String(port), count: 1, ...NO_ORIGIN }];
          const one = { what: this.#nameOf(peer), count: 1 };
          const connection = { ...one, ...opener, resource: 'connections' } as const;
          if (!conversation.isInTransaction) return [connection];
          return [connection, { ...one, ...beginner, resource: 'transactions' }];
        });
      },
      writes: () => {
        if (this.countsAll && used?.isInTransaction === false) beginner = currentOrigin(guest);
      },
    };
  }

  /** A timer that runs once ends by itself. It only counts if a program at rest has set it, as in a loop. */
  timer(guest: Guest, made: object): void {
    const origin = this.countsAll ? currentOrigin(guest) : NO_ORIGIN;
    if (origin.place === '' && origin.within === '') return;
    const timer = made as Timeout;
    this.#entriesOf(guest).add((quietMs) => {
      if (timer._destroyed) return null;
      const goesOn = timer._repeat !== null || guest.loopMs() - timer._idleStart < quietMs;
      return goesOn ? [{ resource: 'timers', what: '', count: 1, ...origin }] : [];
    });
  }

  /** The program is about to add a listener. */
  listener(guest: Guest, emitter: EventEmitter | EventTarget, event: string): void {
    const count = (): number => getEventListeners(emitter as EventEmitter, event).length;
    const events = this.#events.get(emitter) ?? new Set();
    if (events.has(event) || count() < LISTENERS_LEAST) return;
    const origin = currentOrigin(guest);
    if (origin.place === '' && origin.within === '') return;
    this.#events.set(emitter, events.add(event));
    this.#entriesOf(guest).add(() => [{ resource: 'listeners', what: event, count: count(), ...origin }]);
  }

  /** @param quietMs programs have had nothing to do for this long */
  take(quietMs: number): Holding[] {
    const sums = new Map<string, Holding>();
    for (const [host, processes] of this.#hosts) {
      for (const { count, ...held } of [...processes].flatMap((entries) => heldBy(entries, quietMs))) {
        const key = JSON.stringify([host, held.resource, held.what, held.place, held.within]);
        const before = sums.get(key)?.count ?? 0;
        // Nobody knows whether an emitter is still in use, so the fullest one counts.
        sums.set(key, {
          ...held,
          host,
          count: held.resource === 'listeners' ? Math.max(before, count) : before + count,
        });
      }
    }
    return [...sums.values()];
  }
}

function heldBy(entries: Set<Entry>, quietMs: number): readonly Held[] {
  return [...entries].flatMap((entry) => {
    const held = entry(quietMs);
    if (held === null) entries.delete(entry);
    return held ?? [];
  });
}

function currentOrigin(guest: Guest): Origin {
  const { frames } = currentStack(guest, currentOrigin);
  return { cause: currentRequest(guest), place: placeIn(frames), within: withinIn(frames) };
}
