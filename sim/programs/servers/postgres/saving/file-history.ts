/** Keeps the pages of a data directory as they were at one moment, each just before it changes. */
import type { FileNode, FileSystem } from '../pglite/files.ts';
import { PLACE } from '../pglite/files.ts';

/** `BLCKSZ` */
export const PAGE_BYTES = 8_192;
const FILE_MODE = 0o600;
/** The rows or entries of a relation are in its main file. The others map its free space and visibility. */
export const MAIN_FILE = /\/\d+$/;
const RELATION_FILE = /\/\d+(_\w+)?$/;

interface KeptFile {
  /** Null: the file did not exist. */
  readonly size: number | null;
  /** Invariant: each other page below `size` is still in the file. */
  readonly pages: Map<number, Uint8Array>;
  /** PostgreSQL empties the file of a dropped relation, and removes it at a later checkpoint. */
  wasEmptied: boolean;
}

/** By the top folder of their data directory. */
const histories = new WeakMap<FileNode, Set<FileHistory>>();
const watched = new WeakSet<FileSystem>();
/** The files of dropped relations that were put back. A checkpoint must not remove them. */
const revived = new WeakSet<FileNode>();

/** The data directory must be in place for each call. Paths are relative to that directory. */
export class FileHistory {
  readonly #files: FileSystem;
  readonly #top: FileNode;
  readonly #covers: RegExp;
  readonly #kept = new Map<string, KeptFile>();

  constructor(files: FileSystem, covers: RegExp) {
    this.#files = files;
    this.#top = files.lookupPath(PLACE).node;
    this.#covers = covers;
    if (!watched.has(files)) watch(files);
    histories.set(this.#top, (histories.get(this.#top) ?? new Set<FileHistory>()).add(this));
  }

  /** Runs `work`, and undoes all that it has done to files. Other histories notice nothing. */
  static undoing<T>(files: FileSystem, work: () => T): T {
    const top = files.lookupPath(PLACE).node;
    const others = histories.get(top) ?? new Set();
    histories.delete(top);
    const history = new FileHistory(files, /^/);
    try {
      return work();
    } finally {
      history.#writeBack(() => false);
      histories.set(top, others);
    }
  }

  end(): void {
    histories.get(this.#top)!.delete(this);
  }

  /** Call it before the bytes in this range change, or before the file is created. */
  keep(path: string, from: number, to: number): KeptFile | undefined {
    if (!this.#covers.test(path)) return undefined;
    const node = nodeAt(this.#top, path);
    const kept = this.#kept.get(path) ?? {
      size: node?.usedBytes ?? null,
      pages: new Map(),
      wasEmptied: false,
    };
    this.#kept.set(path, kept);
    const end = Math.min(to, kept.size ?? 0);
    for (let page = Math.floor(from / PAGE_BYTES); page * PAGE_BYTES < end; page += 1)
      if (!kept.pages.has(page)) kept.pages.set(page, pageIn(node, page)!.slice());
    return kept;
  }

  get hasChanges(): boolean {
    return this.#kept.size > 0;
  }

  /** The files that were written, made or removed since. */
  get paths(): readonly string[] {
    return [...this.#kept.keys()];
  }

  /** The pages that were written, cut off or added since. */
  *touched(): Generator<readonly [path: string, page: number]> {
    for (const [path, { size, pages }] of this.#kept) {
      for (const page of pages.keys()) yield [path, page];
      const end = nodeAt(this.#top, path)?.usedBytes ?? 0;
      for (let at = size ?? 0; at < end; at += PAGE_BYTES) yield [path, Math.floor(at / PAGE_BYTES)];
    }
  }

  pageThen(path: string, page: number): Uint8Array | undefined {
    const kept = this.#kept.get(path);
    if (kept !== undefined && page * PAGE_BYTES >= (kept.size ?? 0)) return undefined;
    return kept?.pages.get(page) ?? this.pageNow(path, page);
  }

  pageNow(path: string, page: number): Uint8Array | undefined {
    return pageIn(nodeAt(this.#top, path), page);
  }

  putBack(): void {
    // The next checkpoint of a backend that has written the file of a relation would panic without it.
    this.#writeBack((path) => RELATION_FILE.test(path));
    // Within `undoing`, the files will be as they were before, so the kept pages are still needed.
    if (!histories.get(this.#top)!.has(this)) return;
    for (const [path, { size, wasEmptied }] of this.#kept)
      if (wasEmptied && size !== null && MAIN_FILE.test(path)) revived.add(nodeAt(this.#top, path)!);
    this.#kept.clear();
  }

  /** @param staysEmpty whether a newer file is emptied, and not removed */
  #writeBack(staysEmpty: (path: string) => boolean): void {
    for (const [path, { size, pages }] of this.#kept) {
      const known = nodeAt(this.#top, path);
      if (size === null && known === undefined) continue;
      if (size === null && !staysEmpty(path)) {
        this.#files.unlink(`${PLACE}/${path}`);
        continue;
      }
      const node = known ?? this.#files.create(`${PLACE}/${path}`, FILE_MODE);
      for (const history of histories.get(this.#top)!) history.keep(path, size ?? 0, node.usedBytes);
      cut(node, size ?? 0);
      for (const [page, bytes] of pages)
        node.stream_ops.write({ node, shared: {} }, bytes, 0, bytes.length, page * PAGE_BYTES);
    }
  }
}

/** The names in a folder of the data directory that is in place. */
export function namesIn(files: FileSystem, folder: string): string[] {
  return Object.keys(files.lookupPath(`${PLACE}/${folder}`).node.contents);
}

function nodeAt(top: FileNode, path: string): FileNode | undefined {
  let node: FileNode | undefined = top;
  for (const name of path.split('/')) node = (node?.contents as Record<string, FileNode> | undefined)?.[name];
  return node;
}

function pageIn(node: FileNode | undefined, page: number): Uint8Array | undefined {
  const from = page * PAGE_BYTES;
  if (node === undefined || from >= node.usedBytes) return undefined;
  // Emscripten keeps some files as signed bytes.
  const { buffer, byteOffset } = node.contents as Uint8Array;
  return new Uint8Array(buffer, byteOffset + from, Math.min(PAGE_BYTES, node.usedBytes - from));
}

/** Emscripten's own `truncate` would copy all that remains. */
function cut(node: FileNode, size: number): void {
  if (size >= node.usedBytes) return;
  const bytes = node.contents as Uint8Array;
  if (node.isShared === true) node.contents = bytes.slice(0, size);
  else bytes.fill(0, size, node.usedBytes);
  node.usedBytes = size;
}

/** All nodes of one kind share their operations, so these hooks see every change. */
function watch(files: FileSystem): void {
  watched.add(files);
  const keep = (folder: FileNode, name: string, from: number, to: number): KeptFile[] => {
    let [top, path] = [folder, name];
    while (!histories.has(top) && top.parent !== top) [top, path] = [top.parent, `${top.name}/${path}`];
    // A directory that is not in place changes only when it is removed.
    if (!histories.has(top) || top !== nodeAt(files.root, PLACE.slice(1))) return [];
    return [...histories.get(top)!].flatMap((history) => history.keep(path, from, to) ?? []);
  };
  const folder = files.lookupPath(PLACE).node;
  const file = nodeAt(folder, 'PG_VERSION')!;
  before(file.stream_ops, 'write', ({ node }, _bytes, _offset, length, position) =>
    keep(node.parent, node.name, position, position + length),
  );
  before(file.node_ops, 'setattr', (node, { size }) => {
    if (size === undefined) return;
    for (const kept of keep(node.parent, node.name, size, node.usedBytes)) kept.wasEmptied ||= size === 0;
  });
  before(folder.node_ops, 'mknod', (parent, name, mode) => files.isDir(mode) || keep(parent, name, 0, 0));
  before(folder.node_ops, 'unlink', (parent, name) => keep(parent, name, 0, Infinity));
  before(folder.node_ops, 'rename', (node, parent, name) => {
    if (files.isDir(node.mode)) return;
    keep(node.parent, node.name, 0, Infinity);
    keep(parent, name, 0, Infinity);
  });
  const unlink = files.unlink.bind(files);
  files.unlink = (path) => {
    const node = path.startsWith(PLACE) ? nodeAt(files.root, path.slice(1)) : undefined;
    if (node === undefined || !revived.has(node)) unlink(path);
  };
}

function before<Operations, Name extends keyof Operations>(
  operations: Operations,
  name: Name,
  hook: Operations[Name],
): void {
  type Operation = (...args: unknown[]) => unknown;
  const original = operations[name] as Operation;
  (operations[name] as Operation) = (...args) => {
    (hook as Operation)(...args);
    return original(...args);
  };
}
