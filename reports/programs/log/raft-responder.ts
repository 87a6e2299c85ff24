/**
 * Names the replica of a Raft that gave a wrong response, with the role that its messages had shown by then.
 * A stale read from a deposed leader and one from a follower are different mistakes.
 */
import type { ObservationOf } from '../../../core/observe.ts';
import type { Finding } from '../../../properties/finding.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { readsUs } from '../../timeline/handled-by.ts';
import type { Entry } from './entry.ts';
import { notedIn } from './noted.ts';

type Sent = ObservationOf<'raftSent'> & { readonly host: number };

export function responderEntries(record: RunRecord, finding: Finding | null): readonly Entry[] {
  const { steps } = record;
  const operation = finding?.wrongAnswer?.operation;
  const completed = notedIn(record, 'completed').find(({ id }) => id === operation);
  const step = completed && respondingStep(record, completed.step);
  if (completed === undefined || step === undefined) return [];
  const host = steps.host[step]!;
  const before = notedIn(record, 'raftSent')
    .filter((sent) => sent.step <= step)
    .map((sent) => ({ ...sent, host: steps.host[sent.step]! }));
  const role = roleWords(before, host, record);
  if (role === null) return [];
  const client = hostName(steps.host[completed.step]!, record);
  const text = `sent ${client} the wrong response. ${role}`;
  return [
    { kind: 'data', seq: steps.seq[step]!, at: steps.at[step]!, order: -1, host, text, isResponder: true },
  ];
}

/** Undefined unless a single server's messages have reached the client right before its call ended. */
function respondingStep({ steps, messages, servers }: RunRecord, completed: number): number | undefined {
  const sending: number[] = [];
  for (let step = completed; step >= 0 && steps.at[step]! >= steps.at[completed]! - readsUs; step -= 1) {
    const sent = messages.step[steps.message[step]!];
    if (steps.host[step] === steps.host[completed] && sent !== undefined) sending.push(sent);
  }
  const [host = servers, other] = new Set(sending.map((step) => steps.host[step]));
  return host < servers && other === undefined ? sending[0] : undefined;
}

function roleWords(before: readonly Sent[], host: number, record: RunRecord): string | null {
  const isOfLeader = ({ message }: Sent): boolean => message.type === 'AppendEntries';
  const own = before.findLast((sent) => sent.host === host);
  const ofGroup = before.filter(({ message }) => message.group === own?.message.group);
  // With several groups, the last message of a host may have nothing to do with the call.
  if (own === undefined || ofGroup.length < before.length) return null;
  const { term, type } = own.message;
  const role = isOfLeader(own) ? 'the leader' : type === 'RequestVote' ? 'a candidate' : 'a follower';
  const newer = ofGroup.findLast((sent) => isOfLeader(sent) && sent.message.term > term);
  const deposed =
    newer === undefined ? '' : `, but ${hostName(newer.host, record)} already led term ${newer.message.term}`;
  return `By its last message, it was ${role} in term ${term}${deposed}`;
}
