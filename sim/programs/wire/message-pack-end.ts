/** Finds where a value of MessagePack ends in a stream, which the library that decodes it does not say. */

/** For the first bytes 0xc0 to 0xdf: how many bytes follow that hold a length, and how many others. */
const LENGTH_BYTES = [0, 0, 0, 0, 1, 2, 4, 1, 2, 4, ...new Array<number>(15).fill(0), 1, 2, 4, 2, 4, 2, 4];
const FIXED_BYTES = [0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 4, 8, 1, 2, 4, 8, 1, 2, 4, 8, 2, 3, 5, 9, 17];
const FIRST_LONG_ARRAY = 0xdc;
const FIRST_LONG_MAP = 0xde;

/** The position after `count` values that begin at `from`. Null if they go on after the bytes. */
export function endOfPacked(bytes: Uint8Array, from: number, count: number): number | null {
  let at = from;
  for (let left = count; left > 0; left -= 1) {
    const first = bytes[at];
    if (first === undefined) return null;
    at += 1;
    if (first < 0x80 || first >= 0xe0) continue;
    // A short map, array or text has its length in its first byte.
    if (first < 0x90) left += 2 * (first - 0x80);
    else if (first < 0xa0) left += first - 0x90;
    else if (first < 0xc0) at += first - 0xa0;
    else {
      const lengthEnd = at + LENGTH_BYTES[first - 0xc0]!;
      const length = bytes.subarray(at, lengthEnd).reduce((sum, byte) => sum * 0x100 + byte, 0);
      at = lengthEnd + (FIXED_BYTES[first - 0xc0] ?? 0);
      if (first < FIRST_LONG_ARRAY) at += length;
      else left += first < FIRST_LONG_MAP ? length : 2 * length;
    }
  }
  return at <= bytes.length ? at : null;
}
