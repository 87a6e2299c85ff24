/** Logs a client in before its calls: once, unless that fails or the session ends. */

/** One 401 may be the right answer to a call, such as a login with a wrong password. */
const REFUSALS = 2;

export class Login {
  /** Why the last attempt failed; null: it did not. */
  error: unknown = null;
  readonly #logIn: (attempt: number) => Promise<void>;
  #attempt: Promise<void> | null = null;
  #attempts = 0;
  #refusals = 0;

  constructor(logIn: (attempt: number) => Promise<void>) {
    this.#logIn = logIn;
  }

  /** Rejects as the user's function does. */
  ensure(): Promise<void> {
    if (this.#attempt !== null) return this.#attempt;
    this.#attempts += 1;
    this.#attempt = this.#logIn(this.#attempts).then(
      () => {
        this.error = null;
      },
      (error: unknown) => {
        this.#attempt = null;
        this.error = error;
        throw error;
      },
    );
    return this.#attempt;
  }

  /**
   * Call it at the end of each call. A logout, or a session store that has lost its data, ends the session.
   */
  ended(error: unknown): void {
    const { status, response } = (error ?? {}) as { status?: unknown; response?: { status?: unknown } };
    this.#refusals = (status ?? response?.status) === 401 ? this.#refusals + 1 : 0;
    if (this.#refusals < REFUSALS) return;
    this.#refusals = 0;
    this.#attempt = null;
  }
}
