/**
 * Stores the observations of a real replica as JSON Lines: `[at, seq, boot, observation]`, with `at` in
 * microseconds of the machine's monotonic clock.
 *
 * Lines are passed to the operating system before other processes can react to the observed events, so a
 * killed process has recorded everything that matters. They are not fsynced: this is for tests that kill
 * processes, not machines.
 */
import { closeSync, openSync, readFileSync, writeSync } from 'node:fs';
import type { Envelope, Observation } from '../../../core/observe.ts';
import { InputError } from '../input/input-error.ts';

export interface RecordedObservation {
  readonly observation: Observation;
  readonly envelope: Envelope;
}

/** Appends observations to a file. */
export class ObservationFile {
  readonly #file: number;
  #lines: string[] = [];

  /** @throws InputError `BAD_FILE` */
  constructor(path: string) {
    try {
      // Observations can hold the keys and values of a replica, so a new file is for its owner only.
      this.#file = openSync(path, 'a', 0o600);
    } catch (error) {
      const why = String((error as NodeJS.ErrnoException).code);
      throw new InputError('BAD_FILE', `${path} cannot be written (${why}).`, [
        'try: --observe FILE, in a folder that exists',
      ]);
    }
  }

  /** Keeps an observation until the next `flush`. */
  add(observation: Observation, { at, seq, boot }: Envelope): void {
    this.#lines.push(JSON.stringify([at, seq, boot, observation]));
  }

  /** Passes the kept observations to the operating system. */
  flush(): void {
    if (this.#lines.length === 0) return;
    const bytes = Buffer.from(`${this.#lines.join('\n')}\n`);
    this.#lines = [];
    for (let done = 0; done < bytes.length;) done += writeSync(this.#file, bytes, done);
  }

  close(): void {
    this.flush();
    closeSync(this.#file);
  }
}

/**
 * Reads a file. Skips an incomplete last line: the process was killed while writing it, before another
 * process could react.
 * @param node the host that made the observations
 * @throws Error if any other line is invalid
 */
export function readObservations(path: string, node: number): readonly RecordedObservation[] {
  const lines = readFileSync(path, 'utf8').split('\n');
  // The text after the last newline is empty or an incomplete line.
  lines.pop();
  return lines.map((line) => {
    const [at, seq, boot, observation] = JSON.parse(line) as [number, number, number, Observation];
    return { observation, envelope: { at, node, group: 0, boot, seq } };
  });
}
