/** What a client and a replica send on their connection beside requests and responses. */
import type { Codec } from '../../../core/ports.ts';

/** The client greets, and the replica accepts it. Both send pings. */
export const greeting = { type: 'greeting' } as const;
export const accepted = { type: 'accepted' } as const;
export const ping = { type: 'ping' } as const;

const all: readonly unknown[] = [greeting, accepted, ping];

/** The codec sends no bytes, so the other end gets these very objects. */
export function withGreetings(codec: Codec): Codec {
  return {
    digest: (message) => (all.includes(message) ? all.indexOf(message) : codec.digest(message)),
    describe: (message) =>
      all.includes(message) ? (message as typeof ping).type : (codec.describe?.(message) ?? ''),
  };
}
