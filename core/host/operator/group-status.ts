/** Asks every member of a group how it is. */
import { setTimeout as sleep } from 'node:timers/promises';
import { majorityOf } from '../../raft/quorum.ts';
import type { Probe } from './probe.ts';
import { summaryOf } from './summary.ts';
import type { GroupStatus, Sighting } from './summary.ts';
import { Survey } from './survey.ts';
import type { Member, SurveyOptions } from './survey.ts';

/** If a majority answers and serves no read, an election may be under way. It gets so long to end. */
const electionMs = 1_000;
const askAgainMs = 100;

/**
 * The leader, the quorum and the alarms of a group, and the progress of each member. It needs no quorum, and
 * also answers if no replica does.
 * @throws HostError if an address or a certificate cannot be used
 */
export async function groupStatus(options: SurveyOptions): Promise<GroupStatus> {
  const survey = new Survey(options);
  try {
    const members = await survey.members();
    const reads = await readsOf(members, Math.min(electionMs, survey.timeoutMs));
    const seen = await Promise.all(members.map((member, i) => sightingOf(member, reads[i] ?? null)));
    // Digests can be compared only at one index, and under load each replica is at another one.
    const indexes = seen.flatMap(({ status }) =>
      status === null || status.applied === 0 ? [] : status.applied,
    );
    const index = indexes.length === 0 ? 0 : Math.min(...indexes);
    const digests = await Promise.all(members.map(({ probe }) => digestOf(probe, index)));
    return { ...summaryOf(seen, index, digests), knowsMembers: survey.knowsMembers };
  } finally {
    survey.close();
  }
}

async function readsOf(members: readonly Member[], patienceMs: number): Promise<readonly (number | null)[]> {
  const voters = members.filter(({ votes }) => votes);
  const mayElect = voters.filter(({ probe }) => probe !== null).length >= majorityOf(voters.length);
  const endMs = performance.now() + patienceMs;
  for (;;) {
    const reads = await Promise.all(members.map(async ({ probe }) => (await probe?.read()) ?? null));
    const allServe = members.every(({ probe }, i) => probe === null || reads[i] !== null);
    if (allServe || !mayElect || performance.now() >= endMs) return reads;
    await sleep(askAgainMs);
  }
}

async function sightingOf({ probe, ...member }: Member, read: number | null): Promise<Sighting> {
  const answer = await probe?.ask({ type: 'status' });
  const status = answer?.type === 'report' ? answer.status : null;
  const leader = status?.leader ?? (await probe?.leader()) ?? -1;
  const problem = member.problem ?? probe?.problem ?? null;
  return { ...member, problem, level: probe?.level ?? null, leader, read, status };
}

async function digestOf(probe: Probe | null, index: number): Promise<number | null> {
  const answer = await probe?.ask({ type: 'compare', index });
  return answer?.type === 'digest' ? answer.digest : null;
}
