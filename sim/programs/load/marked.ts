/** For `run --changed`: the application gets texts of its files in which functions report that they run. */
import { ownWork } from '../../heartbeat.ts';
import { isOwnCode } from '../checkout/own-code.ts';
import { currentGuest } from '../program/current.ts';
import { contexts } from '../trace/tracing.ts';
import { isApplication } from './counted.ts';

/** The name under which a file gets `reportMark`. */
export const MARK = '$stormglassMark';

export interface Marking {
  /** Adds calls of `MARK`, and keeps the numbers of all lines. It is asked once for each text. */
  textOf(file: string, source: string): string;
  /** A file was loaded that belongs to the scenario: by a client or a stub, or as a stand-in. */
  skipped(file: string, source: string): void;
  /** A program has read a file as data. */
  read(file: string): void;
  /**
   * @param cause the id of the work that the program does. Undefined: it acts by itself
   * @param loop the key of the timer whose round this is, if a script watches timers
   */
  ran(id: number, cause: string | undefined, loop: string | undefined): void;
}

let marking: Marking | null = null;

/** Calls `work`. The files that services load meanwhile get their marks. */
export function markWith<T>(given: Marking, work: () => T): T {
  marking = given;
  try {
    return work();
  } finally {
    marking = null;
  }
}

export function reportRead(file: string): void {
  marking?.read(file);
}

export function reportMark(id: number): void {
  const { request, loop } = contexts.getStore() ?? {};
  marking?.ran(id, request, (loop as { readonly key: string } | undefined)?.key);
}

/** @param plain the code of `source` @returns the function that gives the code for the current program */
export function markable<Code>(
  file: string,
  source: string,
  plain: Code,
  compile: (text: string) => Code,
): () => Code {
  let marked: { readonly by: Marking; readonly code: Code } | undefined;
  return () => {
    const by = marking;
    if (by === null || isOwnCode(file)) return plain;
    const guest = currentGuest();
    if (guest === null || !isApplication(guest, file)) {
      by.skipped(file, source);
      return plain;
    }
    const withMarks = (): Code => {
      const text = by.textOf(file, source);
      return text === source ? plain : compile(text);
    };
    if (marked?.by !== by) marked = { by, code: ownWork(withMarks) };
    return marked.code;
  };
}
