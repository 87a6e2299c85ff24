/**
 * The history of a group's members: what callers asked for, which configurations leaders appended, and which
 * of those were committed. change-answers.ts checks it.
 */
import type { ObservationOf } from '../../../core/observe.ts';
import type { Evidence } from '../../finding.ts';

export interface Roles {
  readonly voters: readonly number[];
  readonly learners: readonly number[];
}

export type Configuration = Pick<
  ObservationOf<'membersChanged'>,
  'since' | 'voters' | 'outgoing' | 'learners'
>;

/** A caller asked to replace the members of the entry `replaces` by these. */
export interface Request extends Roles {
  readonly id: number;
  readonly replaces: number;
  readonly invoked: Evidence;
  /**
   * The request's caller heard that it never began (`failed`), or that the leader stopped it (`given-up`).
   */
  denied: { readonly how: 'failed' | 'given-up'; readonly heard: Evidence } | null;
}

/** A committed configuration, and the one before it. */
export interface Step {
  readonly from: Configuration;
  readonly to: Configuration;
  readonly committed: Evidence;
  /** Requests that may have caused it. */
  readonly causes: readonly Request[];
}

export function isSameRoles(a: Roles, b: Roles): boolean {
  return areSameMembers(a.voters, b.voters) && areSameMembers(a.learners, b.learners);
}

export function areSameMembers(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((one) => b.includes(one));
}

export function membersIn({ voters, learners, outgoing = [] }: Roles & Partial<Configuration>): number[] {
  return [...voters, ...outgoing, ...learners];
}

/** Whether a step reaches the wished members, or takes new voters in as learners first. */
export function leadsTowards(wish: Roles, from: Configuration, to: Configuration): boolean {
  if (isSameRoles(to, wish)) return true;
  const newcomers = wish.voters.filter((voter) => !membersIn(from).includes(voter));
  const prepared = { voters: from.voters, learners: [...from.learners, ...newcomers] };
  return newcomers.length > 0 && isSameRoles(to, prepared);
}

/**
 * Whether a request may take the step after `from`: it names these members, or has made them itself on its
 * way.
 * @param last the step that led to `from`
 */
export function mayContinue(request: Request, from: Configuration, last: Step | undefined): boolean {
  if (request.replaces === from.since) return true;
  const isDone = from.outgoing.length === 0 && isSameRoles(from, request);
  return !isDone && last !== undefined && last.causes.includes(request);
}

/**
 * Whether the answer to a request rules out that it caused a step. A late copy of a request that was given up
 * may begin it anew, as long as the members are those that it names.
 */
export function isRuledOut({ denied, replaces }: Request, { from }: Step): boolean {
  if (denied === null || from.outgoing.length > 0) return false;
  return denied.how === 'failed' || replaces !== from.since;
}
