/**
 * A server gets a larger role only when it has the log. A learner that votes too early holds up commits
 * (thesis 4.2.1). The target of a transfer that campaigns too early deposes the leader and then loses, so
 * writes wait for an ordinary election (thesis 3.10). Neither loses data, and both pauses are too short for
 * `progress` to see.
 */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { evidence, side, type Evidence } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import type { Property } from '../../property.ts';
import { hostNamer } from '../../words.ts';

/** Checks that new voters and the targets of transfers have caught up. */
export const caughtUpFirst: Property = {
  id: 'caught-up-first',
  sentence:
    'A learner becomes a voter only after it has caught up with the log. A leader transfers its leadership only to a follower that has caught up.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'promotions and transfers');
    const nameOf = hostNamer(context);
    /** By server: the highest entry that its log has ever had. A leader cannot know of later losses. */
    const reached = new Map<number, number>();
    /** By server: the entry that it has appended last, if it did so as leader. */
    const proposed = new Map<number, number>();
    const members = new Map<number, ObservationOf<'membersChanged'>>();
    /** By term and target: the end of the leader's log at the first transfer, whose message may come late. */
    const transfers = new Map<string, number>();

    const noteEntry = (index: number, { node }: Envelope): void => {
      reached.set(node, Math.max(index, reached.get(node) ?? 0));
    };

    const mustHave = (server: number, entry: number, rule: string, did: string, proof: Evidence): void => {
      checked.count += 1;
      const end = reached.get(server) ?? 0;
      if (end >= entry) return;
      const name = nameOf(server);
      context.fail({
        rule,
        message: `${name} ${did}, although its log ended at entry ${end} and it needed entry ${entry}.`,
        about: { entry },
        expected: side(`≥ ${entry}`, `The leader waits until ${name} has that entry.`),
        observed: side(String(end), `The log of ${name} ended there.`),
        evidence: [proof],
      });
    };

    return {
      on: {
        snapshotRestored: (o, e) => noteEntry(o.index, e),
        recovered: (_, e) => void proposed.delete(e.node),
        entryAppended(o, e) {
          noteEntry(o.index, e);
          proposed.set(e.node, o.leading ? o.index : 0);
        },
        membersChanged(o, e) {
          const before = members.get(e.node);
          members.set(e.node, o);
          if (before === undefined || o.since === 0 || proposed.get(e.node) !== o.since) return;
          for (const voter of o.voters.filter((one) => before.learners.includes(one))) {
            const proof = evidence(o, e, `made ${nameOf(voter)} a voter in entry ${o.since}`);
            mustHave(voter, before.since, 'promoted-early', 'became a voter', proof);
          }
        },
        transferStarted({ term, target }, { node }) {
          const key = `${term} ${target}`;
          if (!transfers.has(key)) transfers.set(key, proposed.get(node) ?? 0);
        },
        campaigned(o, e) {
          if (!o.byTransfer) return;
          const proof = evidence(o, e, `campaigned in term ${o.term}, because the leader had asked it to`);
          const entry = transfers.get(`${o.term - 1} ${e.node}`) ?? 0;
          mustHave(e.node, entry, 'handed-over-early', 'was told to take over the leadership', proof);
        },
      },
    };
  },
};
