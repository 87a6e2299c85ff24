/** What the default disk of programs does for a program that syncs a new file, but not its folder. */

const FOLDERS_SHOWN = 3;

export function reliesOnFileSystem(folders: readonly string[]): string {
  const more = folders.length - FOLDERS_SHOWN;
  const shown = [...folders.slice(0, FOLDERS_SHOWN), ...(more > 0 ? [`${more} more`] : [])];
  const names = new Intl.ListFormat('en-GB').format(shown);
  const which = `${folders.length === 1 ? 'the folder' : 'the folders'} ${names}`;
  return `Your program relies on its file system: it syncs new files, but not ${which}. The default disk keeps such files in a power cut, as ext4 does, but fsync(2) does not promise that. Sync each folder after you create something in it. To see what could be lost, write disk: 'reordering' in the scenario.`;
}
