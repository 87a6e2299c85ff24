/** `process.stdout` and `process.stderr`. Each whole line appears in the timeline of a run. */
import { Writable } from 'node:stream';
import type { Guest } from '../../program/guest.ts';
import { perBoot } from '../../program/per-boot.ts';
import { notePrintedError } from '../../trace/printed-errors.ts';

/** Each prints what one stream has of an unfinished line. */
const flushesOf = perBoot((): (() => void)[] => []);

/** The last words of a program may have no line end. */
export function flushOutput(guest: Guest): void {
  for (const flush of flushesOf(guest)) flush();
}

export function makeOutput(guest: Guest, level: 'log' | 'error', fd: number): Writable {
  let begun = '';
  const flush = (): void => {
    if (begun !== '') guest.print(level, begun);
    begun = '';
  };
  flushesOf(guest).push(flush);
  const out = new Writable({
    decodeStrings: false,
    write(chunk, _encoding, callback) {
      const lines = (begun + String(chunk)).split('\n');
      begun = lines.pop()!;
      for (const [i, line] of lines.filter(Boolean).entries()) guest.print(level, line, i > 0);
      notePrintedError(guest, lines.join('\n'));
      callback();
    },
    final(callback) {
      flush();
      callback();
    },
  });
  return Object.assign(out, { fd });
}
