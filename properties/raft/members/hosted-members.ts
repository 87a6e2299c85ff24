/**
 * A host of several groups may start and stop members while it runs. A client takes WRONG_GROUP to mean that
 * nothing has happened, so a host may not say that of a request that it has passed on to a member.
 */
import { property, type Fail } from '../../fold.ts';

export type HostObservation =
  /** `shares`: the host can add and remove. `isAdded` is `null` for a member that the host starts with. */
  | { readonly kind: 'memberAdded'; readonly shares: boolean; readonly isAdded: boolean | null }
  | { readonly kind: 'memberRemoved'; readonly shares: boolean; readonly isRemoved: boolean }
  | { readonly kind: 'attemptPassedOn'; readonly client: number; readonly attempt: number };

type Of<Kind> = Extract<HostObservation, { readonly kind: Kind }>;

/** The member of one group in one boot of a host. */
interface Member {
  readonly state: 'absent' | 'running' | 'removed';
  /** The attempts of writes that the member has got, as `client/attempt`. */
  readonly attempts: Set<string>;
}

function violation(rule: string, what: string, expected: string, observed: string): Parameters<Fail>[0] {
  return {
    rule,
    message: `A host of several groups ${what}.`,
    expected: { answer: expected, reason: 'That follows from the members that it has started and stopped.' },
    observed: { answer: observed, reason: `It ${what}.` },
  };
}

const done = (isDone: boolean): string => (isDone ? 'done' : 'refused');

function isQuiet(member: Member, { kind }: { readonly kind: string }, fail: Fail): Member {
  if (member.state !== 'removed') return member;
  return fail(violation('removed-member-runs', 'let a member run on after its removal', 'nothing', kind));
}

/** Checks what a host does for members that come and go. */
export const hostedMembers = property<Member>('hosted-members', {
  sentence:
    'A host of several groups runs a member from its start to its removal, and refuses only requests that no member has got.',
  family: 'raft',
  mayNeverRun: true,
  scope: 'boot',
  start: () => ({ state: 'absent', attempts: new Set() }),
  on: {
    memberAdded(member, { shares, isAdded }: Of<'memberAdded'>, fail) {
      const mayAdd = shares && member.state === 'absent';
      if (isAdded !== null && isAdded !== mayAdd) {
        const what = `${isAdded ? 'added' : 'did not add'} a member that was ${member.state}`;
        return fail(violation('wrong-addition', what, done(mayAdd), done(isAdded)));
      }
      return isAdded === false ? member : { ...member, state: 'running' };
    },
    memberRemoved(member, { shares, isRemoved }: Of<'memberRemoved'>, fail) {
      const mayRemove = shares && member.state === 'running';
      if (isRemoved === mayRemove) return isRemoved ? { ...member, state: 'removed' } : member;
      const what = `${isRemoved ? 'removed' : 'did not remove'} a member that was ${member.state}`;
      return fail(violation('wrong-removal', what, done(mayRemove), done(isRemoved)));
    },
    attemptPassedOn(member, { client, attempt }: Of<'attemptPassedOn'>) {
      member.attempts.add(`${client}/${attempt}`);
      return member;
    },
    refused(member, { code, client, attempt }, fail) {
      const wasGot = member.state === 'running' || member.attempts.has(`${client}/${attempt}`);
      if (code !== 'WRONG_GROUP' || !wasGot) return member;
      const what = 'refused a request with WRONG_GROUP although a member of that group was there for it';
      return fail(violation('wrong-refusal', what, 'no refusal', code));
    },
    applied: isQuiet,
    campaigned: isQuiet,
    entryAppended: isQuiet,
    voted: isQuiet,
  },
});
