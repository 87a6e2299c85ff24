/** The errors that PostgreSQL gives only here. A violation after one may be no mistake of its client. */
import type { Message } from './protocol.ts';
import { errorField } from './protocol.ts';

export interface Limit {
  readonly error: string;
  /** What to do, as a sentence. */
  readonly instead: string;
}

const limits = [
  [/^no unpinned buffers available/, 'Let fewer connections wait for a lock at once.'],
  [/: Read-only file system$/, 'The simulated server writes only its own data. Copy to STDOUT.'],
  [/^could not execute command .*: Not supported$/s, 'Copy from STDIN, or to STDOUT.'],
] as const;

export function limitIn(answer: readonly Message[]): Limit | null {
  const error = errorField(answer, 'M');
  const [, instead] = (error !== '' && limits.find(([pattern]) => pattern.test(error))) || [];
  return instead === undefined ? null : { error, instead };
}
