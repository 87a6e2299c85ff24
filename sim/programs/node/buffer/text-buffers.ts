/**
 * `Buffer.from(text)`. Node cuts short buffers from one piece of memory, and programs see the rest of it:
 * `buffer.buffer` sent by mistake. Here each program has its own memory, without old data.
 */
import { currentGuest } from '../../program/current.ts';
import type { Globals } from '../../program/guest.ts';
import { markAsUntransferable } from '../threads/clone.ts';

interface Memory {
  bytes: Buffer;
  used: number;
}

const memories = new WeakMap<Globals, Memory>();

export function interceptTextBuffers(): void {
  const real = Buffer.from.bind(Buffer) as (...args: unknown[]) => Buffer;
  const own = function from(value: unknown, encoding: unknown, length: unknown): Buffer {
    const guest = typeof value === 'string' ? currentGuest() : null;
    return guest === null
      ? real(value, encoding, length)
      : (cut(guest.globals, value as string, encoding as BufferEncoding) ?? real(value, encoding));
  };
  Object.defineProperty(Buffer, 'from', { value: own, writable: true, enumerable: true, configurable: true });

  /** Null: the text is too long. */
  function cut(globals: Globals, text: string, encoding?: BufferEncoding): Buffer | null {
    const size = Buffer.poolSize;
    // A character has at most four bytes.
    const most = text.length * 4 < size / 2 ? text.length * 4 : Buffer.byteLength(text, encoding);
    if (most >= size / 2) return null;
    let memory = memories.get(globals);
    if (memory === undefined || memory.used + most > memory.bytes.length) {
      memories.set(globals, (memory = { bytes: Buffer.alloc(size), used: 0 }));
      // The transfer of one buffer must not empty the others.
      markAsUntransferable(memory.bytes.buffer);
    }
    const { bytes, used } = memory;
    const written = bytes.write(text, used, most, encoding);
    // Node aligns them to eight bytes.
    memory.used += Math.ceil(written / 8) * 8;
    return real(bytes.buffer, used, written);
  }
}
