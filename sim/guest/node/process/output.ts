/** `process.stdout` and `process.stderr`. Each whole line appears in the story of a run. */
import { Writable } from 'node:stream';
import type { Guest } from '../../program/guest.ts';

export function makeOutput(guest: Guest, level: 'log' | 'error', fd: number): Writable {
  let begun = '';
  const out = new Writable({
    decodeStrings: false,
    write(chunk, _encoding, callback) {
      const lines = (begun + String(chunk)).split('\n');
      begun = lines.pop()!;
      for (const line of lines) if (line !== '') guest.print(level, line);
      callback();
    },
    final(callback) {
      if (begun !== '') guest.print(level, begun);
      callback();
    },
  });
  return Object.assign(out, { fd });
}
