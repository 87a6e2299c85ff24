/** Files of the checkout, as programs get them on every system. */
import { Buffer } from 'node:buffer';
import type { Stats } from 'node:fs';
import { closeSync, openSync, readFileSync, readSync } from 'node:fs';
import { isConverted, mayBeConverted, withLf } from '../../platform/line-ends.ts';

export interface RealFile {
  readonly size: number;
  /** Windows has no such permission, so the content decides: a script with `#!`, or a program for Linux. */
  readonly isExecutable: boolean;
  /** The file's content with the line ends of Linux; null: as on the disk. */
  readonly converted: Uint8Array | null;
}

const START_BYTES = 8_000;
/** Longer files do not fit into a string. */
const TEXT_BYTES_MAX = 2 ** 28;

/** Each boot asks again. */
const known = new Map<string, { readonly version: string; readonly file: RealFile }>();

/** @param main the program's first file */
export function realFile(path: string, { size, ino, mtimeMs, ctimeMs }: Stats, main: string): RealFile {
  // Tools such as `cp -p` keep `mtimeMs`, but no program can set the time of the last change.
  const version = `${size} ${ino} ${mtimeMs} ${ctimeMs} ${main}`;
  const before = known.get(path);
  if (before?.version === version) return before.file;
  const start = startOf(path);
  const mayBeText = start !== '' && size <= TEXT_BYTES_MAX && mayBeConverted(start);
  const converted = mayBeText ? convertedOf(path, main) : null;
  const isExecutable = start.startsWith('#!') || start.startsWith('\x7fELF');
  const file = { size: converted?.length ?? size, isExecutable, converted };
  known.set(path, { version, file });
  return file;
}

/** Reads bytes as they are on the disk. @returns the part of `into` that it has filled */
export function readPart(path: string, offset: number, into: Uint8Array): Uint8Array {
  const file = openSync(path, 'r');
  try {
    return into.subarray(0, readSync(file, into, 0, into.length, offset));
  } finally {
    closeSync(file);
  }
}

function startOf(path: string): string {
  try {
    return Buffer.from(readPart(path, 0, new Uint8Array(START_BYTES))).toString('latin1');
  } catch {
    // A program may list a file that the user cannot read.
    return '';
  }
}

function convertedOf(path: string, main: string): Uint8Array | null {
  const text = readFileSync(path, 'latin1');
  if (!text.includes('\r\n') || !mayBeConverted(text) || !isConverted(path, main)) return null;
  return new Uint8Array(Buffer.from(withLf(text), 'latin1'));
}
