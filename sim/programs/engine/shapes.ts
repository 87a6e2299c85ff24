/** Works around places where V8 makes new hidden classes for each object. No program can see any of it. */
import { Stream } from 'node:stream';
import { isProxy } from 'node:util/types';

const [first, second] = [Symbol('first'), Symbol('second')];

/**
 * Express gives each request and response another prototype. Each property that such an object gets later
 * makes a hidden class that no other object shares, so every read misses the engine's caches, and displaces
 * the entries of other code. Objects that keep their properties in a hash table share one hidden class.
 */
export function shareShapesOfStreams(): void {
  const real = Object.setPrototypeOf;
  const { setPrototypeOf } = {
    setPrototypeOf(this: void, object: unknown, prototype: object | null): unknown {
      real(object, prototype);
      if (!isProxy(object) && object instanceof Stream) useHashTable(object as object);
      return object;
    },
  };
  Object.setPrototypeOf = setPrototypeOf;
}

/** V8 does so when an object loses a property that is not its last. */
function useHashTable(object: object): void {
  if (!Object.isExtensible(object)) return;
  const holder = object as Record<symbol, unknown>;
  holder[first] = holder[second] = null;
  delete holder[second];
  delete holder[first];
}
