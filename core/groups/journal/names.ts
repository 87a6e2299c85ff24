/** The names of the journal's files. */

/** The journal's folder stands beside the folders of the groups, whose names are numbers. */
export const journalFolder = 'journal';

/** Names sort by age, and no name is used twice. */
export function journalSegmentName(boot: number, segment: number): string {
  return `${String(boot).padStart(10, '0')}-${String(segment).padStart(10, '0')}`;
}

export function isJournalSegment(name: string): boolean {
  return /^\d{10,}-\d{10,}$/.test(name);
}

export function journalPath(name: string): string {
  return `${journalFolder}/${name}`;
}

export function folderOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}

export function fileNameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** The path of a replayed file until it is durable. The log ignores this name. */
export function copyPath(path: string): string {
  return `${path.slice(0, path.lastIndexOf('/') + 1)}replayed-${fileNameOf(path)}`;
}
