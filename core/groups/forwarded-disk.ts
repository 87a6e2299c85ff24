/** The base of the disks that members see. */
import type { Disk } from '../ports.ts';

/**
 * Passes on all that a log needs of a disk. The caller adds the syncs, because their tokens must identify the
 * member.
 */
export function forwardedDisk(disk: Disk): Omit<Disk, 'fsync' | 'fsyncFolder'> {
  return {
    makeFolder: (path) => disk.makeFolder(path),
    list: (folder) => disk.list(folder),
    create: (path) => disk.create(path),
    open: (path) => disk.open(path),
    close: (file) => disk.close(file),
    size: (file) => disk.size(file),
    read: (file, offset, length) => disk.read(file, offset, length),
    append: (file, bytes, length) => disk.append(file, bytes, length),
    truncate: (file, length) => disk.truncate(file, length),
    rename: (from, to) => disk.rename(from, to),
    unlink: (path) => disk.unlink(path),
  };
}
