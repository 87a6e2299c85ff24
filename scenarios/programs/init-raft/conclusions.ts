/** Conclusions from the trial runs, which both the summary and the scenario file state. */
import { firstOfEach } from '../../../properties/map-entries.ts';
import type { Gap } from '../messages/gaps.ts';
import type { SeenRaft } from './contract.ts';
import type { Measured } from './measure.ts';

const NEEDED: SeenRaft['types'] = ['RequestVote', 'VoteReply', 'AppendEntries', 'AppendReply'];
const GAPS_MAX = 8;

export function typesOf({ start, clients }: Measured): SeenRaft['types'] {
  return [...new Set([...start.types, ...(clients?.types ?? [])])];
}

/**
 * The kinds of message that were not understood. If all types of Raft are known, the others are not Raft's.
 */
export function gapsOf(measured: Measured): readonly Gap[] {
  const { options, start, clients } = measured;
  if (start.hasNotes) return [];
  const types = typesOf(measured);
  const isComplete = options.messagesShow === 'logs' && NEEDED.every((type) => types.includes(type));
  // At a wrong port, the replicas may have passed on what the client sent.
  const all = [...start.gaps, ...(clients?.servedMs == null ? [] : clients.gaps)];
  const needed = all.filter(({ hidesEntries }) => hidesEntries || !isComplete);
  return firstOfEach(needed, ({ kind }) => kind).slice(0, GAPS_MAX);
}

export function isTimeMeasured({ start, failoverMs }: Measured): boolean {
  return (start.electionMs ?? failoverMs) !== null;
}

export function hasLeader({ start, clients }: Measured): boolean {
  return (start.firstLeaderMs ?? clients?.firstLeaderMs ?? null) !== null;
}

/** Whether `run` can test anything. */
export function isServed({ clients }: Measured): boolean {
  return clients?.servedMs != null;
}
