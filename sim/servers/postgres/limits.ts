/** The errors that PostgreSQL gives only here. A violation after one may be no mistake of its client. */
import { simulator } from '../simulator.ts';
import type { Message } from './protocol.ts';
import { errorField } from './protocol.ts';

const limits = [
  [/^no unpinned buffers available/, 'Let fewer connections wait for a lock at once.'],
  [/: Read-only file system$/, 'The simulated server writes only its own data. Copy to STDOUT.'],
  [/^could not execute command .*: Not supported$/s, 'Copy from STDIN, or to STDOUT.'],
] as const;

export function noteLimits(answer: readonly Message[]): void {
  const error = errorField(answer, 'M');
  const [, instead] = limits.find(([pattern]) => pattern.test(error)) ?? [];
  if (instead !== undefined) simulator()?.noteRefusal(error, instead);
}
