/** The decisions by which a client follows the members of its group (roster.ts), one small function each. */
import type { ReportedMembers } from '../client-messages.ts';

/** Replicas announce changes by themselves. Questions make up for lost messages, and for older releases. */
const askEveryUs = 2_000_000;

export const rosterRules = {
  /**
   * How long the client waits before it asks a replica again that has answered. An idle client asks too:
   * when it needs the group again, all replicas that it knew may be gone.
   * @param hasAnswered false: the client has just connected, and has not asked yet
   */
  waitBeforeQuestion(hasAnswered: boolean): number {
    return hasAnswered ? askEveryUs : 0;
  },

  /**
   * Whether these members take the place of those that the client trusts. A replica that was away may tell
   * members of long ago, and an entry that is not committed may be undone.
   */
  replacesTrusted(reported: ReportedMembers, trusted: ReportedMembers | null): boolean {
    return reported.committed === true && reported.since >= (trusted?.since ?? 0);
  },

  /**
   * Whether the client uses these members besides the trusted ones. The replica that told them may be gone
   * before it can say that they are committed.
   */
  addsToTrusted(reported: ReportedMembers, trusted: ReportedMembers | null): boolean {
    return reported.since > (trusted?.since ?? -1);
  },

  /**
   * Whether the client also uses replicas that are no members: those that answer, and the given addresses.
   * If all members answer, none of them knows newer ones. Otherwise the client may be out of date.
   */
  usesOthers(allMembersAnswer: boolean): boolean {
    return !allMembersAnswer;
  },
};

export type RosterRules = typeof rosterRules;
