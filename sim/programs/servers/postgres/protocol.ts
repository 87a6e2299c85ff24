/** The messages of PostgreSQL, with those that only the server writes or reads. */
import { framed, message } from '../../wire/postgres-messages.ts';

export * from '../../wire/postgres-messages.ts';

const sync = message('S');
export const copyFailure = (reason: string): Buffer => message('f', reason);
export const copyRows = (rows: string): Buffer =>
  Buffer.concat([framed('d', Buffer.from(rows)), message('c')]);

/** Runs a statement without changing the client's unnamed one. */
export function statement(text: string): Buffer {
  const name = 'stormglass';
  // Zeros at the end: no types of parameters; no values, and results as text; all rows.
  const parse = framed('P', Buffer.from(`${name}\0${text}\0\0\0`));
  const bind = framed('B', Buffer.from(`\0${name}\0${'\0'.repeat(6)}`));
  const execute = framed('E', Buffer.alloc(5));
  return Buffer.concat([parse, bind, execute, message('C', `S${name}`), sync]);
}

export function refusal(code: string, text: string): Buffer {
  return message('E', 'SFATAL', 'VFATAL', `C${code}`, `M${text}`, '');
}

/** The settings in a client's start message. */
export function startSettings(start: Buffer): ReadonlyMap<string, string> {
  const words = start.subarray(8).toString().split('\0');
  const settings = new Map<string, string>();
  for (let i = 0; i + 1 < words.length && words[i] !== ''; i += 2) settings.set(words[i]!, words[i + 1]!);
  return settings;
}
