/** Reads the archives of PGlite. */

const BLOCK = 512;

/** @returns by path, in their order. Null is a folder */
export function entriesIn(tar: Buffer): Map<string, Uint8Array | null> {
  const found = new Map<string, Uint8Array | null>();
  for (let at = 0; tar[at] !== 0 && at < tar.length;) {
    const text = (from: number, length: number): string =>
      tar.toString('latin1', at + from, at + from + length).replace(/\0.*$/s, '');
    const [size, kind, prefix] = [parseInt(text(124, 12), 8), text(156, 1), text(345, 155)];
    const path = (prefix === '' ? '' : `${prefix}/`) + text(0, 100).replace(/^\.\//, '');
    at += BLOCK;
    if (kind === '' || kind === '0') found.set(path, new Uint8Array(tar.buffer, tar.byteOffset + at, size));
    else if (kind === '5') found.set(path, null);
    at += Math.ceil(size / BLOCK) * BLOCK;
  }
  return found;
}
