/**
 * Damage to durable bytes: rot and misdirected writes.
 *
 * **Rot.** Bits flip, or a sector's content is lost, long after an fsync covered it. Nothing reports it. It
 * shows when the file is read: at the next boot, or when a follower needs a snapshot. Large fleets see this
 * every day (Bairavasundaram and others, "An Analysis of Data Corruption in the Storage Stack", FAST 2008).
 *
 * **Misdirected writes.** A drive writes data to the wrong place. There it replaces good bytes, with good
 * checksums; at the right place the old content stays. So both places are damaged.
 *
 * **Where.** Only on hosts of the *fault atlas* in the plan, at most ⌊(voters − 1) / 2⌋, because no protocol
 * can restore what a majority has lost. And only in data that the log's last fsync but one had covered.
 * Nothing durable vouches for newer data yet, so a recovery could not tell its loss from a torn tail. Files
 * that the plan names (snapshots) may rot at once, because each has a checksum of the whole. So may
 * `SavedFiles`, with `DiskPlan.damagesSavedFiles`.
 */
import type { Random } from '../../core/ports.ts';
import { sectorBytes } from './overwrites.ts';

/** `snapshot-rot` damages only files that may rot at once. */
export type DamageKind = 'rot' | 'snapshot-rot' | 'misdirected-write';

/** A file that may be damaged, and how much of it. */
export interface Damageable {
  readonly path: string;
  readonly bytes: Uint8Array;
  /** `bytes[0, settled)` may be damaged. */
  readonly settled: number;
}

export interface Damage {
  readonly path: string;
  readonly from: number;
  readonly to: number;
}

/** Draws a position among all bytes that may be damaged. @returns null if there are none */
function drawPlace(files: readonly Damageable[], random: Random): { file: Damageable; at: number } | null {
  let total = 0;
  for (const file of files) total += file.settled;
  if (total === 0) return null;
  let at = random.below(total);
  for (const file of files) {
    if (at < file.settled) return { file, at };
    at -= file.settled;
  }
  return null;
}

/** Flips a bit or loses a sector, one to three times. */
export function rot(files: readonly Damageable[], random: Random): readonly Damage[] {
  const damage: Damage[] = [];
  for (let times = random.between(1, 3); times > 0; times -= 1) {
    const place = drawPlace(files, random);
    if (place === null) break;
    const { file, at } = place;
    if (random.below(3) > 0) {
      file.bytes[at] = (file.bytes[at] as number) ^ (1 << random.below(8));
      damage.push({ path: file.path, from: at, to: at + 1 });
    } else {
      const from = at - (at % sectorBytes);
      const to = Math.min(file.settled, from + sectorBytes);
      file.bytes.fill(0, from, to);
      damage.push({ path: file.path, from, to });
    }
  }
  return damage;
}

/** Writes the bytes of one place to another. Both places are then wrong. */
export function misdirect(files: readonly Damageable[], random: Random): readonly Damage[] {
  const source = drawPlace(files, random);
  const target = drawPlace(files, random);
  const length = 8 * random.between(1, 64);
  if (source === null || target === null) return [];
  // Writes are aligned, because a record at another record's place is harder to detect.
  const from = source.at & -8;
  const to = target.at & -8;
  const moved = source.file.bytes.slice(from, Math.min(source.file.settled, from + length));
  const end = Math.min(target.file.settled, to + moved.length);
  source.file.bytes.fill(0, from, from + moved.length);
  target.file.bytes.set(moved.subarray(0, end - to), to);
  return [
    { path: source.file.path, from, to: from + moved.length },
    { path: target.file.path, from: to, to: end },
  ];
}

/**
 * Knows the files that were saved as a whole: written, synced, renamed, and not changed since. No power cut
 * tears them, so their program can tell any damage. That does not hold for a log that is compacted or rotated
 * by a rename, whose recovery must still expect a torn tail.
 */
export class SavedFiles {
  private readonly files = new Set<number>();
  private readonly logs = new Set<string>();

  /** An fsync has made a durable file longer. */
  grew(path: string): void {
    this.logs.add(path);
  }

  /** A file whose bytes are all durable has got another path. */
  renamed(id: number, from: string, to: string): void {
    if (!this.logs.has(from) && !this.logs.has(to)) this.files.add(id);
  }

  changed(id: number): void {
    this.files.delete(id);
  }

  has(id: number): boolean {
    return this.files.has(id);
  }
}
