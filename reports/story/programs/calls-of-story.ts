/** Which calls of clients a story is about. A smaller run needs these, and perhaps no others. */
import type { Finding } from '../../../properties/finding.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { focusOf } from './focus.ts';
import type { Line } from './log/line.ts';

export interface StoryCalls {
  /** Of operations, as in `invoked`. */
  readonly ids: readonly number[];
  /** When the first of them began. */
  readonly fromUs: number;
}

export function callsOfStory(record: RunRecord, log: readonly Line[], finding: Finding): StoryCalls {
  const { calls } = focusOf(record, log, finding);
  return { ids: calls.map(({ call }) => call).sort((a, b) => a - b), fromUs: calls[0]?.fromUs ?? 0 };
}
