/** `process.stdout` and `process.stderr`. Each whole line appears in the story of a run. */
import { Writable } from 'node:stream';
import type { Machine } from '../../program/guest.ts';

export function makeOutput(machine: Machine, level: 'log' | 'error', fd: number): Writable {
  let begun = '';
  const out = new Writable({
    decodeStrings: false,
    write(chunk, _encoding, callback) {
      const lines = (begun + String(chunk)).split('\n');
      begun = lines.pop()!;
      for (const line of lines) if (line !== '') machine.print(level, line);
      callback();
    },
    final(callback) {
      if (begun !== '') machine.print(level, begun);
      callback();
    },
  });
  return Object.assign(out, { fd });
}
