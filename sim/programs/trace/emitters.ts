/**
 * Finds the line that made an emitter whose 'error' event had no listener. The stack of such an error has no
 * line of the program, and its mistake is where it made the pool, the client or the socket.
 */
import { EventEmitter } from 'node:events';
import { Socket } from 'node:net';
import { isAbsolute } from 'node:path';
import { Stream } from 'node:stream';
import { slashed } from '../../platform/real-paths.ts';
import { currentGuest } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';
import { currentStack, placeIn } from './lines.ts';
import { isBuiltIn } from './tracing.ts';

/** A stack costs time in every run. Programs make their pools and clients first. */
const LOOKED_MAX = 30;

interface Made {
  readonly emitter: EventEmitter;
  /** Empty: no line of the program has led to it. */
  readonly place: string;
}

const madeBy = new WeakMap<Guest, Made[]>();
const withInit = EventEmitter as unknown as { init: (...args: unknown[]) => unknown };

/** Call it around `withPrograms`, which would take the change for a program's. */
export function placingEmitters<T>(work: () => T): T {
  const plain = withInit.init;
  // Every constructor of an emitter calls it. A proxy has the name and the length of Node's function.
  withInit.init = new Proxy(plain, {
    apply(init, emitter: EventEmitter, args: unknown[]) {
      remember(emitter);
      return Reflect.apply(init, emitter, args);
    },
  });
  try {
    return work();
  } finally {
    withInit.init = plain;
  }
}

function remember(emitter: EventEmitter): void {
  const guest = currentGuest();
  if (guest === null || isBuiltIn(guest)) return;
  const made = madeBy.get(guest) ?? [];
  if (made.length === 0) madeBy.set(guest, made);
  // Each request and each response is a stream.
  if (made.length < LOOKED_MAX && (emitter instanceof Socket || !(emitter instanceof Stream)))
    made.push({ emitter, place: placeIn(currentStack(guest, remember).frames) });
}

/** A line in the form of a stack's frame; none unless exactly one line of the program fits. */
export function emitterFrames(error: unknown): readonly string[] {
  const guest = currentGuest();
  const name = emitterNameOf(error);
  if (guest === null || name === null) return [];
  const fitting = (madeBy.get(guest) ?? []).filter(
    ({ emitter, place }) =>
      place !== '' &&
      emitter.constructor.name === name &&
      EventEmitter.prototype.listenerCount.call(emitter, 'error') === 0,
  );
  const [place, ...others] = new Set(fitting.map((one) => one.place));
  if (place === undefined || others.length > 0 || isAbsolute(place)) return [];
  return [
    `at new ${name}, which has no listener for 'error' (${slashed(guest.machine.project.real)}/${place})`,
  ];
}

/** Node marks the error with a function that names that class (`enhanceStackTrace`, lib/events.js). */
function emitterNameOf(error: unknown): string | null {
  if (typeof error !== 'object' || error === null) return null;
  const mark = Object.getOwnPropertySymbols(error).find(
    ({ description }) => description === 'kEnhanceStackBeforeInspector',
  );
  if (mark === undefined) return null;
  const text = (error as { readonly [mark: symbol]: () => string })[mark]!();
  return /\nEmitted 'error' event on (\S+) instance/.exec(text)?.[1] ?? 'EventEmitter';
}
