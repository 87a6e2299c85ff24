/** The lines that a program prints become observations. */
import { notePrinted } from '../errors/simulator-errors.ts';
import { redirects } from '../node/child-process/stdio.ts';
import type { Guest } from '../program/guest.ts';
import { printsFor } from '../trace/tracing.ts';

const LINE_MAX = 500;
const LAST_LINES = 5;

export class ProgramLog {
  /** They often give the reason why a program ends. */
  readonly lastLines: string[] = [];

  print(guest: Guest, level: 'log' | 'warn' | 'error', text: string): void {
    notePrinted(text);
    if (guest.program.process !== undefined && redirects(guest, level, text)) return;
    printsFor(guest);
    for (const line of text.split('\n').map((whole) => whole.slice(0, LINE_MAX))) {
      guest.ports.emit({ kind: 'printed', level, text: line });
      this.lastLines.push(line);
      if (this.lastLines.length > LAST_LINES) this.lastLines.shift();
    }
  }
}
