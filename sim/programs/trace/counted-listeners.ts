/** Tells a census of the listeners that programs add. All programs share the classes of emitters. */
import { EventEmitter } from 'node:events';
import { currentGuest } from '../program/current.ts';
import { censusOf } from './census.ts';

type Add = (this: EventEmitter | EventTarget, ...args: unknown[]) => unknown;

/** Call it around `withPrograms`, which would take the change for a program's. */
export function countingListeners<T>(work: () => T): T {
  const undo = [
    wrap(EventEmitter.prototype, ['on', 'addListener']),
    wrap(EventEmitter.prototype, ['prependListener']),
    wrap(EventTarget.prototype, ['addEventListener']),
  ];
  try {
    return work();
  } finally {
    for (const one of undo) one();
  }
}

/** @param names of one method. @returns undoes it */
function wrap(prototype: object, names: readonly string[]): () => void {
  const methods = prototype as Record<string, Add>;
  const plain = methods[names[0]!]!;
  // A proxy has the name and the length of Node's function.
  const counting = new Proxy(plain, {
    apply(add, emitter: unknown, args: unknown[]) {
      const guest = currentGuest();
      const census = guest === null ? undefined : censusOf(guest);
      const isEmitter = emitter instanceof EventEmitter || emitter instanceof EventTarget;
      if (census?.countsAll === true && isEmitter && typeof args[0] === 'string')
        census.listener(guest!, emitter, args[0]);
      return Reflect.apply(add, emitter, args) as unknown;
    },
  });
  for (const name of names) methods[name] = counting;
  return () => names.forEach((name) => (methods[name] = plain));
}
