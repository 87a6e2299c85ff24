/**
 * Fault model: a database's process loses its core, or waits for its disk, in the middle of a statement.
 * The statement has its snapshot, and other statements run before it writes.
 */
import { shown } from '../../../core/text/bad-option.ts';
import type { Fault, FaultControl, Nemesis } from '../faults.ts';
import { aimed } from './answers.ts';
import type { Only } from './only.ts';
import { BadFaultError, storm, withDefaults, type Span } from './storm.ts';

const release = (control: FaultControl): void => control.holdStatement?.(false);

export const slowStatement: Fault = {
  id: 'slow-statement',
  sentence:
    'An SQL statement pauses after it has read its data and before it writes, so that other statements run in between.',
  start: (control) => control.holdStatement?.(true),
  stop: release,
};

export const overtakenStatement: Fault = {
  id: 'overtaken-statement',
  sentence: 'An SQL statement pauses before it writes, while the client repeats the call that caused it.',
  start(control) {
    control.holdStatement?.(true);
    const call = control.request?.call;
    if (call != null) control.repeatCall(call.client, call.id);
  },
  stop: release,
};

/** Options of `slowStatements()`. */
export interface SlowStatementOptions {
  /** Only statements that contain this text, in any case. Default: all that write or lock a row. */
  readonly text?: string | undefined;
  /** Only statements that these services send or get. Default: all. */
  readonly only?: Only | undefined;
  /** The interval between two faults (default 0.3–1.5 s). Each waits for a statement. */
  readonly everyMs?: Span;
  /** How long the statement pauses (default 50–600 ms). */
  readonly lastMs?: Span;
}

/**
 * Lets single statements of SQL yield to others: after they have taken their snapshot, and before
 * they write or lock their first row. An upsert of a document pauses before its insert, and a write of
 * several documents after the first.
 * @throws BadFaultError if an option is wrong
 */
export function slowStatements(options: SlowStatementOptions = {}): Nemesis {
  const defaults = { text: undefined, only: undefined, everyMs: [300, 1_500], lastMs: [50, 600] } as const;
  const { text, only, ...times } = withDefaults<SlowStatementOptions>('slowStatements()', options, defaults);
  if (text !== undefined && typeof text !== 'string')
    throw new BadFaultError(`text is ${shown(text)}: it takes a part of a statement.`, "text: 'UPDATE jobs'");
  const pattern = { on: 'statement', ...(text !== undefined && { text }) } as const;
  return storm({ ...times, kinds: [aimed(slowStatement, pattern, only)] });
}
