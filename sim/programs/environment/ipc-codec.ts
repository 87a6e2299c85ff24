/** The binding with which `child.send` copies a message, if the child has `serialization: 'advanced'`. */
import type { Binding } from '../engine/binding.ts';
import { isWatching } from '../load/watched.ts';
import { withoutProxies } from '../program/watch-proxies.ts';

/** Node's own codec refuses a proxy, and a watcher may have put one into the message. */
export function makeIpcCodec(real: Binding): Binding {
  const serialize = real['serialize'] as (message: unknown, ...rest: unknown[]) => unknown;
  return {
    serialize: (message: unknown, ...rest: unknown[]) =>
      serialize(isWatching() ? withoutProxies(message) : message, ...rest),
  };
}
