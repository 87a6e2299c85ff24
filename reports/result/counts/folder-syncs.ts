/** Whether programs sync the folders of their new files, or rely on a file system that makes up for it. */
import type { Counters } from './counters.ts';

/** By folder: the new names of synced files that no fsync of the folder had covered when a run ended. */
export const UNSYNCED_NAMES = 'unsynced-names';
/** By folder: how often a program began an fsync of it. */
export const FOLDER_SYNCS = 'folder-syncs';

/** Folders whose names have a number, as those of replicas or of snapshots do, are counted as one. */
export function keyOfFolder(path: string): string {
  return path
    .split('/')
    .map((name) => (/\d/.test(name) ? '*' : name))
    .join('/');
}

/**
 * A crash or the end of a run can come between a correct program's fsync of a file and that of its folder. So
 * a folder counts only if, over all runs, its names were left unsynced more often than it was synced.
 */
export function unsyncedFolders(counters: Counters = {}): readonly string[] {
  return Object.entries(counters[UNSYNCED_NAMES] ?? {})
    .filter(([folder, names]) => names > (counters[FOLDER_SYNCS]?.[folder] ?? 0))
    .map(([folder]) => folder);
}
