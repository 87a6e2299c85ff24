/**
 * A campaign, an observer or a watch waits for as long as the group is away. If the replicas refuse the
 * client, as for a wrong cluster name, that wait would never end, and the program would look like a healthy
 * standby.
 */

/** What a wait without a time limit does if the replicas refuse its client. */
export interface RefusalOptions {
  /**
   * Whether it ends with the code `REFUSED`. By default, it goes on waiting, and the process gets a warning
   * unless the client has `onNotice`.
   */
  readonly rejectIfRefused?: boolean | undefined;
}

interface Wait {
  /** Such as `the campaign in scheduler`. */
  readonly what: string;
  readonly reject: ((message: string) => void) | null;
}

export class LastingRefusals {
  readonly #waits = new Set<Wait>();
  readonly #warns: boolean;
  #refusal: string | null = null;
  /** A thousand watches get one warning. */
  #hasWarned = false;

  constructor(warns: boolean) {
    this.#warns = warns;
  }

  /** @returns a function to call when the wait has ended */
  add(what: string, { rejectIfRefused }: RefusalOptions, reject: (message: string) => void): () => void {
    const wait = { what, reject: rejectIfRefused === true ? reject : null };
    this.#waits.add(wait);
    // The caller has not finished setting the wait up.
    if (this.#refusal !== null) queueMicrotask(() => this.#tell(wait));
    return () => this.#waits.delete(wait);
  }

  /** @param refusal null if no replica refuses the client, or one is connected */
  update(refusal: string | null): void {
    if (refusal === this.#refusal) return;
    this.#refusal = refusal;
    if (refusal === null) this.#hasWarned = false;
    for (const wait of [...this.#waits]) this.#tell(wait);
  }

  #tell(wait: Wait): void {
    if (this.#refusal === null || !this.#waits.has(wait)) return;
    const why = `No replica is connected: ${this.#refusal}.`;
    if (wait.reject !== null) return wait.reject(`${wait.what} has ended. ${why}`);
    if (!this.#warns || this.#hasWarned) return;
    this.#hasWarned = true;
    const detail = 'It keeps trying. To get an error instead, pass { rejectIfRefused: true }.';
    process.emitWarning(`${wait.what} cannot go on. ${why}`, {
      type: 'StormglassWarning',
      code: 'REFUSED',
      detail,
    });
  }
}
