/**
 * Decides which code counts for coverage. V8 counts for each script, whoever runs it. So the application gets
 * scripts of its own, which clients, stubs and runs that do not count never use.
 */
import { isBuiltInProgram, isOwnCode } from '../checkout/own-code.ts';
import { currentGuest } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';

/** The source that a script was made from. */
export interface Origin {
  /** A real path. Hooks may add a query. */
  readonly file: string;
  /** The text of the file, or what the program's own compiler made of it. */
  readonly source: string;
  /** As in `Transformed`. Empty if no compiler was needed. */
  readonly mapped: string;
}

export interface CountedScript extends Origin {
  /** The name of its outermost function. V8 reports that, and several scripts have the same file. */
  readonly name: string;
  /** The text that runs, and its offset in the script. */
  readonly text: string;
  readonly offset: number;
}

export interface ScriptWatch {
  compiled(script: CountedScript): void;
  /** A file was loaded that belongs to the scenario: by a client or a stub, or as a stand-in. */
  skipped(file: string): void;
}

let watch: ScriptWatch | null = null;
let scripts = 0;

/** Calls `work`. The files that services load meanwhile run in counted scripts. */
export function countWith<T>(given: ScriptWatch, work: () => T): T {
  watch = given;
  try {
    return work();
  } finally {
    watch = null;
  }
}

/** Whether the current program gets the counted script of this file. */
export function isCounted(file: string): boolean {
  if (watch === null || isOwnCode(file)) return false;
  const guest = currentGuest();
  if (guest !== null && isApplication(guest, file)) return true;
  watch.skipped(file);
  return false;
}

export function isApplication({ ports, program }: Guest, file: string): boolean {
  const isStandIn = program.modules?.some(({ standIn }) => standIn === file) === true;
  return ports.servers.includes(ports.node) && !isBuiltInProgram(program.entry) && !isStandIn;
}

/**
 * Announces a counted script.
 * @param headOf makes what stands before the text, from the name of the outermost function
 */
export function countedHead(origin: Origin, text: string, headOf: (name: string) => string): string {
  const name = `$stormglassCounted${(scripts += 1)}`;
  const head = headOf(name);
  watch?.compiled({ ...origin, name, text, offset: head.length });
  return head;
}
