/**
 * Tables with small integer keys (log indexes, request numbers) that grow by doubling. Checkers run on every
 * observation, and maps with string keys and sparse arrays are too slow for that. Unwritten entries read 0.
 *
 * V8 stores up to 64 bytes inside the table's own object, and allocates more separately. A world has dozens
 * of tables, many of which stay empty. So all begin small, and grow at once to a size that is enough for a
 * short run.
 */

const PLACES_AT_FIRST = 8;
const PLACES_GROWN = 256;

export function int32Table(): Int32Array<ArrayBuffer> {
  return new Int32Array(PLACES_AT_FIRST);
}

/** An empty table for times, of the same length: microseconds exceed 2^31 after 36 minutes. */
export function float64Table(): Float64Array<ArrayBuffer> {
  return new Float64Array(PLACES_AT_FIRST);
}

/** `table`, or a larger copy with room for `index`. */
export function int32With(table: Int32Array<ArrayBuffer>, index: number): Int32Array<ArrayBuffer> {
  if (index < table.length) return table;
  const larger = new Int32Array(lengthFor(table.length, index));
  larger.set(table);
  return larger;
}

/** The same for times. */
export function float64With(table: Float64Array<ArrayBuffer>, index: number): Float64Array<ArrayBuffer> {
  if (index < table.length) return table;
  const larger = new Float64Array(lengthFor(table.length, index));
  larger.set(table);
  return larger;
}

function lengthFor(length: number, index: number): number {
  return Math.max(length * 2, index + 1, PLACES_GROWN);
}
