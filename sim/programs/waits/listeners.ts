/** Notes where programs add a listener to an emitter that already has one with the same code. */
import { EventEmitter } from 'node:events';
import { byCodeUnit } from '../../../core/text/by-code-unit.ts';
import { keysLeft } from '../engine/heap.ts';
import { currentGuest } from '../program/current.ts';
import { stackBelow } from './frames.ts';
import type { Origin, Origins } from './origin.ts';

/** Listeners with the same code, for one event of one emitter. */
export interface ListenerPile {
  /** The origin of the second listener. */
  readonly origin: Origin;
  readonly event: string;
  readonly count: number;
}

interface Noted {
  readonly origin: Origin;
  readonly event: string;
  readonly code: string;
}

const { listeners } = EventEmitter.prototype;
const { toString } = Function.prototype;

export class ListenerWatch {
  readonly #noted = new WeakMap<EventEmitter, Noted[]>();

  /** Call it before the run, which would take the change for a program's. @returns stops it */
  start(origins: Origins): () => void {
    const noted = this.#noted;
    const { prototype } = EventEmitter;
    const before = { on: prototype.on, addListener: prototype.addListener };
    let isStopped = false;
    function addListener(this: EventEmitter, ...args: Parameters<EventEmitter['on']>): EventEmitter {
      const [event, listener] = args;
      // A module that Node loads meanwhile may keep a copy of this function.
      const guest = isStopped ? null : currentGuest();
      const code = guest !== null && typeof event === 'string' ? repeatedCode(this, event, listener) : null;
      if (guest !== null && code !== null) {
        const known = noted.get(this) ?? [];
        if (!known.some((one) => one.event === event && one.code === code)) {
          const origin = origins.of(guest, stackBelow(addListener, guest));
          noted.set(this, [...known, { origin, event: String(event), code }]);
        }
      }
      return Reflect.apply(before.on, this, args) as EventEmitter;
    }
    Object.assign(prototype, { on: addListener, addListener });
    return () => {
      isStopped = true;
      Object.assign(prototype, before);
    };
  }

  /** Collect garbage first. */
  piles(): ListenerPile[] {
    return keysLeft(this.#noted)
      .flatMap((emitter) =>
        this.#noted.get(emitter)!.map(({ origin, event, code }) => ({
          origin,
          event,
          count: listeners.call(emitter, event).filter((one) => codeOf(one) === code).length,
        })),
      )
      .filter(({ count }) => count > 1)
      .sort((a, b) => a.origin.seq - b.origin.seq || byCodeUnit(a.event, b.event));
  }
}

/** The code of the listener, if the emitter has one like it. */
function repeatedCode(emitter: EventEmitter, event: string, listener: unknown): string | null {
  const others = typeof listener === 'function' ? listeners.call(emitter, event) : [];
  if (others.length === 0) return null;
  const code = codeOf(listener as object);
  return others.some((one) => codeOf(one) === code) ? code : null;
}

/** `once` wraps a listener. A bound function shows no code, but has the name of its target. */
function codeOf(listener: object): string {
  const own = (listener as { listener?: unknown }).listener;
  const inner = typeof own === 'function' ? own : (listener as () => void);
  return `${inner.name} ${toString.call(inner)}`;
}
