/**
 * Node's library makes its `Stats` and entries of folders from these numbers, in the order of its binding.
 */
import { constants } from './constants.ts';
import type { Kind } from './notes.ts';
import type { FoundEntry } from './walk.ts';

const FOLDER_BYTES = 4096;
const BLOCK_BYTES = 4096;
/** Blocks are counted in units of 512 bytes. */
const UNITS = 8;
const USER = 1000;
const DEVICE = 1;

export function statsOf(
  { kind, size, id, notes }: FoundEntry,
  bigint: boolean,
): Float64Array | BigInt64Array {
  const bytes = kind === 'folder' ? FOLDER_BYTES : kind === 'link' ? Buffer.byteLength(notes.target!) : size;
  const blocks = kind === 'link' ? 0 : Math.ceil(bytes / BLOCK_BYTES) * UNITS;
  const numbers = [
    ...[DEVICE, notes.mode, notes.links, USER, USER, 0, BLOCK_BYTES, id, bytes, blocks],
    ...[notes.atimeMs, notes.mtimeMs, notes.ctimeMs, notes.birthtimeMs].flatMap(secondsOf),
  ];
  return bigint ? BigInt64Array.from(numbers, BigInt) : Float64Array.from(numbers);
}

/** Seconds and nanoseconds. */
function secondsOf(ms: number): [number, number] {
  const seconds = Math.floor(ms / 1000);
  return [seconds, Math.round((ms - seconds * 1000) * 1000) * 1000];
}

/** Describes a file system with 40 GB, half of them free unless a fault has filled it. */
export function fileSystemStats(freeBytes: number, bigint: boolean): Float64Array | BigInt64Array {
  const free = Math.min(5e6, Math.floor(freeBytes / BLOCK_BYTES));
  const numbers = [61267, BLOCK_BYTES, BLOCK_BYTES, 1e7, free, free, 1e6, 9e5];
  return bigint ? BigInt64Array.from(numbers, BigInt) : Float64Array.from(numbers);
}

export const typeOf: { readonly [K in Kind]: number } = {
  file: constants.UV_DIRENT_FILE,
  folder: constants.UV_DIRENT_DIR,
  link: constants.UV_DIRENT_LINK,
  device: constants.UV_DIRENT_CHAR,
  socket: constants.UV_DIRENT_SOCKET,
};
