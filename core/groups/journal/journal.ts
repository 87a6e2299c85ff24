/**
 * The journal of a host: one fsync makes the writes of all members durable that are ready (group commit).
 *
 * - A member appends to its own file, and the journal appends a copy. One frame is in flight; later writes
 *   gather for the next.
 * - A full segment gets a checkpoint: the members' files are synced in the background, and then the segment
 *   is removed. Meanwhile a second segment takes the writes. If that fills up too, writes wait. So the
 *   journal never has more than two segments.
 * - After any error of the disk the journal stays as it is until the next boot, and each member syncs its own
 *   file.
 */
import { DiskError } from '../../ports.ts';
import type { FileHandle, Ports } from '../../ports.ts';
import type { MemberFile } from '../member-file.ts';
import { syncAll } from '../syncs.ts';
import type { Done, Syncs } from '../syncs.ts';
import { FrameEncoder } from './frames.ts';
import type { JournalWrite } from './frames.ts';
import { journalFolder, journalPath, journalSegmentName } from './names.ts';

/** A write that is in the member's file, and not durable yet. */
export interface ReadyWrite extends JournalWrite {
  readonly group: number;
  readonly file: MemberFile;
  readonly done: Done;
}

interface Segment {
  readonly path: string;
  readonly handle: FileHandle;
  readonly frames: FrameEncoder;
  /** The files that it holds writes of, by path. */
  readonly files: Map<string, MemberFile>;
}

function endOf({ offset, bytes }: JournalWrite): number {
  return offset + bytes.length;
}

export class Journal {
  readonly #ports: Ports;
  readonly #syncs: Syncs;
  readonly #segmentBytes: number;
  #ready: ReadyWrite[] = [];
  #segmentsMade = 0;
  /** The segment that takes writes; `null` until a write needs one. */
  #current: Segment | null = null;
  /** The segment whose checkpoint has not ended. */
  #full: Segment | null = null;
  /** The fsync of a frame, or of a new segment's name, is in flight. */
  #isBusy = false;
  #hasFailed = false;

  constructor(ports: Ports, syncs: Syncs, segmentBytes: number) {
    this.#ports = ports;
    this.#syncs = syncs;
    this.#segmentBytes = segmentBytes;
  }

  add(write: ReadyWrite): void {
    this.#ready.push(write);
  }

  /** Whether a replay could write to this path. */
  holds(path: string): boolean {
    return (
      this.#current?.files.has(path) === true ||
      this.#full?.files.has(path) === true ||
      this.#ready.some((write) => write.path === path)
    );
  }

  /** Takes the writes of this file out of the next frame, and syncs the file for them. */
  withdraw(file: MemberFile): void {
    const own = this.#ready.filter((write) => write.file === file);
    if (own.length === 0) return;
    this.#ready = this.#ready.filter((write) => write.file !== file);
    for (const { done } of own) file.sync(done);
  }

  /** Starts the next fsync, if it can. Called when an input has been handled. */
  flush(): void {
    if (this.#ready.length === 0) return;
    if (!this.#hasFailed && !this.#isBusy) this.#guarded(() => this.#advance());
    // A member that is told at once may write again.
    while (this.#hasFailed && this.#ready.length > 0)
      for (const write of this.#ready.splice(0)) write.file.syncUpTo(endOf(write), write.done);
  }

  #advance(): void {
    const current = this.#current;
    if (current === null) this.#startSegment();
    else if (current.frames.end < this.#segmentBytes) this.#commit(current);
    else if (this.#full === null) {
      this.#startSegment();
      this.#checkpoint(current);
    }
  }

  #startSegment(): void {
    const { disk, boot } = this.#ports;
    this.#segmentsMade += 1;
    const name = journalSegmentName(boot, this.#segmentsMade);
    const path = journalPath(name);
    disk.makeFolder(journalFolder);
    this.#current = { path, handle: disk.create(path), frames: new FrameEncoder(name), files: new Map() };
    this.#isBusy = true;
    syncAll(
      this.#segmentsMade === 1 ? ['', journalFolder] : [journalFolder],
      (folder, done) => this.#syncs.folder(folder, done),
      (error) => this.#synced(error),
    );
  }

  #commit({ path: journal, handle, frames, files }: Segment): void {
    const writes = this.#ready;
    const frame = frames.encode(writes);
    this.#ports.disk.append(handle, frame, frame.length);
    this.#ready = [];
    for (const write of writes) {
      const { file, path, group } = write;
      const end = endOf(write);
      file.journaledEnd = end;
      files.set(path, file);
      this.#ports.emit({ kind: 'journaled', file: path, end, journal, journalEnd: frames.end }, group);
    }
    this.#isBusy = true;
    this.#syncs.file(handle, (error) => {
      this.#synced(error);
      for (const { done } of writes) done(error);
    });
  }

  #synced(error: DiskError | null): void {
    this.#isBusy = false;
    if (error !== null) this.#fail(error);
  }

  #checkpoint(segment: Segment): void {
    this.#full = segment;
    this.#ports.disk.close(segment.handle);
    syncAll(
      [...segment.files.values()],
      (file, done) => file.checkpoint(done),
      (error) => (error === null ? this.#guarded(() => this.#remove(segment)) : this.#fail(error)),
    );
  }

  #remove(segment: Segment): void {
    this.#ports.disk.unlink(segment.path);
    this.#syncs.folder(journalFolder, (error) => {
      if (error === null) this.#full = null;
      else this.#fail(error);
    });
  }

  #guarded(act: () => void): void {
    try {
      act();
    } catch (thrown) {
      if (!(thrown instanceof DiskError)) throw thrown;
      this.#fail(thrown);
    }
  }

  #fail({ code }: DiskError): void {
    if (!this.#hasFailed) this.#ports.emit({ kind: 'journalFailed', code });
    this.#hasFailed = true;
  }
}
