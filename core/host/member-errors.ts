/** The operator's next step after a change of the members was refused. */
import type { CoreErrorCode } from '../errors.ts';

const next: { readonly [Code in CoreErrorCode]?: string } = {
  CHANGING: 'Another change is under way. Wait until it has ended.',
  MEMBERS_CHANGED: 'The members have changed meanwhile. Look at them, and ask again.',
  MEMBERS_FIXED: 'The members of this group cannot change.',
  NO_VOTERS: 'A group needs at least one replica that votes. To end the group, stop its replicas.',
  MEMBER_TWICE: 'Name each replica once.',
  TOO_MANY_MEMBERS: 'Remove other members first.',
  MEMBER_WAS_REMOVED: 'A removed replica cannot come back. Let a new one join in an empty folder.',
  UNKNOWN_MEMBER: 'Look at the members for their ids.',
  MEMBER_TOO_OLD: 'A member runs an older version. Upgrade all members first.',
  MEMBER_NOT_MET: 'The leader has never met one of the members that stay. Start it.',
  LEARNER_BEHIND:
    'A new replica has not got the log in time. It stays without a vote: start it, and ask again.',
  NO_QUORUM: 'Too few of the new voters can be reached. Start them, and ask again.',
};

/** @returns a sentence after a space, or nothing for other codes */
export function nextAfter(code: string): string {
  const sentence = next[code as CoreErrorCode];
  return sentence === undefined ? '' : ` ${sentence}`;
}
