/**
 * A simulated disk, and what a system must survive on it.
 *
 * **Written is not durable.** `append` and `truncate` change the page cache, which readers see at once. Only
 * an fsync that *started after* a write makes it durable, and only when it completes. Bytes appended while it
 * runs wait for the next one. Real kernels promise no more.
 *
 * **Names are not durable either.** A created, renamed or removed file, and a new folder, is only in the page
 * cache until an fsync of its folder completes that started after the change. Syncing the file does not keep
 * its name. Systems that forget the folder lose whole files (Pillai and others, "All file systems are not
 * created equal", OSDI 2014).
 *
 * **A crash of the process** loses nothing, because the page cache is the kernel's. What was not durable
 * still is not, but the next boot can read it. If a recovery relies on it, the next power cut exposes the
 * mistake. Fsyncs in flight end with the process, without a result.
 *
 * **A power cut** loses or tears data. Each 512-byte sector that was not durable survives or not,
 * independently, because drives reorder. A lost sector holds zeros or old garbage. The file's length may
 * survive its bytes, so a hole can lie inside a file; or the file is shorter than what was written. Durable
 * bytes of a sector stay. Of the changes to names, a prefix survives, as in a journal, or with
 * `DiskPlan.reordersNames` any subset. What is there after the cut is durable.
 *
 * **Disks of ordinary programs are kinder** (`DiskPlan.tears`): of appended data only the end is lost, so a
 * file has no holes. Linux's usual file systems write data before the new length of its file (ext4 with
 * `data=ordered`), and many programs rely on it. They also write back by themselves (`DiskPlan.writeBackUs`):
 * all of a file is durable that long after its oldest change that no fsync covered, and so is a name. Only a
 * power cut can tell, so write-back needs no event. And unless they reorder names, an fsync of a file commits
 * the journal up to the change that gave the file its name, as on ext4: new-names.ts.
 *
 * **Overwritten durable bytes** are the old or the new ones after a power cut: overwrites.ts.
 *
 * **An fsync takes time**, drawn from the plan. A fault may stall it for longer than an election. Several may
 * be in flight, and may complete in any order. Every fsync uses the same number of draws, so that a stall
 * does not change later ones.
 *
 * **An fsync may fail** (EIO) during a fault. What it should have covered stays readable, but no later fsync
 * of that file makes it durable: kernels mark such pages clean, and the next fsync reports success anyway
 * (Rebello and others, "Can Applications Recover from fsync Failures?", ATC 2020). Only bytes that are
 * written again can become durable.
 *
 * **Reads and writes may fail or hang** during a fault: io-faults.ts.
 *
 * **The disk may be full** (ENOSPC): an append writes what fits, and fails; nothing new can be created. Space
 * returns when the fault ends. With `DiskPlan.freesSpace` it is as on Linux: an empty file needs no room,
 * and a file gives its room back when it is truncated, or has neither a name nor a handle any more.
 *
 * **Durable data may be damaged** on hosts that the plan names: damage.ts. Elsewhere durable bytes never
 * change, and a name never leads to another file's bytes. Using a handle of an earlier boot throws an error,
 * because that would be a bug of the world.
 */
import { DiskError } from '../../core/ports.ts';
import type { Disk, DiskEntry, FileHandle, Random } from '../../core/ports.ts';
import { byCodeUnit } from '../../core/text/by-code-unit.ts';
import { misdirect, rot, SavedFiles } from './damage.ts';
import type { Damage, Damageable, DamageKind } from './damage.ts';
import { IoFaults } from './io-faults.ts';
import type { IoErrors } from './io-faults.ts';
import type { DiskContents, LostEnd } from './losses.ts';
import { NamesInAnyOrder } from './names-in-any-order.ts';
import { NamesInOrder } from './names-in-order.ts';
import { applyChange, folderOf, isIn, namesAtFirst } from './names.ts';
import type { FolderNode, NameChange, NameDurability, Names } from './names.ts';
import { NewNames } from './new-names.ts';
import { keepSectors, Overwrites, restoreSector, sectorBytes } from './overwrites.ts';
import type { Sectors } from './overwrites.ts';
import { digestOfData } from '../digest.ts';
import { delayTable, drawFrom } from '../random/distributions.ts';
import type { DelayTable, Words } from '../random/distributions.ts';
import type { FileView } from '../inspect.ts';
import type { DelaySpec, DiskPlan } from '../plan.ts';
import type { ProgramDisk } from './program-disk.ts';

/** Files start small, because many stay small. The first growth is large enough for a log of some seconds. */
const BYTES_AT_FIRST = 1024;
const BYTES_GROWN = 32_768;

const noDelay: DelaySpec = { minUs: 0, maxUs: 0, tailPpm: 0, tailMaxUs: 0 };

export interface DiskHooks {
  /** Virtual time, in microseconds. */
  nowUs(): number;
  /**
   * An fsync was started; call `complete(request)` at `doneAtUs`.
   * @param path the file, or the folder for a sync of names
   * @param length how many bytes of the file it covers; 0 for a folder
   */
  fsyncStarted(request: number, doneAtUs: number, path: string, length: number): void;
  /** The time of an fsync in flight has changed: also call `complete(request)` at `doneAtUs`. */
  fsyncMoved(request: number, doneAtUs: number): void;
  /** The disk is full and refused to write to this file. */
  refused(path: string, error: DiskError): void;
  /** A read or a write has failed with EIO. */
  failed?(path: string, call: IoErrors['call']): void;
  /** A file or a folder was renamed or removed. */
  renamed?(): void;
}

export interface FsyncOutcome {
  /** As the process gave it. */
  readonly token: number;
  readonly path: string;
  /** How many bytes of the file are durable now; 0 for a folder. */
  readonly length: number;
  readonly folder: boolean;
  readonly error: DiskError | null;
}

/**
 * The content of a file, without its name. A renamed file keeps its node, and so does a removed one that is
 * still open.
 */
class FileNode implements FolderNode {
  readonly id: number;
  notes: DiskEntry['notes'] | null = null;
  bytes: Uint8Array = new Uint8Array(BYTES_AT_FIRST);
  length = 0;
  /** `bytes[0, durable)` is durable. */
  durable = 0;
  /** The durable content, if it is more than `bytes[0, durable)` because a truncation is not durable yet. */
  image: Uint8Array | null = null;
  /** How often the file was truncated, and how often before the newest fsync that completed. */
  truncations = 0;
  truncationsSynced = 0;
  /** Bytes that the log's last fsync but one covered. Only tracked if damage is planned, otherwise 0. */
  settled = 0;
  /** After a failed fsync, bytes from here on cannot become durable. `null`: none has failed. */
  lostFrom: number | null = null;
  /** Durable bytes that were overwritten; `null` for none. */
  overwrites: Overwrites | null = null;
  /** The newest fsync that has completed, by its number. */
  syncedBy = 0;
  /** The number of the latest change that gave it a name: its creation, a link or a rename. */
  namedBy = 0;
  /** When write-back makes it durable; Infinity: it has no change that waits for that. */
  writtenBackAtUs = Infinity;
  /** What the latest power cut has taken from its end. */
  lostEnd: LostEnd | undefined;

  constructor(id: number) {
    this.id = id;
  }
}

interface Request extends FsyncOutcome {
  readonly number: number;
  readonly node: FileNode | null;
  /** The content when it started, kept only if the file has been truncated since. */
  content: Uint8Array | null;
  /** Sectors that it covers and that have been overwritten since it started. */
  since: Sectors | null;
  /** How many of the covered bytes no truncation has removed since it started. */
  kept: number;
  readonly truncations: number;
  /** Null for a file. */
  readonly makeNamesDurable: (() => void) | null;
  /** How many changes to names there had been when it started. */
  readonly changes: number;
  /** `namedBy` of its file when it started. */
  readonly namedBy: number;
  /** `bytesWritten` of the disk when it started. */
  readonly written: number;
  /** When it completes without a stall. */
  readonly dueUs: number;
  /** A stall delays it until then. */
  heldUntilUs: number;
}

/** The disk of one host. It lives as long as the host and survives its boots; each boot mounts it anew. */
export class SimDisk {
  private readonly fsyncDelay: DelayTable;
  private readonly random: Words;
  private readonly tears: Words;
  private readonly hooks: DiskHooks;
  /** As readers see it. */
  private readonly cached = namesAtFirst<FileNode>();
  readonly durability: NameDurability<FileNode>;
  /** Null unless this is the disk of an ordinary program, which is the one that has write-back. */
  readonly newNames: NewNames | null;
  /** Whether an fsync of a file makes its name durable, too. */
  readonly keepsNewNames: boolean;
  private readonly syncsNewNames: boolean;
  private changesMade = 0;
  private readonly inFlight: Request[] = [];
  private requestsMade = 0;
  private stalledUntilUs = 0;
  private mounted: MountedDisk | null = null;
  bytesWritten = 0;
  /** `bytesWritten` at the start of the newest fsync of any file that has completed. */
  bytesSynced = 0;
  /** The number of faults that make fsyncs fail, and the limits on free space. */
  private failing = 0;
  private room = Infinity;
  private fillings = 0;
  /** Whether a fault that has filled the disk expects its process to stop. */
  private isFillingFatal = false;
  /** With `freesSpace`: how many bytes all files together may have. */
  private capacity = Infinity;
  /**
   * Part of the paths that may rot at once. Null: this disk is never damaged, so nothing is kept for that.
   */
  private readonly rotsAtOnce: string | null;
  private readonly leavesHoles: boolean;
  private readonly writeBackUs: number | undefined;
  readonly freesSpace: boolean;
  readonly ioFaults: IoFaults;
  private readonly savedFiles: SavedFiles | null;
  /** See `ProgramDisk.spare`. */
  isSpared = false;
  /** Rises when a file is renamed or removed, and when names become durable. */
  reshapings = 0;
  isDamagedSinceMount = false;

  /**
   * @param fsync how long an fsync takes
   * @param random the stream for the duration of fsyncs
   * @param tears the stream for power cuts. It is separate, so that the number of torn sectors does not
   *   change later fsyncs
   * @param rotsAtOnce if damage is planned: files whose path contains this text may be damaged as soon as
   *   they are durable (none if it is empty)
   * @param leavesHoles whether a power cut loses any sectors of appended data, or only its end
   */
  constructor(
    fsync: DelaySpec,
    random: Words,
    tears: Words,
    hooks: DiskHooks,
    rotsAtOnce: string | null = null,
    leavesHoles = true,
    {
      writeBackUs,
      freesSpace = false,
      reordersNames = false,
      damagesSavedFiles = false,
      syncsNewNames = false,
    }: Partial<DiskPlan> = {},
  ) {
    this.fsyncDelay = delayTable(fsync);
    this.random = random;
    this.tears = tears;
    this.hooks = hooks;
    this.rotsAtOnce = rotsAtOnce;
    this.leavesHoles = leavesHoles;
    this.writeBackUs = writeBackUs;
    this.freesSpace = freesSpace;
    this.ioFaults = new IoFaults(() => hooks.nowUs());
    this.savedFiles = damagesSavedFiles && rotsAtOnce !== null ? new SavedFiles() : null;
    this.durability = reordersNames ? new NamesInAnyOrder(this.cached) : new NamesInOrder();
    this.newNames = writeBackUs === undefined ? null : new NewNames(this.cached);
    this.keepsNewNames = this.newNames !== null && !reordersNames;
    this.syncsNewNames = syncsNewNames;
  }

  get fsyncsInFlight(): number {
    return this.inFlight.length;
  }

  /** The files as readers see them, by path in code unit order. */
  view(): FileView[] {
    for (const node of this.cached.files.values()) this.writeBack(node);
    return [...this.cached.files]
      .map(([path, { length, durable }]) => ({ path, bytes: length, durable }))
      .sort((a, b) => byCodeUnit(a.path, b.path));
  }

  /** A copy of all names and bytes as readers see them. */
  contents(): DiskContents {
    const { folders, files } = this.cached;
    return new Map(
      [...folders, ...files].map(([path, node]) => [
        path,
        node instanceof FileNode
          ? { id: node.id, bytes: node.bytes.slice(0, node.length), lostEnd: node.lostEnd }
          : { id: node.id, bytes: null },
      ]),
    );
  }

  /** A digest of all names and bytes as readers see them. */
  digest(): number {
    const files = [...this.cached.files].sort(([a], [b]) => byCodeUnit(a, b));
    const folders = [...this.cached.folders.keys()].sort(byCodeUnit);
    return digestOfData([
      folders,
      files.map(([path, { bytes, length }]) => [path, bytes.subarray(0, length)]),
    ]);
  }

  /** The port of one boot. Handles of earlier boots are invalid from now on. */
  mount(): Disk {
    this.mounted?.unmount();
    this.mounted = new MountedDisk(this, this.cached);
    this.isDamagedSinceMount = false;
    return this.mounted;
  }

  /**
   * An fsync is due: what it covers becomes durable.
   * @returns `null` if it ended in a crash, has already completed, or is delayed by a stall
   */
  complete(request: number): FsyncOutcome | null {
    const { inFlight } = this;
    let at = 0;
    while (at < inFlight.length && (inFlight[at] as Request).number !== request) at += 1;
    if (at === inFlight.length) return null;
    const done = inFlight[at] as Request;
    if (done.heldUntilUs > this.hooks.nowUs()) {
      this.hooks.fsyncMoved(request, done.heldUntilUs);
      return null;
    }
    const last = inFlight.pop() as Request;
    if (last !== done) inFlight[at] = last;
    return this.end(done);
  }

  private end(done: Request): FsyncOutcome {
    if (this.failing > 0) return this.fail(done);
    if (this.newNames !== null) this.noteSync(this.newNames, done);
    if (done.node === null) {
      done.makeNamesDurable?.();
      this.reshapings += 1;
      return done;
    }
    if (this.keepsNewNames) this.durability.commit?.(done.namedBy);
    if (this.rotsAtOnce !== null) this.settle(done.path, done.node);
    makeBytesDurable(done.node, done);
    this.bytesSynced = Math.max(this.bytesSynced, done.written);
    const coversAll =
      done.since === null && done.truncations === done.node.truncations && done.length === done.node.length;
    if (coversAll) done.node.writtenBackAtUs = Infinity;
    return done.node.lostFrom === null ? done : { ...done, length: done.node.durable };
  }

  private noteSync(newNames: NewNames, { path, node, changes }: Request): void {
    // The file may have been renamed or removed since the fsync started.
    if (node !== null && this.cached.files.get(path) !== node) return;
    newNames.synced(path, changes);
    if (node === null || !this.syncsNewNames) return;
    for (const folder of newNames.unsyncedTo(path).map(folderOf)) {
      this.durability.startSync(folder, changes)();
      newNames.synced(folder, changes);
    }
  }

  private fail(done: Request): FsyncOutcome {
    const { node } = done;
    if (node !== null && node.durable < (node.lostFrom ?? Infinity)) node.lostFrom = node.durable;
    node?.overwrites?.failed(done.since);
    return { ...done, length: 0, error: new DiskError('EIO', `fsync of ${done.path} failed`) };
  }

  /**
   * An fsync of the log has ended, so what was durable before it may be damaged now. A file whose name is not
   * durable does not belong to the log yet.
   */
  private settle(path: string, node: FileNode): void {
    if (this.isWhole(path) || !this.durability.isDurable(path, node)) return;
    if (node.durable > 0 && node.length > node.durable) this.savedFiles?.grew(path);
    for (const file of this.durability.durableIn(folderOf(path)))
      file.settled = Math.max(file.settled, file.durable);
  }

  /** Whether the file has a checksum of the whole. */
  private isWhole(path: string): boolean {
    return this.rotsAtOnce !== null && this.rotsAtOnce !== '' && path.includes(this.rotsAtOnce);
  }

  /** Damages data. @returns what was damaged; nothing if no data was durable for long enough */
  damage(how: DamageKind, random: Random): readonly Damage[] {
    if (this.rotsAtOnce === null)
      throw new Error('the plan does not name this host as one whose disk may be damaged');
    this.isDamagedSinceMount = true;
    const files: Damageable[] = [];
    for (const [path, node] of this.cached.files) {
      if (how === 'snapshot-rot' && !this.isWhole(path)) continue;
      const settled = this.damageableBytes(path, node);
      if (settled > 0) files.push({ path, bytes: node.bytes, settled });
    }
    files.sort((a, b) => byCodeUnit(a.path, b.path));
    return how === 'misdirected-write' ? misdirect(files, random) : rot(files, random);
  }

  private damageableBytes(path: string, node: FileNode): number {
    if (!this.isSpared && this.savedFiles?.has(node.id) === true) return node.durable;
    if (!this.durability.isDurable(path, node)) return 0;
    return this.isWhole(path) ? node.durable : Math.min(node.settled, node.durable);
  }

  /** A file or a folder is about to be renamed. */
  private noteSavedFiles(from: string, to: string): void {
    if (this.savedFiles === null) return;
    for (const [path, { id, durable, length }] of this.cached.files) {
      if (durable === length && (path === from || path.startsWith(`${from}/`)))
        this.savedFiles.renamed(id, path, to + path.slice(from.length));
    }
  }

  /** Makes fsyncs fail. Each call with `true` needs one with `false`. */
  failFsyncs(on: boolean): void {
    this.failing += on ? 1 : -1;
  }

  /** Limits the free space to this many bytes. Each call needs one of `freeSpace`. */
  fill(roomBytes: number, isFatal = true): void {
    this.fillings += 1;
    this.isFillingFatal ||= isFatal;
    this.room = Math.min(this.room, roomBytes);
    if (this.freesSpace) this.capacity = Math.min(this.capacity, this.usedBytes() + roomBytes);
  }

  freeSpace(): void {
    this.fillings -= 1;
    if (this.fillings === 0) this.endFillings();
  }

  private endFillings(): void {
    this.fillings = 0;
    this.isFillingFatal = false;
    this.room = Infinity;
    this.capacity = Infinity;
  }

  /** For the mounted disk. A disk that frees no space does not tell. */
  freeBytes(): number {
    return this.capacity === Infinity ? Infinity : Math.max(0, this.capacity - this.usedBytes());
  }

  private usedBytes(): number {
    let used = 0;
    for (const node of new Set([...this.cached.files.values(), ...(this.mounted?.nodes ?? [])]))
      used += node?.length ?? 0;
    return used;
  }

  /** Whether calls fail or there is no room. A process that met this has stopped. */
  get inTrouble(): boolean {
    return this.failing > 0 || this.isFillingFatal || this.ioFaults.needsRestart;
  }

  /** Ends stalls, failing calls and lack of room. Damage stays. */
  heal(): void {
    this.endStall();
    this.failing = 0;
    this.ioFaults.heal();
    this.endFillings();
  }

  /** For the mounted disk: reserves as much of `length` bytes as is free. @returns how many */
  take(length: number): number {
    if (this.fillings === 0) return length;
    if (this.freesSpace) return Math.min(length, this.freeBytes());
    const taken = Math.min(length, this.room);
    this.room -= taken;
    return taken;
  }

  /** For the mounted disk: reports an error of a read or a write. */
  failCall(path: string, call: IoErrors['call']): never {
    this.hooks.failed?.(path, call);
    throw new DiskError('EIO', `${call} of ${path} failed`);
  }

  /** For the mounted disk: reports that the disk is full. */
  refuse(path: string): never {
    const error = new DiskError('ENOSPC', `no space left for ${path}`);
    this.hooks.refused(path, error);
    throw error;
  }

  /**
   * The host went down: fsyncs in flight are lost, and handles become invalid.
   * @param power whether the page cache is lost, too. Otherwise it survives, but does not become durable
   */
  crash(power: boolean): void {
    while (this.inFlight.length > 0) this.inFlight.pop();
    this.mounted?.unmount();
    this.mounted = null;
    if (power) this.cutPower();
  }

  /**
   * Fsyncs that are in flight, or start before `atUs` (virtual time), complete at that time or later. Of
   * several stalls, the longest counts.
   */
  stallUntil(atUs: number): void {
    if (atUs <= this.stalledUntilUs) return;
    this.stalledUntilUs = atUs;
    for (const request of this.inFlight) request.heldUntilUs = atUs;
  }

  /** Ends a stall early: fsyncs complete at their original time, or now. */
  endStall(): void {
    const now = this.hooks.nowUs();
    if (this.stalledUntilUs <= now) return;
    this.stalledUntilUs = 0;
    for (const request of this.inFlight) {
      request.heldUntilUs = 0;
      this.hooks.fsyncMoved(request.number, request.dueUs > now ? request.dueUs : now);
    }
  }

  /**
   * For the mounted disk: a name changed in the page cache.
   * @param isShared whether the change concerns several folders
   */
  change(
    kind: NameChange<FileNode>['kind'],
    path: string,
    to: string,
    node: FileNode | FolderNode,
    isShared = false,
  ): void {
    this.changesMade += 1;
    const atUs = this.hooks.nowUs();
    const change = { number: this.changesMade, atUs, kind, path, to, node, isShared };
    this.durability.willChange(change);
    this.newNames?.changed(change);
    if (node instanceof FileNode && kind !== 'unlink') node.namedBy = change.number;
    if (path !== to) this.noteSavedFiles(path, to);
    applyChange(this.cached, change);
    if (kind === 'link' || kind === 'folder') return;
    this.reshapings += 1;
    this.hooks.renamed?.();
  }

  /** For the mounted disk: the number of the next file or folder. */
  get nextId(): number {
    return this.changesMade + 1;
  }

  /** For the mounted disk: adds a durable folder. */
  addFolder(path: string): void {
    if (this.cached.folders.has(path)) return;
    this.addFolder(folderOf(path));
    this.changesMade += 1;
    const folder = { id: this.changesMade, notes: null };
    this.cached.folders.set(path, folder);
    this.durability.added?.(path, folder);
  }

  /** For the mounted disk: starts an fsync of a file, or (node `null`) of a folder's names. */
  startFsync(path: string, node: FileNode | null, token: number): void {
    const now = this.hooks.nowUs();
    const start = now > this.stalledUntilUs ? now : this.stalledUntilUs;
    const takesUs = drawFrom(this.fsyncDelay, this.random);
    const request = this.request(path, node, token, now + takesUs);
    this.inFlight[this.inFlight.length] = request;
    this.hooks.fsyncStarted(request.number, start + takesUs, path, request.length);
  }

  /** For the mounted disk: a synchronous fsync. @returns its duration */
  syncNow(path: string, node: FileNode | null): number {
    const now = this.hooks.nowUs();
    const { error } = this.end(this.request(path, node, 0, now));
    if (error !== null) {
      this.hooks.refused(path, error);
      throw error;
    }
    return drawFrom(this.fsyncDelay, this.random) + Math.max(0, this.stalledUntilUs - now);
  }

  private request(path: string, node: FileNode | null, token: number, dueUs: number): Request {
    this.requestsMade += 1;
    if (node === null) this.newNames?.folderSyncStarted(path);
    const length = node === null ? 0 : node.length;
    return {
      number: this.requestsMade,
      token,
      path,
      length,
      folder: node === null,
      error: null,
      node,
      content: null,
      since: null,
      kept: length,
      truncations: node === null ? 0 : node.truncations,
      makeNamesDurable: node === null ? this.durability.startSync(path, this.changesMade) : null,
      changes: this.changesMade,
      namedBy: node === null ? 0 : node.namedBy,
      written: this.bytesWritten,
      dueUs,
      heldUntilUs: 0,
    };
  }

  /** For the mounted disk: the content of a file is about to change. */
  willChange(node: FileNode): void {
    this.savedFiles?.changed(node.id);
    if (this.writeBackUs === undefined) return;
    this.writeBack(node);
    node.writtenBackAtUs = Math.min(node.writtenBackAtUs, this.hooks.nowUs() + this.writeBackUs);
  }

  /** Catches up on a write-back that was due. The file has not changed since, so it covers everything. */
  private writeBack(node: FileNode): void {
    if (node.writtenBackAtUs > this.hooks.nowUs()) return;
    makeBytesDurable(node, this.request('', node, 0, node.writtenBackAtUs));
    node.writtenBackAtUs = Infinity;
  }

  /** For the mounted disk: replaces bytes at `offset`, within the file's length. */
  overwrite(node: FileNode, offset: number, bytes: Uint8Array): void {
    this.willChange(node);
    const end = offset + bytes.length;
    if (offset < node.durable) {
      node.overwrites ??= new Overwrites();
      node.overwrites.willWrite(node.bytes, offset, end, node.durable);
    }
    for (const request of this.inFlight) {
      if (request.node !== node || offset >= request.length) continue;
      request.since ??= new Map();
      keepSectors(request.since, node.bytes, offset, end, request.length);
    }
    const { lostFrom } = node;
    if (lostFrom !== null && offset <= lostFrom && end > lostFrom)
      node.lostFrom = end === node.length ? null : end;
    node.bytes.set(bytes, offset);
    this.bytesWritten += bytes.length;
  }

  /**
   * For the mounted disk: truncates a file to `length`, and saves the removed bytes that an fsync or the
   * drive still has.
   */
  truncate(node: FileNode, length: number): void {
    if (length >= node.length) return;
    this.willChange(node);
    for (const request of this.inFlight) {
      if (request.node !== node || request.kept <= length) continue;
      request.content ??= contentAtStart(node, request);
      request.kept = length;
    }
    if (length < node.durable) {
      node.image ??= durableContent(node);
      node.durable = length;
    }
    node.length = length;
    node.truncations += 1;
    // The bytes that the failed fsync lost are removed.
    if (node.lostFrom !== null && length <= node.lostFrom) node.lostFrom = null;
  }

  /**
   * Another disk with what a power cut could leave of this one, which stays as it is. It is for logs, so
   * overwritten bytes are not torn.
   */
  afterPowerCut(random: Words, hooks: DiskHooks): SimDisk {
    const left = new SimDisk(noDelay, random, random, hooks, null, this.leavesHoles);
    const { folders, files } = this.durability.copy().cutPower(-Infinity, random);
    for (const [path, folder] of folders) left.cached.folders.set(path, folder);
    for (const [path, { id, bytes, length, durable, image }] of files) {
      const node = new FileNode(id);
      node.bytes = bytes.slice(0, length);
      node.length = length;
      node.durable = durable;
      node.image = image?.slice() ?? null;
      left.tear(node);
      left.cached.files.set(path, node);
    }
    return left;
  }

  private cutPower(): void {
    const writtenUntilUs = this.hooks.nowUs() - (this.writeBackUs ?? Infinity);
    const survivors = this.durability.cutPower(writtenUntilUs, this.tears);
    if (this.keepsNewNames) this.newNames?.keepInPowerCut();
    else this.newNames?.cutPower(survivors, this.hooks.nowUs());
    this.cached.files.clear();
    this.cached.folders.clear();
    for (const [path, folder] of survivors.folders) this.cached.folders.set(path, folder);
    for (const [path, node] of survivors.files) {
      this.writeBack(node);
      this.tear(node);
      this.cached.files.set(path, node);
    }
  }

  /** Applies a power cut to a file. What remains is durable. */
  private tear(node: FileNode): void {
    const { tears: random } = this;
    const { image } = node;
    node.image = null;
    node.lostEnd = undefined;
    if (image !== null && random.below(2) === 0) {
      node.bytes = image;
      node.length = image.length;
    } else {
      node.overwrites?.tear(node.bytes, node.durable, random);
      const { length } = node;
      this.tearEnd(node);
      if (node.length < length)
        node.lostEnd = { bytes: length - node.length, isTorn: node.length > node.durable };
    }
    node.durable = node.length;
    node.lostFrom = null;
    node.overwrites = null;
    node.writtenBackAtUs = Infinity;
  }

  /** Applies a power cut to appended bytes that are not durable. */
  private tearEnd(node: FileNode): void {
    const { tears: random } = this;
    const unsynced = node.length - node.durable;
    if (unsynced <= 0) return;
    if (!this.leavesHoles) {
      node.length = node.durable + random.below(unsynced + 1);
      return;
    }
    // The drive may have the full length, or only that of an earlier write.
    if (random.below(2) === 0) node.length = node.durable + random.below(unsynced + 1);
    for (let start = node.durable; start < node.length;) {
      const end = Math.min(node.length, (Math.floor(start / sectorBytes) + 1) * sectorBytes);
      if (random.below(2) === 0) fillHole(node.bytes, start, end, random);
      start = end;
    }
  }
}

/** Fills a lost sector with zeros or garbage. */
function fillHole(bytes: Uint8Array, start: number, end: number, random: Words): void {
  if (random.below(2) === 0) {
    bytes.fill(0, start, end);
    return;
  }
  // One draw seeds an xorshift, which is good enough for garbage.
  let garbage = random.below(0x7fffffff) + 1;
  for (let i = start; i < end; i += 1) {
    garbage ^= garbage << 13;
    garbage ^= garbage >>> 17;
    garbage ^= garbage << 5;
    bytes[i] = garbage;
  }
}

function contentAtStart(node: FileNode, { length, since }: Request): Uint8Array {
  const content = node.bytes.slice(0, length);
  if (since !== null) for (const [sector, old] of since) restoreSector(content, sector, old, length);
  return content;
}

function durableContent(node: FileNode): Uint8Array {
  const content = node.bytes.slice(0, node.durable);
  return node.overwrites === null ? content : node.overwrites.restore(content);
}

function makeBytesDurable(node: FileNode, done: Request): void {
  // An fsync that started before an already durable truncation changes nothing.
  if (done.truncations < node.truncationsSynced) return;
  if (done.number > node.syncedBy) {
    node.syncedBy = done.number;
    if (done.since !== null) node.overwrites ??= new Overwrites();
    node.overwrites?.synced(done.since);
  }
  const { content } = done;
  // If a truncation is lost, the file gets back the longest content that an fsync covered since the
  // truncation before.
  if (done.truncations > node.truncationsSynced) node.image = content;
  else if (content !== null && content.length > (node.image?.length ?? 0)) node.image = content;
  node.truncationsSynced = done.truncations;
  const kept = node.lostFrom === null ? done.kept : Math.min(done.kept, node.lostFrom);
  if (kept > node.durable) node.durable = kept;
}

/** The port of one boot. */
class MountedDisk implements ProgramDisk {
  private readonly disk: SimDisk;
  private readonly names: Names<FileNode>;
  /** By handle; null: closed. */
  readonly nodes: (FileNode | null)[] = [];
  private readonly paths: string[] = [];
  private alive = true;

  constructor(disk: SimDisk, names: Names<FileNode>) {
    this.disk = disk;
    this.names = names;
  }

  unmount(): void {
    this.alive = false;
  }

  makeFolder(path: string, inOrder = false): void {
    this.check();
    if (this.names.folders.has(path)) return;
    this.makeFolder(folderOf(path), inOrder);
    this.disk.change('folder', path, path, { id: this.disk.nextId, notes: null }, inOrder);
  }

  list(folder: string): readonly string[] {
    this.check();
    const found: string[] = [];
    for (const path of this.names.files.keys()) if (isIn(folder, path)) found.push(path);
    for (const path of this.names.folders.keys()) if (path !== '' && isIn(folder, path)) found.push(path);
    const prefix = folder === '' ? 0 : folder.length + 1;
    return found.map((path) => path.slice(prefix)).sort(byCodeUnit);
  }

  create(path: string): FileHandle {
    this.check();
    if (!this.names.folders.has(folderOf(path))) throw new DiskError('ENOENT', `no folder for ${path}`);
    if (this.names.files.has(path)) throw new DiskError('EEXIST', path);
    if (!this.disk.freesSpace && this.disk.take(1) === 0) this.disk.refuse(path);
    const node = new FileNode(this.disk.nextId);
    this.disk.change('link', path, path, node);
    return this.handle(path, node);
  }

  open(path: string): FileHandle {
    this.check();
    return this.handle(path, this.find(path));
  }

  close(file: FileHandle): void {
    this.node(file);
    this.nodes[file] = null;
  }

  size(file: FileHandle): number {
    return this.node(file).length;
  }

  read(file: FileHandle, offset: number, length: number): Uint8Array {
    const node = this.node(file);
    if (!(offset >= 0 && length >= 0)) throw new RangeError(`read of ${length} bytes from ${offset} on`);
    const bytes = node.bytes.slice(offset, Math.min(node.length, offset + length));
    if (this.bytesBeforeError('read', bytes.length) < bytes.length) this.fail(file, 'read');
    return bytes;
  }

  append(file: FileHandle, bytes: Uint8Array, length: number): void {
    const node = this.node(file);
    if (!(length >= 0 && length <= bytes.length)) {
      throw new RangeError(`append of ${length} bytes from an array of ${bytes.length}`);
    }
    const good = this.bytesBeforeError('write', length);
    this.extend(file, node, bytes, good);
    if (good < length) this.fail(file, 'write');
  }

  private extend(file: FileHandle, node: FileNode, bytes: Uint8Array, length: number): void {
    this.disk.willChange(node);
    const taken = this.disk.take(length);
    const start = node.length;
    const end = start + taken;
    if (end > node.bytes.length) {
      const larger = new Uint8Array(Math.max(end, node.bytes.length * 2, BYTES_GROWN));
      larger.set(node.bytes.subarray(0, start));
      node.bytes = larger;
    }
    node.bytes.set(taken === bytes.length ? bytes : bytes.subarray(0, taken), start);
    node.length = end;
    this.disk.bytesWritten += taken;
    if (taken < length) this.disk.refuse(this.paths[file] as string);
  }

  truncate(file: FileHandle, length: number): void {
    this.disk.truncate(this.node(file), length);
  }

  rename(from: string, to: string): void {
    this.check();
    const node = this.find(from);
    if (folderOf(from) !== folderOf(to)) throw new Error(`rename across folders: ${from} to ${to}`);
    this.renameFile(from, to, node);
  }

  private renameFile(from: string, to: string, node: FileNode): void {
    this.disk.change('rename', from, to, node, folderOf(from) !== folderOf(to));
    for (let i = 0; i < this.nodes.length; i += 1) if (this.nodes[i] === node) this.paths[i] = to;
  }

  unlink(path: string): void {
    this.check();
    this.disk.change('unlink', path, path, this.find(path));
  }

  fsync(file: FileHandle, token: number): void {
    const node = this.node(file);
    this.disk.startFsync(this.paths[file] as string, node, token);
  }

  fsyncFolder(folder: string, token: number): void {
    this.check();
    if (!this.names.folders.has(folder)) throw new DiskError('ENOENT', folder);
    this.disk.startFsync(folder, null, token);
  }

  entry(path: string): DiskEntry | null {
    this.check();
    const file = this.names.files.get(path);
    const node = file ?? this.names.folders.get(path);
    if (node === undefined) return null;
    node.notes ??= {};
    return { isFolder: file === undefined, size: file?.length ?? 0, id: node.id, notes: node.notes };
  }

  write(file: FileHandle, offset: number, bytes: Uint8Array, length: number): void {
    const node = this.node(file);
    if (!(offset >= 0 && offset <= node.length))
      throw new RangeError(`write at ${offset} into a file of ${node.length} bytes`);
    const over = Math.min(length, node.length - offset);
    if (length === 0) return;
    if (over === 0) return this.append(file, bytes, length);
    if (this.bytesBeforeError('write', length) < length) this.fail(file, 'write');
    this.disk.overwrite(node, offset, bytes.subarray(0, over));
    if (length > over) this.extend(file, node, bytes.subarray(over), length - over);
  }

  link(from: string, to: string): void {
    this.check();
    const node = this.find(from);
    if (!this.names.folders.has(folderOf(to))) throw new DiskError('ENOENT', `no folder for ${to}`);
    if (this.names.files.has(to) || this.names.folders.has(to)) throw new DiskError('EEXIST', to);
    this.disk.change('link', to, to, node);
  }

  move(from: string, to: string): void {
    this.check();
    const folder = this.names.folders.get(from);
    if (!this.names.folders.has(folderOf(to))) throw new DiskError('ENOENT', `no folder for ${to}`);
    if (folder === undefined) return this.renameFile(from, to, this.find(from));
    this.disk.change('move-folder', from, to, folder, true);
    for (let i = 0; i < this.paths.length; i += 1) {
      const path = this.paths[i] as string;
      if (path.startsWith(`${from}/`)) this.paths[i] = to + path.slice(from.length);
    }
  }

  removeFolder(path: string): void {
    this.check();
    const folder = this.names.folders.get(path);
    if (folder === undefined) throw new DiskError('ENOENT', path);
    if (this.list(path).length > 0) throw new DiskError('EEXIST', `${path} is not empty`);
    this.disk.change('remove-folder', path, path, folder, true);
  }

  addFolder(path: string): void {
    this.check();
    this.disk.addFolder(path);
  }

  fsyncNow(file: FileHandle): number {
    const node = this.node(file);
    return this.disk.syncNow(this.paths[file] as string, node);
  }

  fsyncFolderNow(folder: string): number {
    this.check();
    if (!this.names.folders.has(folder)) throw new DiskError('ENOENT', folder);
    return this.disk.syncNow(folder, null);
  }

  freeBytes(): number {
    return this.disk.freeBytes();
  }

  peek(file: FileHandle, length: number): Uint8Array {
    const node = this.node(file);
    return node.bytes.slice(0, Math.min(node.length, length));
  }

  waitUs(): number {
    return this.disk.ioFaults.waitUs();
  }

  keepNewestName(): void {
    this.disk.durability.keepNewest?.();
    this.disk.newNames?.forgetNewest();
  }

  folderWith(notes: object): string | undefined {
    for (const [path, folder] of this.names.folders) if (folder.notes === notes) return path;
    return undefined;
  }

  spare(): void {
    this.disk.isSpared = true;
  }

  private bytesBeforeError(call: IoErrors['call'], length: number): number {
    return this.disk.isSpared ? length : this.disk.ioFaults.bytesBeforeError(call, length);
  }

  private fail(file: FileHandle, call: IoErrors['call']): never {
    return this.disk.failCall(this.paths[file] as string, call);
  }

  private find(path: string): FileNode {
    const node = this.names.files.get(path);
    if (node === undefined) throw new DiskError('ENOENT', path);
    return node;
  }

  private handle(path: string, node: FileNode): FileHandle {
    this.nodes.push(node);
    this.paths.push(path);
    return this.nodes.length - 1;
  }

  private node(file: FileHandle): FileNode {
    this.check();
    const node = this.nodes[file];
    if (node === undefined || node === null) throw new Error(`file handle ${file} is not open`);
    return node;
  }

  private check(): void {
    if (!this.alive) throw new Error('the disk is used by a process of an earlier boot');
  }
}
