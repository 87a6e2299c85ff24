/** Asks a group for its members, and changes them. Each takes several requests. */
import { setTimeout } from 'node:timers/promises';
import type { ReportedMembers } from '../../client-messages.ts';
import { errorOf } from '../../client/answers.ts';
import type { ClientOperation } from '../../client/client.ts';
import type { ClientDriver, Completion } from './client-driver.ts';
import { addedBy, isAsWished, isOnTheWay, mistakeIn, wishOf } from '../member-list.ts';
import type { MemberChange } from '../member-list.ts';
import { OperationError, refused, requireDone } from './operation-error.ts';

/**
 * Any replica tells its members, also one that is behind or was removed. So a linearizable read comes first,
 * and the answer must include the entry that it saw.
 */
export async function currentMembers(driver: ClientDriver): Promise<ReportedMembers> {
  await requireMemberChanges(driver);
  const { place } = await ask(driver, { f: 'get', key: '' });
  return (await ask(driver, { f: 'members', asOf: place })).value as ReportedMembers;
}

/**
 * New voters become learners first. A leader that takes over after that step does not know the wish, and
 * finds other members than the request names. So the request goes on from those.
 */
export async function changeMembers(
  driver: ClientDriver,
  change: MemberChange,
  withinMs: number,
): Promise<ReportedMembers> {
  driver.network.requireAllowed(addedBy(change));
  const before = await membersOfLeader(driver);
  const mistake = mistakeIn(before, change);
  if (mistake !== null) throw refused('changeMembers', { error: mistake });
  const wish = wishOf(before, change);
  if (before.committed === true && isAsWished(before, wish)) return before;
  for (let replaces = before.since; ;) {
    const { outcome, value } = await driver.execute({
      f: 'changeMembers',
      ...wish,
      replaces,
      withinUs: withinMs * 1_000,
    });
    const found = value as ReportedMembers;
    if (errorOf(value) !== 'MEMBERS_CHANGED' || !isOnTheWay(found, before, wish)) {
      const hasBegun = outcome === 'fail' && replaces !== before.since;
      requireDone('changeMembers', hasBegun ? 'info' : outcome, value, driver.links.problem);
      return found;
    }
    replaces = found.since;
  }
}

/** A question changes nothing, so its outcome is never unknown. */
async function ask(driver: ClientDriver, question: ClientOperation): Promise<Completion> {
  const ended = await driver.execute(question);
  requireDone('members', ended.outcome === 'ok' ? 'ok' : 'fail', ended.value, driver.links.problem);
  return ended;
}

/** Only a leader checks a change. It refuses one without voters, and tells its members with that. */
async function membersOfLeader(driver: ClientDriver): Promise<ReportedMembers> {
  await requireMemberChanges(driver);
  const nobody = { f: 'changeMembers', voters: [], learners: [], replaces: 0, withinUs: 0 } as const;
  const { outcome, value } = await driver.execute(nobody);
  if (errorOf(value) !== 'NO_VOTERS')
    requireDone('changeMembers', outcome === 'ok' ? 'ok' : 'fail', value, driver.links.problem);
  return value as ReportedMembers;
}

async function requireMemberChanges(driver: ClientDriver): Promise<void> {
  const late = setTimeout(driver.giveUpUs / 1_000, 'late', { ref: false });
  if ((await Promise.race([driver.links.connected, late])) === 'late') {
    throw new OperationError('FAILED', 'fail', 'members did not happen. No replica could be reached.');
  }
  if (driver.links.someAreOlder) throw refused('members', { error: 'MEMBER_TOO_OLD' });
}
