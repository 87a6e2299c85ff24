/**
 * The members of a group change step by step (paper, section 6): any majority of one committed configuration
 * overlaps with any majority of the next. So two configurations in a row have the same voters, or one of them
 * is the joint configuration of both. A leader appends the next one when the one before is committed: else
 * there might be three at once.
 */
import { evidence, side, type Violation } from '../../finding.ts';
import type { EntryKind, Envelope, ObservationOf } from '../../../core/observe.ts';
import { checkedCount } from '../../checked-count.ts';
import { hostNamer } from '../../words.ts';
import type { Property } from '../../property.ts';
import { areSameMembers } from './change-history.ts';

type Configuration = Pick<ObservationOf<'membersChanged'>, 'since' | 'voters' | 'outgoing' | 'learners'>;

/** Checks the committed configurations of a group. */
export const configurationOrder: Property = {
  id: 'configuration-order',
  sentence:
    'All servers commit the same sequence of membership configurations, and any majority of one overlaps any majority of the next.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'configurations');
    const nameOf = hostNamer(context);
    /** By server: what its log holds, oldest first. */
    const logs: Configuration[][] = Array.from({ length: context.hosts }, () => []);
    /** Ascending. */
    const committed: Configuration[] = [];
    /** By server: the entry of the last configuration in its log that is not committed there; 0: none. */
    const pending: number[] = Array.from({ length: context.hosts }, () => 0);
    /** By server: the entry of the members that it goes by, and the end of its log; −1: unknown. */
    const inForce: number[] = Array.from({ length: context.hosts }, () => 0);
    const ends: number[] = Array.from({ length: context.hosts }, () => -1);
    /** The servers whose log a snapshot has replaced since they last reported members or a commit. */
    const replaced = new Set<number>();
    /** By index: the kind of each entry that any server has applied. */
    const appliedKinds: EntryKind[] = [];

    /** It is reported at the end of the run, because a finding of the harm that it does says more. */
    let outdated: Violation | undefined;

    const format = ({ voters, outgoing, learners }: Configuration): string => {
      const all = (hosts: readonly number[]): string => hosts.map(nameOf).join(', ');
      const old = outgoing.length === 0 ? '' : ` together with ${all(outgoing)}`;
      return `${all(voters)}${old}${learners.length === 0 ? '' : `, learners ${all(learners)}`}`;
    };

    /** A configuration gives way when its entry is removed. It never comes without its entry. */
    const checkHeld = (what: string, o: Parameters<typeof evidence>[0], e: Envelope): void => {
      const [since, end] = [inForce[e.node]!, ends[e.node]!];
      if (end < 0 || since <= end) return;
      const who = nameOf(e.node);
      context.fail({
        rule: 'not-in-log',
        message: `${who} goes by the members of entry ${since}, although its log ended at ${end}.`,
        about: { entry: since },
        expected: side(`entry ${end} or before`, 'The latest configuration in the log is in force.', end),
        observed: side(`entry ${since}`, `${who} goes by these members.`, since),
        evidence: [evidence(o, e, what)],
      });
    };

    /** A snapshot may replace the entry of a configuration without making the log any shorter. */
    const checkEntry = ({ since }: Configuration, o: ObservationOf<'committed'>, e: Envelope): void => {
      const kind = appliedKinds[since] ?? 'configuration';
      if (kind === 'configuration') return;
      const who = nameOf(e.node);
      context.fail({
        rule: 'entry-replaced',
        message: `${who} goes by the members of entry ${since}, although the group has committed a ${kind} there.`,
        about: { entry: since },
        expected: side('earlier members', 'A configuration ends when its entry is replaced.'),
        observed: side(`entry ${since}`, `${who} goes by these members.`, since),
        evidence: [evidence(o, e, `committed up to ${o.index}, with the members of entry ${since}`)],
      });
    };

    /** A server that knows of a commit has all configurations up to there, in its log or from a snapshot. */
    const outdatedAt = (o: ObservationOf<'committed'>, e: Envelope): Violation | undefined => {
      const since = inForce[e.node] ?? 0;
      const missed = committed.findLast((one) => one.since <= o.index);
      if (missed === undefined || missed.since <= since) return undefined;
      const who = nameOf(e.node);
      const own = since === 0 ? 'the founding members' : `the members of entry ${since}`;
      return {
        rule: 'outdated-members',
        message: `${who} knows that entry ${o.index} is committed, but still goes by ${own}. Entry ${missed.since} has changed them to ${format(missed)}.`,
        about: { entry: missed.since },
        expected: side(format(missed), `These members are committed at entry ${missed.since}.`, missed.since),
        observed: side(own, `${who} goes by these.`, since),
        evidence: [evidence(o, e, `committed up to ${o.index}, with ${own}`)],
      };
    };

    const check = (one: Configuration, o: ObservationOf<'committed'>, e: Envelope): void => {
      checked.count += 1;
      checkEntry(one, o, e);
      const at = committed.findIndex(({ since }) => since >= one.since);
      const known = committed[at];
      const isKnown = known?.since === one.since;
      if (isKnown && format(known) === format(one)) return;
      const before = isKnown ? known : committed.at(at < 0 ? -1 : at - 1);
      if (!isKnown) committed.splice(at < 0 ? committed.length : at, 0, one);
      if (!isKnown && (before === undefined || at === 0 || overlap(before, one))) return;
      context.fail({
        rule: isKnown ? 'two-configurations' : 'no-overlap',
        message: isKnown
          ? `Two configurations are committed at entry ${one.since}: ${format(known)}; and ${format(one)}.`
          : `The members changed in one step that lets two majorities decide at once: from ${format(before!)} to ${format(one)} (entry ${one.since}).`,
        about: { entry: one.since },
        expected: side(
          format(before!),
          isKnown ? 'Other servers committed this.' : 'Majorities of this and the next overlap.',
        ),
        observed: side(format(one), `${nameOf(e.node)} committed this at entry ${one.since}.`, one.since),
        evidence: [evidence(o, e, `committed the configuration of entry ${one.since}`)],
      });
    };

    return {
      on: {
        recovered: ({ base, terms }, { node }) => {
          logs[node] = [];
          pending[node] = 0;
          inForce[node] = 0;
          ends[node] = base + terms.length;
        },
        snapshotRestored({ index, from }, { node }) {
          // A leader's snapshot replaces the whole log.
          if (from === 'leader') {
            pending[node] = 0;
            replaced.add(node);
          }
          ends[node] = from === 'leader' ? index : Math.max(index, ends[node]!);
        },
        applied({ index, entry }) {
          appliedKinds[index] = entry;
        },
        logTruncated({ from }, { node }) {
          if (pending[node]! >= from) pending[node] = 0;
          ends[node] = from - 1;
        },
        entryAppended(o, e) {
          checkHeld(`appended entry ${o.index}`, o, e);
          ends[e.node] = o.index;
          if (o.entry !== 'configuration') return;
          const before = pending[e.node]!;
          pending[e.node] = o.index;
          if (!o.leading || before === 0) return;
          const who = nameOf(e.node);
          context.fail({
            rule: 'too-early',
            message: `${who} changed the members in entry ${o.index}, although their change in entry ${before} was not committed.`,
            about: { entry: o.index },
            expected: side(
              `entry ${before} is committed first`,
              'A group changes its members one step at a time.',
              before,
            ),
            observed: side(`entry ${o.index}`, `${who} appended it as leader.`, o.index),
            evidence: [evidence(o, e, `appended a configuration as entry ${o.index}`)],
          });
        },
        membersChanged({ since, voters, outgoing, learners }, { node }) {
          // An older one is back when a newer one was truncated.
          inForce[node] = since;
          if (replaced.delete(node)) logs[node] = [];
          const log = logs[node]!;
          while (log.length > 0 && log.at(-1)!.since >= since) log.pop();
          // A host that stands by does not know the members yet.
          if (voters.length > 0) log.push({ since, voters, outgoing, learners });
        },
        committed(o, e) {
          checkHeld(`committed up to ${o.index}`, o, e);
          replaced.delete(e.node);
          if (pending[e.node]! <= o.index) pending[e.node] = 0;
          const log = logs[e.node]!;
          while (log.length > 0 && log[0]!.since <= o.index) check(log.shift()!, o, e);
          outdated ??= outdatedAt(o, e);
        },
      },
      end() {
        if (outdated !== undefined) context.fail(outdated);
      },
    };
  },
};

function overlap(a: Configuration, b: Configuration): boolean {
  if (areSameMembers(a.voters, b.voters)) return true;
  return areSameMembers(b.outgoing, a.voters) || areSameMembers(a.outgoing, b.voters);
}
