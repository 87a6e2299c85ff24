/** The metadata of a file or folder. */
import { constants } from './constants.ts';

export interface Notes {
  /** Type and permissions, as in `stat`. */
  mode: number;
  atimeMs: number;
  mtimeMs: number;
  ctimeMs: number;
  birthtimeMs: number;
  /** The number of names of a file. */
  links: number;
  /** The target of a symbolic link. */
  target?: string;
  /** A file of the image was removed here, and must not show. */
  hides?: boolean;
  /** For a folder: the image's content below it must not show. */
  covers?: boolean;
}

export type Kind = 'file' | 'folder' | 'link' | 'device' | 'socket';

const types: { readonly [K in Kind]: number } = {
  file: constants.S_IFREG,
  folder: constants.S_IFDIR,
  link: constants.S_IFLNK,
  device: constants.S_IFCHR,
  socket: constants.S_IFSOCK,
};
const kinds = Object.keys(types) as Kind[];

export function newNotes(kind: Kind, permissions: number, nowMs: number): Notes {
  return {
    mode: types[kind] | (permissions & 0o7777),
    atimeMs: nowMs,
    mtimeMs: nowMs,
    ctimeMs: nowMs,
    birthtimeMs: nowMs,
    links: kind === 'folder' ? 2 : 1,
  };
}

export function kindOfMode(mode: number): Kind {
  const type = mode & constants.S_IFMT;
  return kinds.find((kind) => types[kind] === type)!;
}
