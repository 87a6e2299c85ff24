/** An error in a scenario, and what to write instead. */
export class ScenarioError extends Error {
  readonly code = 'BAD_SCENARIO';
  /** How the author can fix it. */
  readonly next: string;
  constructor(message: string, next: string) {
    super(message);
    this.name = 'ScenarioError';
    this.next = next;
  }
}
