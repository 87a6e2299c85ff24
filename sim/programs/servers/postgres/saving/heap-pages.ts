/** Compares two versions of a page of a table (bufpage.h, htup_details.h). */
import { asBuffer } from '../wasm/bytes.ts';
import { PAGE_BYTES } from './file-history.ts';

/** The offsets of `pd_lower`, `pd_special` and the line pointers. */
const Page = { lower: 12, special: 16, pointers: 24 } as const;
const POINTER_BYTES = 4;
/** A line pointer has 15 bits of offset, 2 bits of flags and 15 bits of length. */
const Pointer = { offsetMask: 0x7fff, flagsShift: 15, flagsMask: 3, lengthShift: 17, normal: 1 } as const;
/** A tuple begins with `t_xmin` and `t_xmax`. Readers write hints between those and `t_hoff`. */
const Tuple = { xmax: 4, transactionsEnd: 8, infomask: 20, headerLength: 22 } as const;
/** Bits of `t_infomask`. */
const Hint = { onlyLocked: 0x0080, xmaxCommitted: 0x0400, xmaxInvalid: 0x0800 } as const;

/**
 * The numbers of the tuples that were added, removed, deleted or locked. A page of an index has none.
 * @param isCatalog a deleted tuple is then the same as none. Migrations leave such tuples, and each reader
 *   prunes them. That would look like a change of the schema
 */
export function differingTuples(
  one: Uint8Array | undefined,
  other: Uint8Array | undefined,
  isCatalog: boolean,
): number[] {
  if (one !== undefined && other !== undefined && Buffer.compare(one, other) === 0) return [];
  const [before, after] = [tuplesIn(one), tuplesIn(other)];
  const numbers: number[] = [];
  for (let i = 0; i < Math.max(before.length, after.length); i += 1) {
    const isPruned = isCatalog && differsByPruning(before[i], after[i]);
    if (!isPruned && !isSame(before[i], after[i])) numbers.push(i + 1);
  }
  return numbers;
}

function tuplesIn(page: Uint8Array | undefined): (Buffer | undefined)[] {
  if (page?.length !== PAGE_BYTES) return [];
  const bytes = asBuffer(page);
  // Only indexes and sequences have a special part.
  if (bytes.readUInt16LE(Page.special) !== PAGE_BYTES) return [];
  const tuples: (Buffer | undefined)[] = [];
  for (let at = Page.pointers; at < bytes.readUInt16LE(Page.lower); at += POINTER_BYTES) {
    const pointer = bytes.readUInt32LE(at);
    const isNormal = ((pointer >>> Pointer.flagsShift) & Pointer.flagsMask) === Pointer.normal;
    const from = pointer & Pointer.offsetMask;
    tuples.push(isNormal ? bytes.subarray(from, from + (pointer >>> Pointer.lengthShift)) : undefined);
  }
  return tuples;
}

/** Only its hint shows that a deletion has committed. But a tuple that is gone by now needs none. */
function differsByPruning(before: Buffer | undefined, after: Buffer | undefined): boolean {
  if (before === undefined)
    return after !== undefined && isDeleted(after) && hasHint(after, Hint.xmaxCommitted);
  return after === undefined && isDeleted(before);
}

/** Whether a transaction has deleted it, which is not known to have aborted. */
function isDeleted(tuple: Buffer): boolean {
  return tuple.readUInt32LE(Tuple.xmax) !== 0 && !hasHint(tuple, Hint.onlyLocked | Hint.xmaxInvalid);
}

function hasHint(tuple: Buffer, bits: number): boolean {
  return (tuple.readUInt16LE(Tuple.infomask) & bits) !== 0;
}

function isSame(one: Buffer | undefined, other: Buffer | undefined): boolean {
  if (one === undefined || other === undefined) return one === other;
  const { transactionsEnd, headerLength } = Tuple;
  return (
    one.compare(other, 0, transactionsEnd, 0, transactionsEnd) === 0 &&
    one.compare(other, headerLength, other.length, headerLength) === 0
  );
}
