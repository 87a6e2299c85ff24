/**
 * Explains why there was no leader: the last candidate that lost, the server that refused its vote, and the
 * entry that the candidate lacked.
 */
import { numberOf } from '../../../properties/run/fields.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import { formatObservation } from '../../words/observation-words.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { logStatesOf, termAt, type LogStates } from '../../../properties/run/log-states.ts';
import type { Candidate } from '../rules.ts';

interface LogEnd {
  readonly index: number;
  readonly term: number;
}

/**
 * Finds the last candidacy that failed because a voter had a longer log. Returns the entry, the candidacy and
 * the refusal.
 */
export function refusedCandidacy(record: RunRecord, until: number): Candidate[] {
  const { observations, steps, messages } = record;
  const elected = new Set<number>();
  const logs = logStatesOf(record);
  for (let i = observations.length - 1; i >= 0; i -= 1) {
    const { step, group, observation } = observations[i]!;
    if (step > until) continue;
    if (observation.kind === 'leaderElected') elected.add(numberOf(observation, 'term'));
    if (observation.kind !== 'campaigned' || (observation as { pre?: unknown }).pre === true) continue;
    const term = numberOf(observation, 'term');
    if (elected.has(term)) continue;
    const candidate = steps.host[step]!;
    const name = hostName(candidate, record);
    const ours = logEnd(logs, candidate, group, step);
    for (
      let asked = step + 1;
      asked <= until && steps.at[asked]! - steps.at[step]! < answerMaxUs;
      asked += 1
    ) {
      const message = steps.message[asked]!;
      const isAsked =
        message >= 0 &&
        messages.label[message] === 'vote' &&
        steps.host[messages.step[message]!] === candidate;
      if (!isAsked) continue;
      const voter = steps.host[asked]!;
      const theirs = logEnd(logs, voter, group, asked);
      if (theirs.term < ours.term || (theirs.term === ours.term && theirs.index <= ours.index)) continue;
      const reported = lastOf(record, 'transferStarted', voter, step, 'target', candidate);
      const missing = lastOf(record, 'entryAppended', voter, asked, 'index', ours.index + 1);
      const ends = `its own log ends at entry ${theirs.index}, ${name}'s at ${ours.index}`;
      return [
        ...(reported === null ? [] : [{ ...reported, rule: 'election' as const, weight: 82 }]),
        { rule: 'election', weight: 79, step, text: formatObservation(observation, record) },
        { rule: 'election', weight: 80, step: asked, text: `refused ${name} its vote: ${ends}` },
        ...(missing === null
          ? []
          : [
              {
                rule: 'entry' as const,
                weight: 81,
                step: missing.step,
                text: `${missing.text}, which ${name} did not get in time`,
              },
            ]),
      ];
    }
  }
  return [];
}

/** Vote requests that arrive later than this are ignored. */
const answerMaxUs = 1_000_000;

/** The last entry of a server's log before a step. */
function logEnd(logs: LogStates, host: number, group: number, step: number): LogEnd {
  const log = logs.at(step - 1).get(`${host} ${group}`);
  return log === undefined ? { index: 0, term: 0 } : { index: log.last, term: termAt(log, log.last) ?? 0 };
}

/** The last observation of this kind that a host made before a step, with this field; in words. */
function lastOf(
  record: RunRecord,
  kind: string,
  host: number,
  before: number,
  field: string,
  value: number,
): Pick<Candidate, 'step' | 'text'> | null {
  const found = record.observations.findLast(
    ({ step, observation }) =>
      step < before &&
      record.steps.host[step] === host &&
      observation.kind === kind &&
      numberOf(observation, field) === value,
  );
  return found === undefined
    ? null
    : { step: found.step, text: formatObservation(found.observation, record) };
}
