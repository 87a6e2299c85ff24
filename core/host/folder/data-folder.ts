/**
 * A replica's folder: its identity, the number of its starts, the peers that it knows, and the log
 * (core/wal).
 *
 * | file | holds |
 * |---|---|
 * | `identity.json` | format version, cluster, replica id, and a random *instance* |
 * | `boots.json` | how often a replica started here, marks of its last starts, the number and addresses of its group's founders, whether the log was ever durable, and `Settings` |
 * | `peers.json` | the instance of each known peer, by id |
 * | `known.json` | the last start of each peer, and how far its log had come (peer-memory.ts) |
 * | `joined.json` | of a replica that joined a group: its id, and where the members were (join.ts) |
 * | `lock` | the process that uses the folder (lock-file.ts) |
 *
 * Each file is written under a temporary name, synced and renamed. In a new folder `identity.json` is written
 * last: if it exists, the others do.
 */
import { randomInt, randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { levels, ownLevel } from '../../level.ts';
import type { Disk } from '../../ports.ts';
import { isObject, jsonIn } from '../../text/plain-data.ts';
import { segmentsAmong } from '../../wal/file-names.ts';
import { syncFolder, syncParents } from './durable-folder.ts';
import { errorOfBan } from './folder-bans.ts';
import type { Ban } from './folder-bans.ts';
import { requireFit } from './folder-fit.ts';
import type { Founding } from './folder-fit.ts';
import { adviceAfter } from './disk-advice.ts';
import type { Start } from '../network/handshake.ts';
import { HostError, systemCode } from '../host-error.ts';
import { LockFile } from './lock-file.ts';
import { fileMode, makeOwnFolder } from './owner-only.ts';

/**
 * The highest format that this release opens. The files are the same in all formats. A folder's format is the
 * lowest level (core/level.ts) of a release that understands its log, so a group can go back to an older
 * release until it has used something newer.
 */
export const folderFormat = ownLevel;
/** How many starts a folder remembers. */
const startsKept = 32;

interface Identity {
  readonly format: number;
  readonly cluster: string;
  readonly replica: number;
  readonly instance: string;
}

/** What a folder remembers of how its replica is run. Older releases keep these fields, and ignore them. */
export interface Settings {
  /** The absolute path that `serve --machine` was given last. */
  readonly machineFile?: string | undefined;
  /** Without TLS, callers need the user's secret. It is missing in a group that an older release began. */
  readonly ownerOnly?: boolean;
}

/** `boots.json`. Older folders have the first field alone, until they are opened. */
interface Boots extends Settings {
  readonly boots: number;
  /** The last starts, this one included. Starts of older versions are missing. */
  readonly starts?: readonly Start[];
  /** How many replicas founded the group; 0: this one joined it. */
  readonly replicas?: number;
  /** The founders' addresses at the last start. */
  readonly peers?: readonly string[];
  /** The log was durable once, so it must exist. */
  readonly log?: boolean;
  /** The evidence of a ban. The folder is never used again, also by older versions. */
  readonly old?: string;
  /** The kind of that ban. Older versions know only old copies, and did not write it. */
  readonly ban?: Ban['code'];
}

/** The content of the files, with this start counted. */
interface Contents {
  readonly identity: Identity;
  readonly boots: Boots;
  readonly peers: Map<number, string>;
}

/** A folder that this process has locked. */
export class DataFolder {
  readonly path: string;
  /** Number of this start, from 1. */
  readonly boot: number;
  /** Called when a write fails that has no caller who could stop the replica. */
  onFailure: (error: HostError) => void = () => {};
  readonly #lock: LockFile;
  #identity: Identity;
  #boots: Boots;
  readonly #peers: Map<number, string>;

  private constructor(path: string, lock: LockFile, contents: Contents) {
    this.path = path;
    this.#lock = lock;
    this.#identity = contents.identity;
    this.boot = contents.boots.boots;
    this.#boots = contents.boots;
    this.#peers = contents.peers;
  }

  /** A random id, chosen when the folder was created. */
  get instance(): string {
    return this.#identity.instance;
  }

  /** The last starts in this folder. */
  get starts(): readonly Start[] {
    return this.#boots.starts ?? [];
  }

  /**
   * Opens or creates the folder of a replica, and counts the start.
   * @throws HostError `FOLDER_…`. A folder of another replica or group is not changed
   */
  static open(path: string, cluster: string, replica: number, founding: Founding): DataFolder {
    try {
      makeOwnFolder(path);
      const lock = LockFile.take(path);
      try {
        return new DataFolder(path, lock, openLocked(path, cluster, replica, founding));
      } catch (error) {
        lock.release();
        throw error;
      }
    } catch (error) {
      if (error instanceof HostError) throw error;
      throw unusable(path, error);
    }
  }

  /**
   * Checks that a log that was durable still exists. With an empty log the replica could vote against entries
   * that it has acknowledged.
   * @param log the folder of the log, on `disk`
   * @throws HostError `FOLDER_DAMAGED`
   */
  requireLog(disk: Pick<Disk, 'list'>, log: string): void {
    if (this.#boots.log !== true) return;
    let names: readonly string[];
    try {
      names = disk.list(log);
    } catch (error) {
      throw unusable(join(this.path, log), error);
    }
    if (segmentsAmong(names).length > 0) return;
    throw new HostError(
      'FOLDER_DAMAGED',
      `${join(this.path, log)} has lost the log of this replica.`,
      'Restore the newest files, not an older copy. Without them this replica cannot take part again; the others continue as long as they are a majority.',
    );
  }

  /**
   * The log is durable, and required from now on. Called before any message that depends on it is sent.
   * @throws HostError `FOLDER_UNUSABLE`
   */
  rememberLog(): void {
    if (this.#boots.log !== true) this.remember({ log: true });
  }

  get settings(): Settings {
    return this.#boots;
  }

  /** @throws HostError `FOLDER_UNUSABLE` */
  remember(change: Partial<Boots>): void {
    const boots: Boots = { ...this.#boots, ...change };
    writeDurably(this.path, 'boots.json', boots);
    this.#boots = boots;
  }

  /**
   * Refuses all later starts in this folder.
   * @param warn hears if that cannot be written. The next start then finds the same evidence
   * @returns the error that they get
   */
  ban(ban: Ban, warn: (line: string) => void): HostError {
    try {
      writeDurably(this.path, 'boots.json', { ...this.#boots, old: ban.text, ban: ban.code });
    } catch (error) {
      warn((error as HostError).message);
    }
    return errorOfBan(this.path, ban);
  }

  get format(): number {
    return this.#identity.format;
  }

  /**
   * The log gets an entry of this level, so older releases must not use this folder. Called before that entry
   * is written, and before any message that depends on it is sent.
   * @throws HostError `FOLDER_UNUSABLE`
   */
  raiseFormat(level: number): void {
    if (this.#identity.format >= level) return;
    const identity: Identity = { ...this.#identity, format: level };
    writeDurably(this.path, 'identity.json', identity);
    this.#identity = identity;
  }

  /**
   * Whether a peer's instance is the known one. The first instance of an id is remembered, durably. If that
   * fails, `onFailure` stops the replica before it handles a message of the peer.
   */
  recognises(peer: number, instance: string): boolean {
    const known = this.#peers.get(peer);
    if (known !== undefined) return known === instance;
    this.#peers.set(peer, instance);
    try {
      writeDurably(this.path, 'peers.json', Object.fromEntries(this.#peers));
    } catch (error) {
      this.onFailure(error as HostError);
    }
    return true;
  }

  /** Replicas whose folder is known. */
  get met(): readonly number[] {
    return [...this.#peers.keys()];
  }

  release(): void {
    this.#lock.release();
  }
}

/**
 * Makes the folder of a replica whose log is there already (restore.ts). Its group has changed its members.
 */
export function makeFolder(
  path: string,
  cluster: string,
  replica: number,
  format: number,
  settings: Settings,
): void {
  const boots: Boots = { boots: 1, replicas: 0, log: true, ...settings };
  writeDurably(path, 'boots.json', boots);
  const identity: Identity = { format, cluster, replica, instance: randomUUID() };
  syncParents(path);
  writeDurably(path, 'identity.json', identity);
}

function openLocked(path: string, cluster: string, replica: number, founding: Founding): Contents {
  const found = readJson(path, 'identity.json') as Partial<Identity> | null;
  if (found === null) requireNew(path, founding.peers.length === 0);
  else if (typeof found.format !== 'number' || typeof found.instance !== 'string') {
    throw damaged(path, 'identity.json');
  }
  const before: Boots = found === null ? { boots: 0, ownerOnly: founding.isOpen !== true } : bootsOf(path);
  const peers = new Map<number, string>();
  for (const [id, known] of Object.entries((readJson(path, 'peers.json') ?? {}) as Record<string, unknown>)) {
    if (typeof known !== 'string') throw damaged(path, 'peers.json');
    peers.set(Number(id), known);
  }
  if (found !== null) {
    const owner = {
      ...(found as Identity),
      founders: before.replicas,
      peers: before.peers,
      met: [...peers.keys()],
    };
    requireFit(path, owner, { cluster, replica, ...founding }, folderFormat);
  }
  if (before.old !== undefined)
    throw errorOfBan(path, { code: before.ban ?? 'FOLDER_OLD', text: before.old });
  const start = { boot: before.boots + 1, mark: randomInt(2 ** 32) };
  const starts = [...(before.starts ?? []), start].slice(-startsKept);
  const boots: Boots = {
    ...before,
    boots: start.boot,
    starts,
    replicas: founding.peers.length,
    peers: founding.peers,
  };
  writeDurably(path, 'boots.json', boots);
  if (found !== null) return { identity: found as Identity, boots, peers };
  const identity = { format: levels.first, cluster, replica, instance: randomUUID() };
  syncParents(path);
  writeDurably(path, 'identity.json', identity);
  return { identity, boots, peers };
}

/**
 * Checks that a replica that joins a group can use this folder.
 * @param write is called while the folder is locked
 * @throws HostError `FOLDER_…`
 */
export function requireUsable(path: string, write?: () => void): void {
  try {
    makeOwnFolder(path);
    const lock = LockFile.take(path);
    try {
      if (readJson(path, 'identity.json') !== null) {
        throw new HostError(
          'FOLDER_DAMAGED',
          `${path} belongs to a replica, but has no joined.json.`,
          'If that replica founded its group, start it with its id and the list of peers. Otherwise remove it from the group, and let a new one join in an empty folder.',
        );
      }
      requireNew(path, true);
      write?.();
    } finally {
      lock.release();
    }
  } catch (error) {
    throw error instanceof HostError ? error : unusable(path, error);
  }
}

/** File systems put these at the root of a new volume: ext4, ZFS, NetApp's NFS, NTFS and those of macOS. */
const namesOfVolumes: ReadonlySet<string> = new Set([
  'lost+found',
  '.zfs',
  '.snapshot',
  'System Volume Information',
  '$RECYCLE.BIN',
  '.fseventsd',
  '.Spotlight-V100',
  '.Trashes',
]);

/** The names in a folder, without those that belong to its file system. */
export function contentsOf(path: string): readonly string[] {
  return readdirSync(path).filter((name) => !namesOfVolumes.has(name));
}

/**
 * A folder without an identity must be empty. Otherwise a log that lost its identity would be used by a new
 * replica.
 */
function requireNew(path: string, joins: boolean): void {
  const isOfFirstStart = (name: string): boolean =>
    name === 'joined.json'
      ? joins && (readJson(path, 'boots.json') as Boots | null)?.log !== true
      : /^(lock|boots\.json|.*\.aside)/.test(name);
  const strange = contentsOf(path).filter((name) => !isOfFirstStart(name));
  if (strange.length === 0) return;
  throw new HostError(
    'FOLDER_DAMAGED',
    `${path} contains "${strange[0]}" but no identity.json: it is not a replica's folder, or has lost its identity.`,
    'Choose an empty folder, or restore identity.json.',
  );
}

function bootsOf(path: string): Boots {
  const found = (readJson(path, 'boots.json') ?? {}) as Partial<Boots>;
  const { boots, log = false, replicas = 0, starts = [], peers = [] } = found;
  const areCounts = [boots, replicas + 1].every(
    (count) => Number.isSafeInteger(count) && (count as number) >= 1,
  );
  if (!areCounts || typeof log !== 'boolean' || !Array.isArray(starts) || !Array.isArray(peers))
    throw damaged(path, 'boots.json');
  return found as Boots;
}

export function unusable(path: string, error: unknown): HostError {
  return new HostError(
    'FOLDER_UNUSABLE',
    `${path} cannot be created, read or written (${systemCode(error)}).`,
    adviceAfter(error),
  );
}

function damaged(path: string, name: string): HostError {
  return new HostError(
    'FOLDER_DAMAGED',
    `${join(path, name)} is missing or invalid.`,
    'Restore it, or replace this replica.',
  );
}

/** @returns null if the file does not exist */
function readJson(path: string, name: string): unknown {
  let text: string;
  try {
    text = readFileSync(join(path, name), 'utf8');
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return null;
    throw error;
  }
  const value = jsonIn(text);
  if (isObject(value)) return value;
  throw damaged(path, name);
}

/** @throws HostError `FOLDER_UNUSABLE` */
export function writeDurably(path: string, name: string, value: unknown): void {
  const aside = join(path, `${name}.aside`);
  try {
    writeFileSync(aside, `${JSON.stringify(value)}\n`, { flush: true, mode: fileMode });
    renameSync(aside, join(path, name));
    syncFolder(path);
  } catch (error) {
    throw unusable(path, error);
  }
}
