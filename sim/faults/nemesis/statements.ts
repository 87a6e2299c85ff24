/**
 * Fault model: a database's process loses its core, or waits for its disk, in the middle of a statement.
 * The statement has its snapshot, and other statements run before it writes.
 */
import { shown } from '../../../core/text/bad-option.ts';
import type { Fault, FaultControl, Nemesis } from '../faults.ts';
import { aimed } from './answers.ts';
import type { Only } from './only.ts';
import { BadFaultError, storm, withDefaults, type Span } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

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

const slowStatementOptions = {
  /** Only statements that contain this text, in any case. Default: all that write or lock a row. */
  text: optional<string | undefined>((text) => {
    if (typeof text !== 'string')
      throw new BadFaultError(
        `text is ${shown(text)}: it takes a part of a statement.`,
        "text: 'UPDATE jobs'",
      );
  }),
  /** Only statements that these services send or get. Default: all. */
  only: optional<Only | undefined>(),
  /** The interval between two faults (default 0.3–1.5 s). Each waits for a statement. */
  everyMs: withDefault<Span>([300, 1_500]),
  /** How long the statement pauses (default 50–600 ms). */
  lastMs: withDefault<Span>([50, 600]),
};

/** Options of `slowStatements()`. */
export interface SlowStatementOptions extends OptionsOf<typeof slowStatementOptions> {}

/**
 * Lets single statements of SQL yield to others: after they have taken their snapshot, and before
 * they write or lock their first row. An upsert of a document pauses before its insert, and a write of
 * several documents after the first.
 * @throws BadFaultError if an option is wrong
 */
export function slowStatements(options: SlowStatementOptions = {}): Nemesis {
  const { text, only, ...times } = withDefaults('slowStatements()', options, slowStatementOptions);
  const pattern = { on: 'statement', ...(text !== undefined && { text }) } as const;
  return storm({ ...times, kinds: [aimed(slowStatement, pattern, only)] });
}
