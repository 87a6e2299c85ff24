/** The binding `fs_dir`: reads a folder entry by entry. */
import type { Binding } from '../../engine/binding.ts';
import type { Surroundings } from './content.ts';
import type { BindingFunction, Forms } from './forms.ts';
import { entriesOf } from './names.ts';
import type { Encoding, Path } from './paths.ts';
import { inEncoding, pathAsString } from './paths.ts';
import { Problem } from './problems.ts';
import type { Steps } from './steps.ts';
import { call } from './steps.ts';
import type { Volume } from './volume.ts';

export function makeFolders(
  { volume, at }: Surroundings,
  { inAllForms }: Forms,
  newAsyncId: () => number,
): Binding {
  class DirHandle {
    readonly #path: string;
    /** Read when the program asks for the first entry. */
    #entries: ReturnType<typeof entriesOf> | null = null;
    readonly #asyncId = newAsyncId();

    constructor(path: string) {
      this.#path = path;
    }
    /** @returns names, each followed by its type; null: there are no more */
    readonly read: BindingFunction = inAllForms(2, (encoding: Encoding, count: number) =>
      call('scandir', () => {
        this.#entries ??= remaining(volume, this.#path);
        const some = this.#entries.splice(0, count);
        return some.length === 0 ? null : some.flatMap(([name, type]) => [inEncoding(name, encoding), type]);
      }),
    );
    readonly close: BindingFunction = inAllForms(0, () => call('closedir', () => {}));
    getAsyncId(): number {
      return this.#asyncId;
    }
  }

  /** @param path the one that an error names; undefined: nothing */
  const open = (path: Path, text?: string): Steps<DirHandle> => {
    const full = at(pathAsString(path));
    const act = (): DirHandle => {
      if (volume.find(full).found.kind !== 'folder') throw new Problem('ENOTDIR');
      return new DirHandle(full);
    };
    return call('opendir', act, text);
  };
  return {
    opendir: inAllForms(2, (path: Path) => open(path, pathAsString(path))),
    opendirSync: inAllForms(1, (path: Path) => open(path)),
  };
}

/** A folder that was removed while it is open is empty. */
function remaining(volume: Volume, path: string): ReturnType<typeof entriesOf> {
  try {
    return entriesOf(volume, path);
  } catch (error) {
    if (error instanceof Problem && error.code === 'ENOENT') return [];
    throw error;
  }
}
