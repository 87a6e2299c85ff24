/**
 * The entries that are committed but not yet applied. After a restart that is the whole log, so they are
 * applied in slices.
 */
import { copyFactor } from '../slices.ts';
import type { Steps } from '../slices.ts';
import type { Parts } from './parts.ts';
import type { Snapshots } from './snapshots.ts';

/** Applying an entry takes about as long as decoding this many bytes of a snapshot. */
const sliceBytesPerEntry = 128;
/** The entries of a long backlog cost more, because the log has packed them. */
const entriesPerSliceMax = 512;

export class Backlog {
  readonly #parts: Parts;
  readonly #snapshots: Snapshots;
  readonly #entriesPerSlice: number;
  #isWaiting = false;

  constructor(parts: Parts, snapshots: Snapshots) {
    this.#parts = parts;
    this.#snapshots = snapshots;
    this.#entriesPerSlice = Math.min(entriesPerSliceMax, Math.ceil(parts.slices.bytes / sliceBytesPerEntry));
  }

  /** If entries are left, further calls do nothing until the other jobs have had their turn. */
  applySlice(now: number): void {
    if (this.#isWaiting) return;
    const { raft, applier, slices } = this.#parts;
    const last = Math.min(raft.commitIndex, applier.applied + this.#entriesPerSlice);
    const bytesMax = applier.appliedBytes + slices.bytes * copyFactor;
    while (applier.applied < last && applier.appliedBytes < bytesMax)
      applier.apply(now, raft.entryAt(applier.applied + 1));
    this.#snapshots.takeIfDue();
    if (applier.applied < raft.commitIndex) slices.start(this.#waitForTurn());
  }

  *#waitForTurn(): Steps {
    this.#isWaiting = true;
    yield;
    this.#isWaiting = false;
  }
}
