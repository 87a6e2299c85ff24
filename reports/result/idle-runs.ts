/**
 * A run is idle if it did none of its scenario's work, for example because no operation succeeded. It breaks
 * no rule, but that proves nothing, so it does not count as checked.
 */
import { counted } from '../words/figures.ts';
import { whyCallsFailed } from './counts/call-errors.ts';
import { addCounters, kindsIn, type Counters } from './counts/counters.ts';
import { whyTooFewWrites } from './counts/raft-messages.ts';
import { whyNothingWritten } from './counts/writes.ts';
import type { CountData, ScenarioTally, SeedOutcome } from './tally.ts';

/** The section of the counters that has the number of idle runs, by their reason. */
const IDLE_SECTION = 'idle-runs';

/** The counter of the runs whose clients have a workload, and yet made no call. */
export const UNASKED = ['workload', 'runs without a call'] as const;
const NO_CALL = 'no client made a call';

/** Begins the reason why clients have waited in place of calling. */
export const NOT_READY = 'the clients could not begin';

const AFTER_REASON = '. ';

/** Results store why clients were not served as one text: the reason, and then further facts. */
export function unservedText(reason: string, facts: string): string {
  return reason + AFTER_REASON + facts;
}

/** The reason in such a text, without the further facts. */
export function unservedReason(text: string): string {
  const [reason = text] = text.split(AFTER_REASON);
  return reason;
}

export function askedIn({ operationsOk, operationsFail, operationsInfo, operationsOpen }: CountData): number {
  return operationsOk + operationsFail + operationsInfo + operationsOpen;
}

/**
 * Why runs that violated nothing say nothing: nobody was served who asked, no process did anything, or no
 * model knows what was asked for. Null where they do say something.
 * @param unserved why no operation succeeded, where that is known
 */
export function whyIdle(counts: CountData, unserved?: string): string | null {
  const asked = askedIn(counts);
  if (asked > 0 && counts.operationsOk === 0) {
    return `none of ${counted(asked, 'operation')} succeeded${unserved === undefined ? '' : `: ${unserved}`}`;
  }
  if (asked === 0 && unserved?.startsWith(NOT_READY) === true) return unserved;
  if (counts.activeRuns === 0) return 'no process did anything';
  return counts.operationsShown > 0 && counts.operationsChecked === 0
    ? 'no linearizability model handles the operations of the workload'
    : null;
}

/** The counters of a run, with one more if it was idle. Its key has no figures, so that runs add up. */
export function withIdleRun({ findings, counts, counters, unserved }: SeedOutcome): Counters | undefined {
  if (findings.length > 0 || idleByCounters(counters).length > 0) return counters;
  const isUnserved = counts.operationsOk === 0 && (askedIn(counts) > 0 || unserved?.startsWith(NOT_READY));
  const reason = isUnserved
    ? 'no operation succeeded'
    : onlyErrorIn(counts, counters) !== undefined
      ? 'no call got a successful response'
      : counters?.['raft-writes']?.['acknowledged'] === 0
        ? 'no write succeeded'
        : (whyIdle(counts) ?? (unaskedRunsIn(counters) > 0 ? NO_CALL : null));
  return reason === null ? counters : addCounters(counters, { [IDLE_SECTION]: { [reason]: 1 } });
}

function idleByCounters(counters: Counters = {}): readonly { why: string; runs: number }[] {
  return kindsIn(counters)
    .flatMap((kind) => kind.idleRuns?.(counters) ?? [])
    .filter(({ runs }) => runs > 0);
}

function unaskedRunsIn(counters: Counters | undefined): number {
  const [section, key] = UNASKED;
  return counters?.[section]?.[key] ?? 0;
}

/** The reasons for which runs were idle, the most frequent first. */
export function idleRunsIn(counters: Counters | undefined): readonly { why: string; runs: number }[] {
  return [
    ...Object.entries(counters?.[IDLE_SECTION] ?? {}).map(([why, runs]) => ({ why, runs })),
    ...idleByCounters(counters),
  ]
    .filter(({ runs }) => runs > 0)
    .sort((a, b) => b.runs - a.runs);
}

/**
 * Why all runs of a scenario together say nothing of what clients were answered, or of its writes. Null if
 * they do, or if a violation says enough.
 */
export function idleIn({ seeds, kinds, counts, unserved, counters }: ScenarioTally): string | null {
  if (seeds === 0 || kinds.length > 0) return null;
  const status = onlyErrorIn(counts, counters);
  return (
    whyIdle(counts, unserved?.why ?? whyCallsFailed(counters)) ??
    whyNothingWritten(counters) ??
    (status === undefined ? null : `no call got a successful response, only errors such as ${status}`) ??
    whyTooFewWrites(counters)
  );
}

/**
 * One of the statuses, if every response was an error. The section `error-responses` counts the calls that
 * have returned to clients which got only errors.
 */
function onlyErrorIn({ operationsOk }: CountData, counters: Counters | undefined): string | undefined {
  const statuses = Object.entries(counters?.['error-responses'] ?? {});
  const calls = statuses.reduce((total, [, count]) => total + count, 0);
  return calls === 0 || calls < operationsOk ? undefined : statuses[0]?.[0];
}

/** Why no client was served, if they waited in vain for a service or a login. */
export function whyNotBegun(tally: ScenarioTally): string | null {
  const why = tally.unserved?.why;
  return why?.startsWith(NOT_READY) === true && idleIn(tally) !== null ? why : null;
}
