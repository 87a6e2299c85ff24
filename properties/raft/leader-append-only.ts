/**
 * Leader append-only (paper, figure 3): a leader never overwrites or deletes entries in its log; it only
 * appends new entries.
 */
import type { Envelope } from '../../core/observe.ts';
import { side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { hostNamer } from '../words.ts';
import { LogBook } from './log-book.ts';
import type { Property } from '../property.ts';

/** Checks that a leader only appends to its log. */
export const leaderAppendOnly: Property = {
  id: 'leader-append-only',
  sentence: 'A leader never overwrites or removes entries of its own log.',
  family: 'raft',
  assumes: [],
  needs: 'nothing',
  watch(context) {
    const checked = checkedCount(context, 'entries of leaders');
    const nameOf = hostNamer(context);
    const book = LogBook.of(context);
    /** The term that each node leads; 0: none. */
    const leads = new Int32Array(context.hosts);
    const since = new Float64Array(context.hosts);
    const check = (at: number, node: number): void => {
      const term = leads[node] as number;
      const { removedFrom: from, removedLast: last } = book;
      const leader = nameOf(node);
      const entries = from === last ? `entry ${from}` : `entries ${from} to ${last}`;
      context.fail({
        rule: 'leader-removed',
        message: `The leader ${leader} of term ${term} removed ${entries} from its own log.`,
        about: { term, entry: from },
        expected: side(
          from === last ? `entry ${from} stays` : `entries ${from}–${last} stay`,
          `${leader} led term ${term}: a leader only appends to its log.`,
          from,
        ),
        observed: side('removed', `${leader} removed ${entries} from its own log.`, from),
        evidence: [
          {
            at: since[node] as number,
            node,
            text: `was elected leader of term ${term}`,
            observation: { kind: 'leaderElected', term },
          },
          { at, node, text: `removed ${entries} from its log` },
        ],
      });
    };

    book.onRemoved((e) => {
      if ((leads[e.node] as number) > 0) check(e.at, e.node);
    });
    const ended = (_o: unknown, e: Envelope): void => {
      leads[e.node] = 0;
    };
    return {
      on: {
        leaderElected: (o, e) => {
          leads[e.node] = o.term;
          since[e.node] = e.at;
        },
        entryAppended: (_o, e) => {
          if ((leads[e.node] as number) > 0) checked.count += 1;
        },
        steppedDown: ended,
        termChanged: (o, e) => {
          if (o.term !== leads[e.node]) leads[e.node] = 0;
        },
        crashed: ended,
        recovered: ended,
      },
    };
  },
};
