/**
 * Ends a run without a verdict: the simulation cannot go on, and its processes are not the reason. `BAD_SCHEMA` and `BAD_STUB` are mistakes in the
 * user's files; `CANNOT_RUN` is a failure of Stormglass or of the machine that it runs on.
 */
export class CannotRun extends Error {
  readonly code: 'BAD_SCHEMA' | 'BAD_STUB' | 'CANNOT_RUN';
  /** What the user can do, as a sentence. */
  readonly next: string;
  constructor(code: CannotRun['code'], message: string, next: string) {
    super(message);
    this.name = 'CannotRun';
    this.code = code;
    this.next = next;
  }
}
