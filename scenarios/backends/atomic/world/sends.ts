/**
 * Lets a race test delay a statement or request before it reaches its server. Only the server parses it, so
 * the bytes in flight are recognized by their beginning, without the words that have digits.
 */
import type { OwnedStep, StepName } from '../../../../properties/backends/atomic/outcome.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import { addAt, countAt } from '../../../../properties/map-entries.ts';
import type { Traffic } from '../../../../sim/faults/steering.ts';

const BYTES_MAX = 200;
const WORDS_MAX = 8;

export class Sends {
  /** Set once the data has come. */
  delayed: Pick<Traffic, 'connection' | 'host'> | null = null;
  readonly #delay: (connection: string, on: boolean) => void;
  readonly #byConnection = new Map<string, { readonly atUs: number; readonly sent: StepName }[]>();
  readonly #counts = new Map<string, number>();
  #wanted: StepName | null = null;

  constructor(delay: (connection: string, on: boolean) => void) {
    this.#delay = delay;
  }

  /** A new trial begins. */
  clear(): void {
    this.#byConnection.clear();
    this.#counts.clear();
    this.delayed = null;
  }

  aim(wanted: StepName): void {
    this.#wanted = wanted;
  }

  release(): void {
    this.#wanted = null;
    if (this.delayed !== null) this.#delay(this.delayed.connection, false);
  }

  /** The data that has carried a step. */
  of({ connection, takenUs }: Step): Pick<OwnedStep, 'sent' | 'sentUs'> {
    const found = this.#byConnection.get(connection)?.findLast(({ atUs }) => atUs <= takenUs);
    return { sent: found?.sent, sentUs: found?.atUs };
  }

  hear({ connection, host, data }: Traffic, atUs: number): void {
    // A driver may write one request in several pieces.
    if (this.#byConnection.get(connection)?.at(-1)?.atUs === atUs) return;
    const words =
      Buffer.from(data.subarray(0, BYTES_MAX))
        .toString('latin1')
        .match(/[\w-]{3,}/g) ?? [];
    const name = words
      .filter((word) => !/\d/.test(word))
      .slice(0, WORDS_MAX)
      .join(' ');
    countAt(this.#counts, name);
    const sent = { name, nth: this.#counts.get(name) ?? 1 };
    addAt(this.#byConnection, connection, { atUs, sent });
    if (sent.name !== this.#wanted?.name || sent.nth !== this.#wanted.nth) return;
    this.delayed = { connection, host };
    this.#delay(connection, true);
  }
}
