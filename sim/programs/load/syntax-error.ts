/** What a compiler says of a text that it cannot read. */
export interface Problem {
  readonly message: string;
  /** From 1. */
  readonly line: number;
  /** From 0. */
  readonly column: number;
}

export function syntaxError(file: string, { message, line, column }: Problem): SyntaxError {
  const error = new SyntaxError(message.trim());
  error.stack = `${String(error)}\n    at ${file}:${line}:${column + 1}`;
  return error;
}
