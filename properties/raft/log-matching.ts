/**
 * Log matching (paper, figure 3): if two logs contain an entry with the same index and term, then the logs
 * are identical in all entries up through the given index. So every (index, term) has one chain, the same in
 * all logs. A log with a gap breaks this rule as well.
 */
import { float64Table, float64With, int32Table, int32With } from '../growing-table.ts';
import { evidence, side, type Evidence } from '../finding.ts';
import { namesOf } from '../words.ts';
import { LogBook } from './log-book.ts';
import type { Property } from '../property.ts';

/** Below 2^53 with 2^21 terms an index. */
const termsPerIndex = 0x200000;

/** Judges that logs agree up to each entry that they share. */
export const logMatching: Property = {
  id: 'log-matching',
  sentence: 'Two logs that hold an entry of the same index and term are identical up to it.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'nothing',
  watch(context) {
    const nameOf = namesOf(context);
    const book = LogBook.of(context);
    // Tables hold the first term seen at each index. The few others, which conflicts leave behind, are in a
    // map.
    let terms = int32Table();
    let chains = int32Table();
    let holders = int32Table();
    let times = float64Table();
    /** Indexes whose first entry was seen in a log that was read back from disk. */
    const fromDisk = new Set<number>();
    const others = new Map<number, { readonly chain: number; readonly holder: Evidence }>();
    const holds = (index: number, term: number, at: number, node: number, isFromDisk: boolean): Evidence => ({
      at,
      node,
      text: `had entry ${index} (term ${term})`,
      observation: isFromDisk ? { kind: 'recovered' } : { kind: 'entryAppended', index, term },
    });

    const mismatch = (index: number, term: number, at: number, node: number, holder: Evidence): void => {
      const one = nameOf(holder.node);
      const two = nameOf(node);
      context.fail({
        rule: 'different-logs',
        message: `The logs of ${one} and ${two} do not match: both have entry ${index} of term ${term}, but what stands at or before it differs.`,
        about: { entry: index, term },
        expected: side(
          `${two}: like ${one}`,
          `${one} had entry ${index} of term ${term}; every log that has this entry has the same entries before it.`,
          index,
        ),
        observed: side(
          `${two}: not like ${one}`,
          `${two} has entry ${index} of term ${term} after other entries.`,
          index,
        ),
        evidence: [holder, { at, node, text: `had entry ${index} (term ${term}) after other entries` }],
      });
    };
    const see = (index: number, term: number, at: number, node: number, isFromDisk: boolean): void => {
      const log = book.log(node);
      if (!log.anchored) return;
      const chain = log.chainAt(index);
      if (index >= terms.length) {
        terms = int32With(terms, index);
        chains = int32With(chains, index);
        holders = int32With(holders, index);
        times = float64With(times, index);
      }
      const first = terms[index] as number;
      if (first === term) {
        if (chains[index] !== chain) {
          const holder = holders[index] as number;
          const first = holds(index, term, times[index] as number, holder, fromDisk.has(index));
          mismatch(index, term, at, node, first);
        }
      } else if (first === 0) {
        terms[index] = term;
        chains[index] = chain;
        holders[index] = node;
        times[index] = at;
        if (isFromDisk) fromDisk.add(index);
      } else {
        const key = index * termsPerIndex + term;
        const other = others.get(key);
        if (other === undefined) others.set(key, { chain, holder: holds(index, term, at, node, isFromDisk) });
        else if (other.chain !== chain) mismatch(index, term, at, node, other.holder);
      }
    };

    return {
      on: {
        entryAppended: (o, e) => {
          if (book.gapAfter < 0) {
            see(o.index, o.term, e.at, e.node, false);
            return;
          }
          const name = nameOf(e.node);
          const next = book.gapAfter + 1;
          context.fail({
            rule: 'gap',
            message: `${name}'s log has a gap: entry ${o.index} was appended although it ended at ${book.gapAfter}.`,
            about: { entry: o.index, term: o.term },
            expected: side(`entry ${next} next`, `${name}'s log ended at ${book.gapAfter}.`, next),
            observed: side(`entry ${o.index}`, `${name} appended it, and has no entry before it.`, o.index),
            evidence: [evidence(o, e, `appended entry ${o.index} after entry ${book.gapAfter}`)],
          });
        },
        recovered: (_, e) => {
          // The chain at the last entry covers the whole log that was read back.
          const log = book.log(e.node);
          if (log.last > log.base) see(log.last, log.termAt(log.last), e.at, e.node, true);
        },
      },
    };
  },
};
