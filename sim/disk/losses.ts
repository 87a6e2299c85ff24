/** Finds what a power cut has done to a disk, by comparing its files before and after. */
import type { FileLoss } from '../../core/text/file-loss.ts';

/** `isTorn`: a part of the data that was not synced has stayed. */
export interface LostEnd {
  readonly bytes: number;
  readonly isTorn: boolean;
}

/** By path. `bytes` is null for a folder. A file keeps its `id` when it is renamed. */
export type DiskContents = ReadonlyMap<
  string,
  { readonly id: number; readonly bytes: Uint8Array | null; readonly lostEnd?: LostEnd | undefined }
>;

export function lossesBetween(before: DiskContents, after: DiskContents): readonly FileLoss[] {
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((name): readonly FileLoss[] => {
    const folder = name.slice(0, Math.max(0, name.lastIndexOf('/')));
    // The loss of its folder says it.
    if (before.has(folder) !== after.has(folder)) return [];
    const path = `/${name}`;
    const was = before.get(name);
    const is = after.get(name);
    if (is === undefined) return [{ path, how: 'removed' }];
    // A whole earlier file would do less harm, so the missing fsync of its data is what counts.
    if (was?.id !== is.id && is.lostEnd !== undefined)
      return [{ path, how: 'shortened', ...is.lostEnd, isEarlier: true }];
    if (was === undefined) return [{ path, how: 'restored' }];
    if (was.id !== is.id) return [{ path, how: 'replaced' }];
    const { bytes: written } = was;
    if (written === null || is.bytes === null) return [];
    if (is.bytes.some((byte, i) => byte !== written[i])) return [{ path, how: 'reverted' }];
    const bytes = written.length - is.bytes.length;
    return bytes === 0
      ? []
      : [{ path, how: 'shortened', bytes, ...(is.lostEnd?.isTorn === true && { isTorn: true }) }];
  });
}
