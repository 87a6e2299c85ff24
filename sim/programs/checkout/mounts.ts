/** Maps the paths of the real machine to those that programs see, and back. It does not touch the disk. */
import { restIn } from '../../platform/real-paths.ts';

/** A real folder, and the path at which programs see it on every machine. */
export interface Mount {
  readonly real: string;
  readonly shown: string;
}

type Side = keyof Mount;

/**
 * Code in no mount has a path by its place next to the first one: `../../lib/db.ts` is
 * `/outside/2/lib/db.ts`. With 0 it is on another drive.
 */
const OUTSIDE = /^\/outside\/(\d+)(\/.*)?$/;

export class Mounts {
  readonly all: readonly Mount[];
  /** The real folders above the first mount, nearest first, without a slash at their end. */
  readonly #above: readonly string[];

  constructor(all: readonly Mount[]) {
    this.all = all;
    const names = all[0]!.real.replace(/\/$/, '').split('/');
    this.#above = names.slice(1).map((_, i) => names.slice(0, -1 - i).join('/'));
  }

  /** The path that programs see for a real one. */
  shown(real: string): string {
    const mounted = this.mounted(real);
    if (mounted !== null) return mounted;
    const at = this.#above.findIndex((folder) => restIn(real, folder) !== null);
    return at < 0 ? `/outside/0/${real}` : `/outside/${at + 1}${real.slice(this.#above[at]!.length)}`;
  }

  /** The same; null: it is in no mount. */
  mounted(real: string): string | null {
    return this.#moved(real, 'real', 'shown');
  }

  /** The real path for one that programs see; null: it is in no mount. */
  real(shown: string): string | null {
    return this.#moved(shown, 'shown', 'real');
  }

  /**
   * Where the code at a path may be, the most likely place first. `/app/../../lib` has become `/lib`, so that
   * may be in any folder above the project. The last of those is the root, so a real path is found, too.
   */
  places(shown: string): readonly string[] {
    const real = this.real(shown);
    if (real !== null) return [real];
    const [, levels, rest = '/'] = OUTSIDE.exec(shown) ?? [];
    if (levels === '0') return [rest.slice(1)];
    const above = this.#above[Number(levels) - 1];
    return above === undefined ? this.#above.map((folder) => folder + shown) : [above + rest];
  }

  /** The innermost mount decides. */
  #moved(path: string, from: Side, to: Side): string | null {
    let found: { readonly folder: string; readonly rest: string } | null = null;
    for (const mount of this.all) {
      const rest = restIn(path, mount[from]);
      if (rest !== null && (found === null || rest.length < found.rest.length))
        found = { folder: mount[to], rest };
    }
    if (found === null) return null;
    return found.rest === '' ? found.folder : found.folder.replace(/\/$/, '') + found.rest;
  }
}
