/**
 * Records the crashes of the user's programs in trials, which their restarts would hide. A program that a
 * fault kills does not exit by itself, so it is not recorded.
 */
import type { Envelope, KnownObservation } from '../../../../core/observe.ts';
import type { Death } from '../../../../properties/backends/health/no-crashes.ts';
import type { Trial } from '../plan/trial.ts';

export interface Crash {
  /** The latest trial that had begun. */
  readonly trial: Trial;
  readonly death: Death;
  readonly envelope: Envelope;
  /** How many starts in a row have failed, with this one. It is 0 if the program was up. */
  readonly failedStarts: number;
  /** The longest time for which the trial had held a step back. */
  readonly pausedUs: number;
  /** Whether the program has listened again since. */
  hasRecovered: boolean;
}

export class CrashLog {
  readonly all: Crash[] = [];
  /** Null until the first trial begins. */
  #trial: Trial | null = null;
  /** Infinity while no step is held back. */
  #pausedSinceUs = Infinity;
  #pausedUs = 0;
  /** The hosts that have listened at some time. A worker never does, so it always counts as up. */
  readonly #servers = new Set<number>();
  /** The hosts that are starting, with the number of their failed starts. */
  readonly #starting: Map<number, number>;

  /** @param keptDown the hosts that a trial starts */
  constructor(keptDown: readonly number[]) {
    this.#starting = new Map(keptDown.map((host) => [host, 0]));
  }

  begin(trial: Trial): void {
    this.#trial = trial;
    this.#pausedSinceUs = Infinity;
    this.#pausedUs = 0;
  }

  hear(note: KnownObservation, envelope: Envelope): void {
    const { node, at } = envelope;
    this.#pausedUs = Math.max(this.#pausedUs, at - this.#pausedSinceUs);
    if (note.kind === 'faultStarted') this.#pausedSinceUs = Math.min(this.#pausedSinceUs, at);
    if (note.kind === 'faultEnded') this.#pausedSinceUs = Infinity;
    if (note.kind === 'listened') {
      this.#servers.add(node);
      this.#starting.delete(node);
      for (const crash of this.all) crash.hasRecovered ||= crash.envelope.node === node;
    }
    if (note.kind === 'workerDied' || (note.kind === 'exited' && note.restarts === true && note.code !== 0))
      this.#add(note, envelope);
    const hasEnded = note.kind === 'exited' || note.kind === 'crashed';
    if (hasEnded && this.#servers.has(node) && !this.#starting.has(node)) this.#starting.set(node, 0);
  }

  #add(death: Death, envelope: Envelope): void {
    const trial = this.#trial;
    if (trial === null) return;
    const earlier = this.#starting.get(envelope.node);
    const failedStarts = earlier === undefined ? 0 : earlier + 1;
    if (failedStarts > 0) this.#starting.set(envelope.node, failedStarts);
    // The world uses its envelope again.
    this.all.push({
      trial,
      death,
      envelope: { ...envelope },
      failedStarts,
      pausedUs: this.#pausedUs,
      hasRecovered: false,
    });
  }
}
