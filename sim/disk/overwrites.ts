/**
 * Overwritten durable bytes. Until an fsync has covered them, a power cut leaves the new or the old ones,
 * separately for each 512-byte sector, since drives reorder. After a failed fsync, a sector stays in doubt
 * until it is written again.
 */
import type { Words } from '../random/distributions.ts';

/** The unit that a power cut keeps or loses as a whole, in bytes. */
export const sectorBytes = 512;

/** Sectors by their number. */
export type Sectors = Map<number, Uint8Array>;

/**
 * Saves the current content of the sectors of `[from, to)`, unless it is saved already. Bytes past `length`
 * are ignored.
 */
export function keepSectors(
  kept: Sectors,
  bytes: Uint8Array,
  from: number,
  to: number,
  length: number,
): void {
  for (
    let sector = Math.floor(from / sectorBytes);
    sector * sectorBytes < Math.min(to, length);
    sector += 1
  ) {
    if (kept.has(sector)) continue;
    const start = sector * sectorBytes;
    kept.set(sector, bytes.slice(start, Math.min(start + sectorBytes, length)));
  }
}

/** Restores a saved sector, except for bytes past `length`. */
export function restoreSector(bytes: Uint8Array, sector: number, old: Uint8Array, length: number): void {
  const start = sector * sectorBytes;
  if (start < length) bytes.set(old.subarray(0, length - start), start);
}

/** The durable content of a file where it is older than what readers see. */
export class Overwrites {
  readonly #old: Sectors = new Map();
  readonly #lost = new Set<number>();

  /** Called before bytes of `[from, to)` are overwritten. Those before `durable` are durable. */
  willWrite(bytes: Uint8Array, from: number, to: number, durable: number): void {
    keepSectors(this.#old, bytes, from, to, durable);
    if (this.#lost.size === 0) return;
    for (let sector = Math.floor(from / sectorBytes); sector * sectorBytes < to; sector += 1)
      this.#lost.delete(sector);
  }

  /**
   * An fsync has completed.
   * @param since the sectors that it covered and that were overwritten after it had started
   */
  synced(since: Sectors | null): void {
    for (const sector of [...this.#old.keys()])
      if (!this.#lost.has(sector) && since?.has(sector) !== true) this.#old.delete(sector);
    if (since !== null) for (const [sector, bytes] of since) this.#old.set(sector, bytes);
  }

  /** An fsync has failed. The next one does not write the same bytes again. */
  failed(since: Sectors | null): void {
    for (const sector of this.#old.keys()) if (since?.has(sector) !== true) this.#lost.add(sector);
  }

  tear(bytes: Uint8Array, length: number, random: Words): void {
    for (const [sector, old] of this.#old)
      if (random.below(2) === 0) restoreSector(bytes, sector, old, length);
  }

  /** Restores the durable content in a copy of the file. */
  restore(copy: Uint8Array): Uint8Array {
    for (const [sector, old] of this.#old) restoreSector(copy, sector, old, copy.length);
    return copy;
  }
}
