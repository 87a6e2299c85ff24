/**
 * Follows a path as Linux does: `..` is the parent of the folder that a link led to, and a path that ends
 * with a slash is that of a folder.
 */
import { Buffer } from 'node:buffer';
import type { Kind, Notes } from './notes.ts';
import { Problem } from './problems.ts';

/** The file or folder at a path. */
export interface FoundEntry {
  readonly kind: Kind;
  readonly size: number;
  readonly id: number;
  readonly notes: Notes;
  readonly onDisk: boolean;
}

/** The end of a path, after following links. */
export interface Place {
  readonly path: string;
  readonly found: FoundEntry | null;
  /** The image's content here must not show, because a folder above was removed or replaced. */
  readonly covered: boolean;
}

/** A place with a file or folder. */
export interface Existing extends Place {
  readonly found: FoundEntry;
}

const LINKS_MAX = 40;
/** In bytes. */
const PATH_MAX = 4096;
const NAME_MAX = 255;

/** @param look finds what is at a path. It is told whether a folder above covers the image */
export function walk(
  path: string,
  follows: boolean,
  look: (path: string, covered: boolean) => FoundEntry | null,
): Place {
  if (path === '') throw new Problem('ENOENT');
  if (path.length >= PATH_MAX) throw new Problem('ENAMETOOLONG');
  let names = path.split('/');
  const root = { path: '/', found: look('/', false), covered: false };
  /** The folders above the place. */
  let above: Place[] = [];
  let place: Place = root;
  let links = 0;
  for (let i = 0; i < names.length; i += 1) {
    const name = names[i]!;
    if (name === '' && i === 0) continue;
    if (place.found === null && !(name === '' && names.slice(i).every((one) => one === '')))
      throw new Problem('ENOENT');
    if (place.found !== null && place.found.kind !== 'folder') throw new Problem('ENOTDIR');
    if (name === '' || name === '.') continue;
    if (name === '..') {
      place = above.pop() ?? root;
      continue;
    }
    if (name.length > NAME_MAX / 3 && Buffer.byteLength(name) > NAME_MAX) throw new Problem('ENAMETOOLONG');
    const next = `${place === root ? '' : place.path}/${name}`;
    const covered = place.covered || (place.found!.onDisk && place.found!.notes.covers === true);
    const child = look(next, covered);
    if (child?.kind === 'link' && (follows || i < names.length - 1)) {
      links += 1;
      if (links > LINKS_MAX) throw new Problem('ELOOP');
      const target = child.notes.target!;
      names = [...target.split('/'), ...names.slice(i + 1)];
      if (target.startsWith('/')) [place, above] = [root, []];
      // The next name is the first.
      i = -1;
    } else {
      above.push(place);
      place = { path: next, found: child, covered };
    }
  }
  return place;
}
