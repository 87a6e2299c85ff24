/** The header of gzip names the system that has compressed the data. */
import zlib from 'node:zlib';
import { handleProperty } from '../../engine/private-parts.ts';

const FIRST_BYTE = 0x1f;
const SYSTEM_AT = 9;
const UNIX = 3;

type Class = new () => object;
type Write = [flush: number, input: unknown, at: number, bytes: number, output: Uint8Array, at: number];

interface Handle {
  writeSync(...given: unknown[]): unknown;
  reset?(...given: unknown[]): unknown;
}

/** @param handle of any stream of zlib, before its first write */
export function gzipAsOnLinux(handle: Handle): void {
  const { writeSync, reset } = handle;
  // The first write puts out the whole header: Node's buffers have at least 64 bytes.
  let isFirst = true;
  handle.writeSync = (...given) => {
    const result = writeSync.apply(handle, given);
    const [, , , , output, at] = given as Write;
    const isHeader = isFirst && output[at] === FIRST_BYTE && ownerOf(handle) instanceof (zlib.Gzip as Class);
    if (isHeader) output[at + SYSTEM_AT] = UNIX;
    isFirst = false;
    return result;
  };
  handle.reset = (...given) => {
    isFirst = true;
    return reset?.apply(handle, given);
  };
}

function ownerOf(handle: object): unknown {
  return (handle as Record<symbol, unknown>)[handleProperty('owner_symbol')];
}
