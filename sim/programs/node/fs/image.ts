/**
 * The initial files of a machine: the program's project, as on the real disk, and the usual empty folders.
 * Like a container image it is read-only and the same on every machine, so times, owners and permissions are
 * not those of the checkout.
 */
import { Buffer } from 'node:buffer';
import type { Stats } from 'node:fs';
import { lstatSync, readdirSync, readlinkSync } from 'node:fs';
import * as system from 'node:path';
import { heartbeat } from '../../../heartbeat.ts';
import { dirname, relative } from 'node:path/posix';
import { isEnvFile, noteEnvFile } from '../../../platform/env-files.ts';
import { isIn, realPath, slashed } from '../../../platform/real-paths.ts';
import type { Project } from '../../checkout/project.ts';
import { readPart, realFile } from '../../checkout/real-files.ts';
import { isListed } from '../../checkout/spelling.ts';
import { reportRead } from '../../load/marked.ts';
import { noteFile } from '../../load/run-files.ts';
import type { Machine } from '../../program/machine.ts';
import type { Notes } from './notes.ts';
import { newNotes } from './notes.ts';

export interface ImageEntry {
  readonly size: number;
  readonly id: number;
  readonly notes: Notes;
}

/** Folders that exist on every machine. */
const usual = [
  ...['/', '/app', '/data', '/etc', '/home', '/mnt', '/opt', '/root', '/run', '/srv', '/tmp', '/usr', '/var'],
  ...['/var/cache', '/var/lib', '/var/log', '/var/run', '/var/tmp'],
  ...['/dev', '/proc', '/proc/sys', '/proc/sys/kernel'],
  // Also without a mount: a machine may have packages above the checkout that no program uses.
  ...['/links', '/node_modules', '/outside'],
];

/** These files contain the name of the machine. */
const ofHost = ['/etc/hostname', '/proc/sys/kernel/hostname'];
const devices = ['/dev/null', '/dev/stdin', '/dev/stdout', '/dev/stderr'];
/** The file managers of macOS and Windows leave these. */
const litter = ['.DS_Store', 'Thumbs.db'];

/** The creation time of everything in the image: 1 January 2024. */
const MADE_MS = 1_704_067_200_000;
/** Ids of the image's files start here, so that they differ from those of the disk. */
const FIRST_ID = 2 ** 40;

export class Image {
  readonly #project: Project;
  readonly #main: string;
  readonly #hideEnvFiles: boolean;
  /** The env files that are links, by the real path of their target. */
  readonly #envLinks = new Map<string, string>();
  readonly #folders = new Set(usual);
  /** A cache for one boot, during which files do not change. */
  readonly #known = new Map<string, ImageEntry | null>();
  /** Files that are not as on the real disk. */
  readonly #contents = new Map<string, Uint8Array>();

  /** @param host the name of the machine */
  constructor({ project, main, hideEnvFiles }: Machine, host: string) {
    this.#hideEnvFiles = hideEnvFiles;
    this.#project = project;
    this.#main = main;
    for (const path of ofHost) this.#contents.set(path, new TextEncoder().encode(`${host}\n`));
    for (const { shown } of project.mounts.all)
      for (let folder = shown; folder !== '/'; folder = dirname(folder)) this.#folders.add(folder);
  }

  /**
   * A scenario may tell a program the real path of a file, which then means the same file. Other paths stay.
   */
  ownPath(path: string): string {
    const { mounts } = this.#project;
    const isReal = mounts.all.some(({ real }) => isIn(path, real) && !this.#folders.has(real));
    return isReal && mounts.real(path) === null ? mounts.shown(path) : path;
  }

  /** The entry at a path, without following a symbolic link; null: there is none. */
  entry(path: string): ImageEntry | null {
    const known = this.#known.get(path);
    if (known !== undefined) return known;
    const found = this.#look(path);
    this.#known.set(path, found);
    // A search through all packages takes long here. It is no endless loop, because the files are finite.
    if (found !== null) heartbeat();
    return found;
  }

  /** In one order on every system, because the order of first looks decides the ids. */
  list(folder: string): readonly string[] {
    const real = this.#project.mounts.real(folder);
    if (real !== null)
      return readdirSync(real)
        .filter((name) => !this.#isHidden(`${real}/${name}`))
        .sort();
    const prefix = folder === '/' ? '/' : `${folder}/`;
    return [...this.#folders, ...devices, ...ofHost]
      .filter((path) => path.startsWith(prefix) && path !== folder && !path.includes('/', prefix.length))
      .map((path) => path.slice(prefix.length));
  }

  /**
   * A copy of up to `length` bytes of a file.
   * @param into memory for that many, which it may use
   */
  read(path: string, offset: number, length: number, into?: Uint8Array): Uint8Array {
    const bytes = Math.min(length, (this.entry(path)?.size ?? 0) - offset);
    if (bytes <= 0) return new Uint8Array();
    const real = this.#project.mounts.real(path);
    if (real !== null) this.#noteIfEnvFile(this.#envLinks.get(real) ?? real);
    const content = this.#contents.get(path);
    if (content !== undefined) return content.slice(offset, offset + bytes);
    reportRead(real!);
    noteFile(real!);
    return readPart(real!, offset, into?.subarray(0, bytes) ?? new Uint8Array(bytes));
  }

  #look(path: string): ImageEntry | null {
    const id = FIRST_ID + this.#known.size;
    const link = (target: string): ImageEntry => ({
      size: Buffer.byteLength(target),
      id,
      notes: { ...newNotes('link', 0o777, MADE_MS), target },
    });
    const folder = (): ImageEntry => ({ size: 0, id, notes: newNotes('folder', 0o755, MADE_MS) });
    // Stacks call the project so, also in a workspace.
    if (path === '/app' && this.#project.shown !== path) return link(this.#project.shown);
    if (this.#folders.has(path)) return folder();
    if (devices.includes(path)) return { size: 0, id, notes: newNotes('device', 0o666, MADE_MS) };
    if (ofHost.includes(path))
      return { size: this.#contents.get(path)!.length, id, notes: newNotes('file', 0o644, MADE_MS) };
    const real = this.#project.mounts.real(path);
    if (real !== null && this.#isEmptied(real))
      return { size: 0, id, notes: newNotes('file', 0o644, MADE_MS) };
    const found = real === null || this.#isHidden(real) ? null : statsOf(real);
    if (real === null || found === null) return null;
    if (found.isDirectory()) return folder();
    if (found.isSymbolicLink()) {
      if (isEnvFile(real)) this.#envLinks.set(withoutLinks(real), real);
      return link(this.#targetOf(path, real));
    }
    if (!found.isFile()) return null;
    const { size, isExecutable, converted } = realFile(real, found, this.#main);
    if (converted !== null) this.#contents.set(path, converted);
    return { size, id, notes: newNotes('file', isExecutable ? 0o755 : 0o644, MADE_MS) };
  }

  #noteIfEnvFile(real: string): void {
    if (isEnvFile(real)) noteEnvFile(real);
  }

  #isHidden(real: string): boolean {
    return this.#hideEnvFiles && isEnvFile(real);
  }

  /**
   * Many programs refuse to start without `.env`, so they find an empty one on every machine. Beside
   * `.env.js`, they do not: `require('./.env')` would load the empty file.
   */
  #isEmptied(real: string): boolean {
    if (!real.endsWith('/.env') || !this.#isHidden(real)) return false;
    return !['js', 'ts', 'json'].some((ending) => statsOf(`${real}.${ending}`) !== null);
  }

  /** A link to a mounted file is relative. On Windows, npm writes the whole real path into it. */
  #targetOf(path: string, real: string): string {
    const { mounts } = this.#project;
    const written = readlinkSync(real);
    const target = slashed(system.resolve(system.dirname(real), written));
    const shown = mounts.mounted(target) ?? mounts.mounted(withoutLinks(target));
    return shown === null ? slashed(written) : relative(dirname(path), shown) || '.';
  }
}

/** Null: Linux would not find it. */
function statsOf(real: string): Stats | null {
  const name = real.slice(real.lastIndexOf('/') + 1);
  if (litter.includes(name) || name !== system.basename(real)) return null;
  const found = lstatSync(real, { throwIfNoEntry: false });
  return found !== undefined && isListed(real) ? found : null;
}

function withoutLinks(real: string): string {
  try {
    return realPath(real);
  } catch {
    return real;
  }
}
