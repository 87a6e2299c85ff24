/** The answer of an operation. The session remembers it and makes a `Reply` of it. */
export interface Answer {
  readonly value: unknown;
  /** The answer only says that the request waits. The final answer comes through `Effects.answer`. */
  readonly waits: boolean;
}

/** A refusal with the values that led to it. It changes nothing. */
export interface Refusal {
  readonly error: string;
  readonly [field: string]: unknown;
}

export function answered(value: unknown): Answer {
  return { value, waits: false };
}
