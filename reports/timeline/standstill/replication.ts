/**
 * With a leader: what it sent to followers that lack entries, what they answered, and which requests it
 * refused.
 */
import { numberOf, stringFieldOf } from '../../../properties/run/fields.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import { logStatesOf } from '../../../properties/run/log-states.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { counted, instant } from '../../words/figures.ts';
import type { Candidate } from '../rules.ts';
import {
  answerTo,
  exchangesOf,
  often,
  responseWords,
  silentMaxUs,
  textOfSent,
  type Sent,
  type Standstill,
} from './exchanges.ts';

const bringEntries = new Set(['append', 'snapshotChunk']);

/**
 * The followers that lack entries of the leader, or that it does not hear; those with the shortest logs
 * first.
 */
export function followersBehind({ record, exchanges, until, group }: Standstill, leader: number): number[] {
  const logs = logStatesOf(record).at(until);
  const lastOf = (host: number): number => logs.get(`${host} ${group ?? 0}`)?.last ?? 0;
  const arrived = exchanges.filter(({ received }) => received >= 0);
  const reached = new Set(arrived.filter(({ from }) => from === leader).map(({ to }) => to));
  const heard = new Set(arrived.filter(({ to }) => to === leader).map(({ from }) => from));
  // A follower that is cut off explains nothing, unless all are.
  const behind = heard.size === 0 ? [...reached] : [...heard].filter((host) => lastOf(host) < lastOf(leader));
  return behind.sort((a, b) => lastOf(a) - lastOf(b) || a - b);
}

/** Finds the leader's messages to a follower, and the follower's answers. */
export function sentToFollower(still: Standstill, leader: number, follower: number): Candidate[] {
  const { record, past, exchanges, fromUs, until } = still;
  const toFollower = exchanges.filter(
    ({ from, to, step }) => from === leader && to === follower && past[step] === 1,
  );
  const toLeader = exchanges.filter(({ from, to }) => from === follower && to === leader);
  const name = hostName(follower, record);
  const lastLost = toLeader.findLast(({ step }) => past[step] === 1);
  const last = toFollower.at(-1);
  if (last !== undefined && lastLost !== undefined && toLeader.every(({ lost }) => lost)) {
    return [
      message(last.step, `still sent ${name}: ${last.text}`),
      message(
        lastLost.step,
        `sent ${hostName(leader, record)} ${counted(toLeader.length, 'message')} since ${instant(fromUs)}, and all were lost`,
      ),
    ];
  }
  const entries = toFollower.filter(({ label }) => bringEntries.has(label));
  const answered = entries.findLast((one) => past[answerTo(exchanges, one)?.received ?? -1] === 1);
  const { at } = record.steps;
  if (answered === undefined || at[until]! - at[answered.step]! > silentMaxUs)
    return noEntriesSince(still, leader, follower);
  return [
    sending(answered, `sent ${name}${often(entries.length, fromUs)}`, answered.text),
    response(record, exchanges, answered),
  ];
}

/** The last entries that the leader sent to a follower, and what it sent afterwards. */
function noEntriesSince(
  { record, past, until, group }: Standstill,
  leader: number,
  follower: number,
): Candidate[] {
  const exchanges = exchangesOf(record, group, 0, until);
  const all = exchanges.filter(({ from, to }) => from === leader && to === follower);
  const entries = all.findLast(({ label }) => bringEntries.has(label));
  const other = all.findLast(({ step }) => past[step] === 1);
  if (entries === undefined || other === undefined || other.step <= entries.step) return [];
  const { steps } = record;
  const name = hostName(follower, record);
  const since = all.filter(({ step, label }) => step > entries.step && label === other.label);
  return [
    sending(entries, `sent ${name} entries for the last time`, textOfSent(entries)),
    ...(past[entries.received] === 1 ? [response(record, exchanges, entries)] : []),
    message(
      other.step,
      `had sent ${name} no entries since ${instant(steps.at[entries.step]!)}, but ${counted(since.length, other.label)}`,
    ),
  ];
}

/**
 * The last request of the waiting client that the leader refused, and how much of the leader's log was
 * committed.
 */
export function requestsRefused(
  { record, past, fromUs, until, group }: Standstill,
  leader: number,
): Candidate[] {
  const { steps, observations } = record;
  const asker = steps.host[until]!;
  const refused = observations.filter(
    ({ step, observation }) =>
      observation.kind === 'refused' &&
      numberOf(observation, 'client') === asker &&
      steps.host[step] === leader &&
      past[step] === 1 &&
      steps.at[step]! >= fromUs,
  );
  const last = refused.at(-1);
  const log = logStatesOf(record)
    .at(until)
    .get(`${leader} ${group ?? 0}`);
  if (last === undefined || log === undefined) return [];
  const code = stringFieldOf(last.observation, 'code');
  const committed = `committed: ${log.commit} of ${log.last}`;
  return [
    message(
      last.step,
      `refused ${hostName(asker, record)}${often(refused.length, fromUs)}: ${code} (${committed})`,
    ),
  ];
}

const message = (step: number, text: string): Candidate => ({ rule: 'message', weight: 100, step, text });

function sending({ step, from, to }: Sent, opening: string, text: string): Candidate {
  return { ...message(step, `${opening}: ${text}`), arrow: { from, to, kind: 'request', text } };
}

function response(record: RunRecord, exchanges: readonly Sent[], request: Sent): Candidate {
  return {
    rule: 'message',
    weight: 100,
    step: request.received,
    ...responseWords(record, exchanges, request),
  };
}
