/**
 * Keeps the data directories of several databases in one file system. They share the bytes of unchanged
 * files.
 */

export interface FileNode {
  readonly name: string;
  /** The root is its own parent. */
  readonly parent: FileNode;
  contents: Uint8Array | { readonly [name: string]: FileNode };
  usedBytes: number;
  readonly mode: number;
  /** The number of a device. */
  readonly rdev: number;
  readonly stream_ops: {
    write: (stream: OpenFile, bytes: Uint8Array, offset: number, length: number, position: number) => unknown;
  };
  readonly node_ops: {
    setattr: (node: FileNode, attributes: { readonly size?: number }) => unknown;
    mknod: (parent: FileNode, name: string, mode: number) => unknown;
    unlink: (parent: FileNode, name: string) => unknown;
    rename: (node: FileNode, parent: FileNode, name: string) => unknown;
  };
  /** Whether several databases share its bytes. */
  isShared?: boolean;
}

export interface OpenFile {
  readonly node: FileNode;
  readonly shared: object;
}

export interface Device {
  readonly stream_ops: {
    read: (stream: OpenFile, into: Uint8Array, at: number, length: number) => number;
  };
}

/** The part of Emscripten's file system that is used. */
export interface FileSystem {
  readonly root: FileNode;
  streams: (object | null)[];
  lookupPath(path: string): { readonly node: FileNode };
  mkdir(path: string, mode: number): FileNode;
  create(path: string, mode: number): FileNode;
  readFile(path: string): Uint8Array;
  writeFile(path: string, bytes: Uint8Array): void;
  analyzePath(path: string): { readonly exists: boolean };
  rename(from: string, to: string): void;
  chdir(path: string): void;
  unlink(path: string): void;
  rmdir(path: string): void;
  isDir(mode: number): boolean;
  getDevice(number: number): Device;
}

/** A data directory by paths inside it, folders before their files. Null is a folder. */
export type SavedFiles = ReadonlyMap<string, Uint8Array | null>;

export const PLACE = '/pglite/data';
let folders = 0;

/** Folders of databases that no world uses any more. */
const left = new FinalizationRegistry(({ files, folder }: { files: FileSystem; folder: string }) =>
  remove(files, folder),
);

export class DataFiles {
  readonly #files: FileSystem;
  /** The files stay here while those of another database are in use. */
  readonly #folder: string;

  private constructor(files: FileSystem) {
    this.#files = files;
    this.#folder = `/data-${(folders += 1)}`;
  }

  static here(files: FileSystem): DataFiles {
    copyOnWrite(files);
    return new DataFiles(files);
  }

  putAway(): void {
    // PostgreSQL's working directory cannot be moved.
    this.#files.chdir('/');
    this.#files.rename(PLACE, this.#folder);
  }

  putInPlace(): void {
    this.#files.rename(this.#folder, PLACE);
    this.#files.chdir(PLACE);
  }

  /** Copies files that are not in use. */
  copy(): DataFiles {
    const own = new DataFiles(this.#files);
    own.#copyFolder(this.#files.lookupPath(this.#folder).node, own.#folder);
    left.register(own, { files: this.#files, folder: own.#folder }, own);
    return own;
  }

  /** Removes a copy that is not in use. */
  remove(): void {
    left.unregister(this);
    remove(this.#files, this.#folder);
  }

  #copyFolder(from: FileNode, to: string): void {
    this.#files.mkdir(to, 0o700);
    for (const [name, node] of Object.entries(from.contents as { readonly [name: string]: FileNode })) {
      const path = `${to}/${name}`;
      if (this.#files.isDir(node.mode)) {
        this.#copyFolder(node, path);
        continue;
      }
      const own = this.#files.create(path, 0o600);
      node.isShared = true;
      Object.assign(own, { contents: node.contents, usedBytes: node.usedBytes, isShared: true });
    }
  }
}

/** The data directory that is in place. */
export function saveFiles(files: FileSystem): SavedFiles {
  const saved = new Map<string, Uint8Array | null>();
  const add = (path: string, node: FileNode): void => {
    if (!files.isDir(node.mode)) {
      saved.set(path, (node.contents as Uint8Array | null)?.slice(0, node.usedBytes) ?? new Uint8Array());
      return;
    }
    saved.set(path, null);
    for (const [name, inner] of Object.entries(node.contents as { readonly [name: string]: FileNode }))
      add(`${path}/${name}`, inner);
  };
  add('', files.lookupPath(PLACE).node);
  return saved;
}

export function restoreFiles(files: FileSystem, saved: SavedFiles): void {
  for (const [path, bytes] of new Map([['', null], ...saved])) {
    if (bytes !== null) files.writeFile(PLACE + path, bytes);
    else if (!files.analyzePath(PLACE + path).exists) files.mkdir(PLACE + path, 0o700);
  }
}

function copyOnWrite(files: FileSystem): void {
  const operations = files.lookupPath(`${PLACE}/PG_VERSION`).node.stream_ops;
  const { write } = operations;
  operations.write = (stream, ...rest) => {
    const { node } = stream;
    if (node.isShared === true) {
      node.contents = new Uint8Array(node.contents as Uint8Array);
      node.isShared = false;
    }
    return write(stream, ...rest);
  };
}

function remove(files: FileSystem, folder: string): void {
  const { contents } = files.lookupPath(folder).node;
  for (const [name, { mode }] of Object.entries(contents as { readonly [name: string]: FileNode })) {
    if (files.isDir(mode)) remove(files, `${folder}/${name}`);
    else files.unlink(`${folder}/${name}`);
  }
  files.rmdir(folder);
}
