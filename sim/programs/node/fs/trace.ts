/**
 * In a recorded run: notes which files a program reads and changes, and for which request. Only those that it
 * has ever written.
 */
import { resolve } from 'node:path/posix';
import { isBinary } from '../../../../core/text/is-binary.ts';
import { isBuiltInProgram } from '../../checkout/own-code.ts';
import type { Guest } from '../../program/guest.ts';
import type { Origin } from '../../trace/notes.ts';
import { currentOrigin } from '../../trace/origins.ts';
import { isWorkOfCore } from '../../trace/package-lines.ts';
import type { DataUse } from '../../trace/tracing.ts';
import { currentRequest, isRecorded, isTraced, note, noteUse } from '../../trace/tracing.ts';
import type { Volume } from './volume.ts';

/** Longer contents are cut. */
const BYTES_MAX = 4_000;
const WRITTEN_MAX = 100;

/** The processes of a host share its files, and so their count. */
const uses = new WeakMap<Guest['ports'], number>();

/** For whom a program uses a file. Only a recorded run knows the lines. */
export interface User {
  readonly request: string;
  readonly origin?: Origin;
  /** As in the note `fileWritten`. */
  readonly use: number;
  /** Timelines leave out the files of a replica of Stormglass's core. */
  readonly isOfCore?: true;
}

/** Empty if the bytes are no text. */
function beginningOf(bytes: Uint8Array): string {
  const text = new TextDecoder().decode(bytes.subarray(0, WRITTEN_MAX), { stream: true });
  if (isBinary(text)) return '';
  return bytes.length > WRITTEN_MAX ? `${text}…` : text.trimEnd();
}

export class FileTrace {
  readonly #machine: Guest;
  readonly #volume: Volume;
  /** The files that the core has opened. Node syncs some of them later, without a frame of the core. */
  readonly #ofCore = new Set<string>();

  /** Null if the run is not recorded, and for the built-in servers. */
  static of(guest: Guest, volume: Volume): FileTrace | null {
    return isTraced(guest) && !isBuiltInProgram(guest.program.entry) ? new FileTrace(guest, volume) : null;
  }

  constructor(guest: Guest, volume: Volume) {
    this.#machine = guest;
    this.#volume = volume;
  }

  /** Ask before the first step of an operation: later ones have no context. */
  get user(): User {
    const guest = this.#machine;
    const use = (uses.get(guest.ports) ?? 0) + 1;
    uses.set(guest.ports, use);
    const request = currentRequest(guest);
    if (!isRecorded(guest)) return { request, use };
    return isWorkOfCore(guest)
      ? { request, use, isOfCore: true }
      : { request, use, origin: currentOrigin(guest) };
  }

  /** Null: there is none, or the program has never written it. */
  contentOf(path: string): string | null {
    const { disk } = this.#volume;
    const name = this.#volume.nameOf(resolve(path));
    const entry = disk.entry(name);
    if (entry === null || entry.isFolder) return null;
    const file = disk.open(name);
    const text = new TextDecoder().decode(disk.peek(file, BYTES_MAX));
    disk.close(file);
    return entry.size > BYTES_MAX ? `${text}…` : text;
  }

  /** @param from its name before a rename */
  used(
    { request, origin, use, isOfCore }: User,
    path: string,
    before: string | null,
    after: string | null,
    how?: DataUse['how'],
    from?: string,
  ): void {
    // Programs also read their own files, which never change.
    if ((before === null && after === null) || isOfCore) return;
    const told = origin && {
      origin,
      ...(how !== 'read' && { use }),
      ...(from !== undefined && { from: this.#keyOf(from) }),
    };
    noteUse(this.#machine, request, { key: this.#keyOf(path), before, after, how, ...told });
  }

  opened({ isOfCore }: User, path: string): void {
    if (isOfCore) this.#ofCore.add(this.#keyOf(path));
  }

  emptied({ origin }: User, path: string, wasThere: boolean): void {
    if (origin !== undefined)
      note(this.#machine, { kind: 'fileEmptied', path: this.#keyOf(path), wasThere, ...origin });
  }

  /**
   * @param writer undefined: the one who has opened the file
   * @param change the bytes of a write, or the length after a truncation
   */
  written(opener: User, writer: User | undefined, path: string, change: Uint8Array | number): void {
    // Node's own `writeFile` has no line after it has opened the file.
    const { origin } = writer?.origin?.place || writer?.origin?.within ? writer : opener;
    if (origin === undefined || opener.isOfCore) return;
    const what =
      typeof change === 'number'
        ? { bytes: change, text: '', isTruncation: true }
        : { bytes: change.length, text: beginningOf(change), isTruncation: false };
    note(this.#machine, {
      kind: 'fileWritten',
      path: this.#keyOf(path),
      use: opener.use,
      ...what,
      ...origin,
    });
  }

  synced({ origin }: User, path: string): void {
    if (origin !== undefined && !this.#ofCore.has(this.#keyOf(path)))
      note(this.#machine, { kind: 'fileSynced', path: this.#keyOf(path), ...origin });
  }

  #keyOf(path: string): string {
    return `/${this.#volume.nameOf(resolve(path))}`;
  }
}
