/**
 * Remembers each peer's last start, and how far its log had come: `known.json` in the replica's folder. A
 * peer whose folder was put back from a copy has forgotten entries and votes that others count on, so it is
 * refused.
 *
 * The memory is at most a second old, and a peer that was down all the time knows nothing. So it finds most
 * copies, not all: docs/core/operate.md says how to restore a backup.
 */
import { readFileSync } from 'node:fs';
import { rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { levels } from '../../level.ts';
import { levelOf } from '../network/handshake.ts';
import type { FolderReport, Start } from '../network/handshake.ts';
import { systemCode } from '../host-error.ts';
import { fileMode } from './owner-only.ts';

interface Known extends Start {
  /** The peer's log was durable and committed up to here. */
  readonly reached: number;
  /** Releases of level 2 did not write it. */
  readonly level?: number;
}

/** How long changes are collected before they are written. */
const collectMs = 500;

export class PeerMemory {
  readonly #path: string;
  readonly #notice: (line: string) => void;
  readonly #known: Map<number, Known>;
  #timer: NodeJS.Timeout | null = null;
  #writing: Promise<void> = Promise.resolve();

  constructor(folder: string, notice: (line: string) => void) {
    this.#path = join(folder, 'known.json');
    this.#notice = notice;
    this.#known = new Map(read(this.#path));
  }

  /** The level of the peer's last start; `null` if it is unknown, or the first level. */
  levelOf(peer: number): number | null {
    const known = this.#known.get(peer);
    return known === undefined ? null : (known.level ?? levels.memberChanges);
  }

  /** Remembers a peer that has connected. @param report `null`: an older version runs there now */
  met(peer: number, boot: number, report: FolderReport | null): void {
    const mark = report?.starts.at(-1)?.mark;
    const known = this.#known.get(peer);
    if (mark === known?.mark && report?.level === known?.level) return;
    if (mark === undefined) this.#known.delete(peer);
    else this.#known.set(peer, { boot, mark, reached: known?.reached ?? 0, level: levelOf(report) });
    this.#saveSoon();
  }

  /** A peer has told how far its log has come. */
  reached(peer: number, index: number): void {
    const known = this.#known.get(peer);
    if (known === undefined || index <= known.reached) return;
    this.#known.set(peer, { ...known, reached: index });
    this.#saveSoon();
  }

  /** Why a peer's folder must be an old copy, or `null`. */
  objectionTo(peer: number, boot: number, report: FolderReport | null): string | null {
    const known = this.#known.get(peer);
    return known === undefined || report === null ? null : objection(known, boot, report);
  }

  /** Writes what is not written yet. */
  async close(): Promise<void> {
    if (this.#timer !== null) this.#save();
    await this.#writing;
  }

  #saveSoon(): void {
    this.#timer ??= setTimeout(() => this.#save(), collectMs).unref();
  }

  #save(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    const text = `${JSON.stringify([...this.#known])}\n`;
    this.#writing = this.#writing
      .then(() => writeFile(`${this.#path}.aside`, text, { flush: true, mode: fileMode }))
      .then(() => rename(`${this.#path}.aside`, this.#path))
      .catch((error: unknown) => this.#notice(`${this.#path} cannot be written (${systemCode(error)})`));
  }
}

/**
 * Whether a start that was met is missing among those in the folder, or the log ends before what was
 * committed.
 */
function objection(
  known: Known,
  boot: number,
  { starts, lastIndex, repairing }: FolderReport,
): string | null {
  const asMet = starts.find((start) => start.boot === known.boot);
  const tooOldToReport = known.boot < Math.min(...starts.map((start) => start.boot));
  if (boot < known.boot || (asMet?.mark !== known.mark && !tooOldToReport)) {
    return `its folder has forgotten start ${known.boot}`;
  }
  if (boot === known.boot || repairing || lastIndex >= known.reached) return null;
  return `its log ends at entry ${lastIndex}, and had come to ${known.reached}`;
}

/** A damaged file is no reason to stop: the memory starts anew. */
function read(path: string): [number, Known][] {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as [number, Known][];
  } catch {
    return [];
  }
}
