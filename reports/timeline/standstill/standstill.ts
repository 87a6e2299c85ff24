/**
 * Why a group of replicas went no further: what the leader sent to those that did not follow, and what they
 * answered; without a leader, who asked for votes, and what the others answered. Such a violation has no
 * wrong step, so its timeline tells what was repeated in vain.
 */
import { numberOf, stringFieldOf } from '../../../properties/run/fields.ts';
import { roleSpans } from '../../../properties/run/roles.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { Finding } from '../../../properties/finding.ts';
import type { TimelineSources } from '../conflict.ts';
import type { Candidate } from '../rules.ts';
import { exchangesOf, hostsMax, silentMaxUs, type Standstill } from './exchanges.ts';
import { followersBehind, requestsRefused, sentToFollower } from './replication.ts';
import { votesAskedFor } from './votes.ts';

/** Returns nothing for other findings, and for systems without replicas. */
export function standstill({ record, past, conflict }: TimelineSources, finding: Finding): Candidate[] {
  if (finding.property !== 'progress' || waitsForTransfer(record, finding)) return [];
  const { steps } = record;
  const [from, until] = [conflict[0]!.step, conflict.at(-1)!.step];
  const group = finding.about?.group;
  const exchanges = exchangesOf(record, group, from, until);
  const still = { record, past, exchanges, fromUs: steps.at[from]!, until, group };
  const leader = heardLeader(still);
  if (leader === null) return votesAskedFor(still);
  const isOfOneServer = finding.about?.['host'] !== undefined;
  const behind = isOfOneServer ? [steps.host[until]!] : followersBehind(still, leader);
  const followers = behind.filter((host) => host !== leader).slice(0, hostsMax);
  return [
    ...followers.flatMap((host) => sentToFollower(still, leader, host)),
    ...requestsRefused(still, leader),
  ];
}

/** Whether the operation asked for another leader: `refusedCandidacy` explains why there was none. */
function waitsForTransfer({ observations }: RunRecord, { about }: Finding): boolean {
  return observations.some(
    ({ observation }) =>
      observation.kind === 'invoked' &&
      numberOf(observation, 'id') === about?.operation &&
      stringFieldOf((observation as { op?: unknown }).op, 'f') === 'transfer',
  );
}

/** The leader of the newest term, if another server heard from it shortly before the end. */
function heardLeader({ record, exchanges, until, group }: Standstill): number | null {
  const untilUs = record.steps.at[until]!;
  const leading = roleSpans(record)
    .filter(
      ({ role, toUs, ...one }) => role === 'leader' && toUs > untilUs && (group ?? one.group) === one.group,
    )
    .sort((a, b) => a.term - b.term)
    .at(-1);
  const heard = exchanges.findLast(({ from, received }) => from === leading?.host && received >= 0);
  return heard !== undefined && untilUs - record.steps.at[heard.step]! < silentMaxUs ? heard.from : null;
}
