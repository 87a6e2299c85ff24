import { SharedMap } from './shared-map.ts';

/** Each worker thread of a command loads the scenario again. */
const printed = new SharedMap<true>('printed warnings');

/** Prints a warning to standard error, unless a thread of this command has printed it already. */
export function warnOnce(text: string): void {
  if (printed.all.has(text)) return;
  printed.set(text, true);
  process.stderr.write(`warning: ${text}\n`);
}
