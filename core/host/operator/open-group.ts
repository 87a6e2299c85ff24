/**
 * A group that began with an older release admits all local users, because its older members and clients know
 * no secret (network/secret.ts). An operator ends that when all are upgraded.
 */
import { HostError } from '../host-error.ts';
import { proofOf } from '../network/secret.ts';
import type { ReplicaStatus } from '../running-replica.ts';
import { ownerOnlyClaim } from './messages.ts';
import { Survey } from './survey.ts';
import type { Member, SurveyOptions } from './survey.ts';

/**
 * Asks each member first, since a group in which only some demand the secret could lose its quorum.
 * @throws HostError `STILL_OPEN` | `BAD_SECRET`
 */
export async function makeOwnerOnly(options: SurveyOptions): Promise<void> {
  const proof = proofOf(ownerOnlyClaim);
  const ask = ({ probe }: Member, isTrial: boolean) => probe?.ask({ type: 'ownerOnly', proof, isTrial });
  await withMembers(options, async (members) => {
    for (const member of members) {
      const admits = await admissionOf(member);
      if (admits === undefined) throw stillOpen(member, 'runs an older release', 'Upgrade it');
      if (admits === 'anybody' || admits === 'certified')
        throw stillOpen(member, 'runs with --insecure or TLS, and so uses no secret', 'Start it without');
      if ((await ask(member, true))?.type !== 'sameSecret')
        throw stillOpen(member, 'has another secret', 'Run all replicas and this command as one user');
    }
    // Each of them hangs up on all its callers in place of an answer, so they take turns.
    for (const member of members) await ask(member, false);
  });
  await withMembers(options, async (members) => {
    for (const member of members)
      if ((await admissionOf(member)) !== 'owner') throw stillOpen(member, 'has not changed', 'Read its log');
  });
}

/** Whether a replica that joins this group must admit all local users, as its members do. */
export function isOpenGroup(options: SurveyOptions): Promise<boolean> {
  return withMembers(options, async (members) => {
    const found = await Promise.allSettled(members.map(admissionOf));
    const answers = found.filter((one) => one.status === 'fulfilled');
    return answers.length > 0 && answers.every(({ value }) => value !== 'owner');
  });
}

/** @throws HostError `STILL_OPEN` if the member does not answer */
async function admissionOf(member: Member): Promise<ReplicaStatus['admits']> {
  const answer = await member.probe?.ask({ type: 'status' });
  const problem = member.problem ?? member.probe?.problem ?? null;
  if (problem !== null) throw stillOpen(member, `is unreachable (${problem})`, 'Start or remove it');
  return answer?.type === 'report' ? answer.status.admits : undefined;
}

async function withMembers<T>(
  options: SurveyOptions,
  work: (members: readonly Member[]) => Promise<T>,
): Promise<T> {
  const survey = new Survey(options);
  try {
    return await work(await survey.members());
  } finally {
    survey.close();
  }
}

function stillOpen({ address }: Member, what: string, next: string): HostError {
  return new HostError('STILL_OPEN', `the replica at ${address} ${what}.`, `${next}, and try again.`);
}
