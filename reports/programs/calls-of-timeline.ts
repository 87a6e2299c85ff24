/** Finds the calls and crashes that the timeline of a run of programs is about. */
import type { Finding } from '../../properties/finding.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import type { TimelineCalls } from '../timeline/step.ts';
import { focusOf } from './focus.ts';
import type { Line } from './log/line.ts';

export function callsOfTimeline(record: RunRecord, log: readonly Line[], finding: Finding): TimelineCalls {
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
