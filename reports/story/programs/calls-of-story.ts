/** Which calls and crashes a story is about. A smaller run needs these, and perhaps no others. */
import type { Finding } from '../../../properties/finding.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { focusOf } from './focus.ts';
import type { Line } from './log/line.ts';

export interface Kill {
  readonly episode: number;
  readonly host: number;
  readonly atUs: number;
  readonly call: number;
}

export interface StoryCalls {
  /** The ids of operations, as in `invoked`. */
  readonly ids: readonly number[];
  /** When the last of them began. */
  readonly fromUs: number;
  /** The operations that ran at the same time. */
  readonly beside: readonly number[];
  /** Faults that killed a process while it worked on one of the calls, the latest first. */
  readonly kills: readonly Kill[];
}

export function callsOfStory(record: RunRecord, log: readonly Line[], finding: Finding): StoryCalls {
  const { calls, beside } = focusOf(record, log, finding);
  const kills = log.toReversed().flatMap(({ fault, host, at }) => {
    if (fault?.kills !== true || host === null) return [];
    const hit = calls.find(
      ({ lines, toUs }) => toUs >= at && lines.some((one) => one.host === host && one.at <= at),
    );
    return hit === undefined ? [] : [{ episode: fault.episode, host, atUs: at, call: hit.call }];
  });
  return {
    ids: calls.map(({ call }) => call).sort((a, b) => a - b),
    fromUs: calls.at(-1)?.fromUs ?? 0,
    beside: beside.map(({ call }) => call),
    kills,
  };
}
