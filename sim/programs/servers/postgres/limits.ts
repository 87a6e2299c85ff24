/** The errors that PostgreSQL gives only here. A violation after one may be no mistake of its client. */
import type { Message } from './protocol.ts';
import { errorField } from './protocol.ts';

export interface Limit {
  readonly error: string;
  /** A sentence that tells the user how to avoid the error. */
  readonly instead: string;
}

const limits = [
  [/^no unpinned buffers available/, 'Let fewer connections wait for a lock at once.'],
  [/: Read-only file system$/, 'The simulated server writes only its own data. Copy to STDOUT.'],
  [/^could not execute command .*: Not supported$/s, 'Copy from STDIN, or to STDOUT.'],
  [
    /^extension "vector" is not available/,
    'Run npm install --save-dev @electric-sql/pglite-pgvector @electric-sql/pglite@0.6',
  ],
  [
    /^could not open (dictionary |affix |stop-word )?file "(\/|.*" for reading)/,
    'The simulated server has no files but its data. Copy from STDIN.',
  ],
  [/^could not access file ".*_and_/, 'Use the encoding UTF8 in simulated runs.'],
  [
    /^extension ".*" is not available|^could not (access file|load library) "|not supported (by|in) this build/,
    'PGlite does not have it. Do without it in simulated runs.',
  ],
  [
    /^locale ".*" cannot be simulated|^collation "([a-z]{2,3}_[A-Z]{2}.*|.*-x-icu)" for encoding .* does not exist/,
    'Use the default collation, C, or one of ICU for und or en in simulated runs.',
  ],
] as const;

export function limitIn(answer: readonly Message[]): Limit | null {
  const error = errorField(answer, 'M');
  const [, instead] = (error !== '' && limits.find(([pattern]) => pattern.test(error))) || [];
  return instead === undefined ? null : { error, instead };
}
