/**
 * Reuses the memory into which programs have read large files, such as a database of addresses that each boot
 * loads. New memory costs more than the reading: the system maps it page by page, and the engine answers with
 * full collections. And a closure that the engine keeps of an ended program must not keep that much.
 */
import { Buffer } from 'node:buffer';
import { types } from 'node:util';
import type { Guest } from '../../program/guest.ts';
import type { AnyFunction, Holder } from '../../program/intercept.ts';
import { trackResource } from '../../program/leaks.ts';

const LARGE_BYTES = 4 << 20;
const SPARE_BYTES_MAX = 1 << 30;

/** During an event, these names are a program's. */
const { WeakRef, structuredClone } = globalThis;

/** Oldest first. */
const spare: ArrayBuffer[] = [];

/** Once for each thread. */
export function reuseLargeBuffers(): void {
  const real = Buffer.alloc.bind(Buffer) as AnyFunction;
  (Buffer as unknown as Holder)['alloc'] = function alloc(size: number, fill: unknown, encoding: unknown) {
    const isWanted = spare.length > 0 && fill === undefined && size >= LARGE_BYTES;
    const at = isWanted ? spare.findIndex(({ byteLength }) => byteLength === size) : -1;
    return at < 0 ? real(size, fill, encoding) : Buffer.from(spare.splice(at, 1)[0]!).fill(0);
  };
}

/** A read has filled these bytes. If they end a large buffer, that is reused when the program has ended. */
export function noteFilled(guest: Guest, { buffer, byteOffset, length }: Uint8Array): void {
  if (length === 0 || byteOffset + length < LARGE_BYTES || byteOffset + length < buffer.byteLength) return;
  if (!types.isArrayBuffer(buffer) || (buffer as { resizable?: boolean }).resizable === true) return;
  trackResource(guest, resourceOf(new WeakRef(buffer)));
}

/** The program may drop the buffer long before its end. */
function resourceOf(reference: WeakRef<ArrayBuffer>): { close(): void } {
  return {
    close() {
      const buffer = reference.deref();
      if (buffer === undefined || buffer.byteLength === 0) return;
      try {
        // This leaves the program's buffer empty, so nobody shares the memory.
        spare.push(structuredClone(buffer, { transfer: [buffer] }));
      } catch {
        // The program has marked it as untransferable.
      }
      while (spare.reduce((sum, { byteLength }) => sum + byteLength, 0) > SPARE_BYTES_MAX) spare.shift();
    },
  };
}
