/**
 * Some values only grow within a boot: a node's term (paper, section 5.1), its commit index and its applied
 * index (figure 2, volatile state), and what a leader knows of a follower's log (matchIndex, there), which a
 * refusal does not lower.
 *
 * After a restart the commit index and the applied index begin again. A term that was only in memory may be
 * forgotten, because no message carried it. A term in which the node voted or led must survive.
 *
 * Of a program, only the term is checked, by its replies (`scenarios/programs/messages/terms.ts`).
 */
import type { Envelope } from '../../core/observe.ts';
import { side, type About } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { hostNamer } from '../words.ts';
import type { Property } from '../property.ts';
import { fallenTerm } from './from-messages/fallen-term.ts';
import { MessageBook } from './from-messages/message-book.ts';

type Rule = 'term-back' | 'commit-back' | 'applied-back' | 'match-back';

/** Checks that terms and indexes never go back. */
export const monotonic: Property = {
  id: 'monotonic',
  sentence:
    'While a server runs, its term, commit index and applied index never decrease, and a rejected append never lowers matchIndex. A restart never loses a term in which the server voted or led.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'nothing',
  hears: ['raft-messages'],
  watch(context) {
    const checked = checkedCount(context, 'terms and indexes');
    const nameOf = hostNamer(context);
    const boots = new Int32Array(context.hosts);
    const terms = new Int32Array(context.hosts);
    const termsOut = new Int32Array(context.hosts);
    const commits = new Int32Array(context.hosts);
    const applieds = new Int32Array(context.hosts);

    const boot = (node: number, number: number): void => {
      if (boots[node] === number) return;
      boots[node] = number;
      terms[node] = 0;
      commits[node] = 0;
      applieds[node] = 0;
    };
    const back = (rule: Rule, what: string, from: number, to: number, { at, node }: Envelope): void => {
      const name = nameOf(node);
      const about: About = rule === 'term-back' ? { term: to } : { entry: to };
      context.fail({
        rule,
        about,
        message: `${name}'s ${what} went back from ${from} to ${to}.`,
        expected: side(`≥ ${from}`, `The ${what} of ${name} had been ${from}, and never goes back.`),
        observed: side(String(to), `That is the ${what} of ${name} now.`),
        evidence: [{ at, node, text: `had ${what} ${to} after ${from}` }],
      });
    };
    /** Notes the value of a node, which must not fall within a boot. */
    const note = (values: Int32Array, rule: Rule, what: string, to: number, e: Envelope): void => {
      boot(e.node, e.boot);
      checked.count += 1;
      const from = values[e.node]!;
      if (to < from) back(rule, what, from, to, e);
      values[e.node] = to;
    };
    const leave = (node: number, term: number): void => {
      if (term > (termsOut[node] as number)) termsOut[node] = term;
    };

    const book = context.traits?.showsByNotes ? MessageBook.of(context) : null;

    return {
      on: {
        raftSent: (sent, { at, node }) => {
          const { message, fall } = sent;
          if (message.type === 'AppendReply' || message.type === 'VoteReply') checked.count += 1;
          if (fall !== undefined && book !== null)
            context.fail(fallenTerm({ ...sent, at, node }, fall, book, nameOf));
        },
        recovered: (o, e) => {
          boot(e.node, e.boot);
          const out = termsOut[e.node] as number;
          if (o.term < out) back('term-back', 'term', out, o.term, e);
          // An entry is never of a later term than its node: what it recovered contradicts itself.
          const entryTerm = o.terms.length > 0 ? (o.terms[o.terms.length - 1] as number) : o.baseTerm;
          if (o.term < entryTerm) back('term-back', 'term', entryTerm, o.term, e);
          terms[e.node] = o.term;
        },
        termChanged: (o, e) => note(terms, 'term-back', 'term', o.term, e),
        voted: (o, e) => leave(e.node, o.term),
        leaderElected: (o, e) => leave(e.node, o.term),
        committed: (o, e) => note(commits, 'commit-back', 'commit index', o.index, e),
        applied: (o, e) => {
          boot(e.node, e.boot);
          checked.count += 1;
          const applied = applieds[e.node] as number;
          if (o.index <= applied) back('applied-back', 'applied index', applied, o.index, e);
          applieds[e.node] = o.index;
        },
        appendRefused: (o, e) => {
          if (o.match < o.known)
            back('match-back', `knowledge of ${nameOf(o.by)}'s log`, o.known, o.match, e);
        },
        snapshotRestored: (o, e) => {
          note(applieds, 'applied-back', 'applied index', o.index, e);
          if (o.index > commits[e.node]!) commits[e.node] = o.index;
        },
      },
    };
  },
};
