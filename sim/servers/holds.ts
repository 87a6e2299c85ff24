/** Lets people see what a built-in server holds, when they look into a run. */
import process from 'node:process';

export function holds(lines: () => readonly string[]): void {
  const notify = process.getBuiltinModule('holds') as unknown as
    ((lines: () => readonly string[]) => void) | undefined;
  // On real Node, nobody looks.
  notify?.(lines);
}
