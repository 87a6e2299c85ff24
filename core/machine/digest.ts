/**
 * Hashes of state and messages: 32 bits, mixed with the finaliser of MurmurHash3 (Appleby 2011). It uses only
 * integer arithmetic, so every machine computes the same. It tells runs and replicas apart, and is not
 * cryptographic.
 */

const twoTo32 = 4_294_967_296;

/** Mixes the lower 32 bits of an integer into a hash. */
export function mixWord(hash: number, word: number): number {
  let h = Math.imul(hash ^ word, 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}

/** Mixes an integer of up to 53 bits and its sign. */
export function mixInteger(hash: number, value: number): number {
  const word = value | 0;
  // `| 0` tells V8 that the sum is of 32-bit integers, not of floating-point numbers.
  const h = mixWord(((hash | 0) + 0x9e3779b1) | 0, word);
  // Nearly all values fit into one word.
  return word === value && word >= 0 ? h : mixUpperWord(h, value);
}

function mixUpperWord(hash: number, value: number): number {
  return value >>> 0 === value ? hash : mixWord(hash, Math.floor(value / twoTo32));
}

/** Mixes a text, by its UTF-16 code units and its length. */
export function mixText(hash: number, text: string): number {
  let h = hash ^ text.length;
  for (let i = 0; i < text.length; i += 1) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  return mixWord(h, text.length);
}

/** Mixes a text by its known code units. The result is that of `mixText`, which must ask V8 for each unit. */
export function mixUnits(hash: number, units: readonly number[]): number {
  let h = hash ^ units.length;
  for (const unit of units) h = Math.imul(h ^ unit, 0x01000193);
  return mixWord(h, units.length);
}
