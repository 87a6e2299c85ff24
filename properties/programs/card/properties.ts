/**
 * The properties of a *report card*, which is a table of how a user's lock behaves under faults. Each column
 * is a promise, such as mutual exclusion, and has a property that reports the library's *mistakes*. One more
 * property reports the *limits*: failures that no lock of the stated kind could prevent. All of them share
 * one `CardWatch`, which does the checking.
 */
import { CARD_LIMITS, cardProperties, type CardColumn } from '../data/card.ts';
import { checkedCount } from '../../checked-count.ts';
import { MAY_CHECK_NOTHING_SECTION } from '../../data/checked.ts';
import type { Property, WatchContext } from '../../property.ts';
import { CardWatch } from './card-watch.ts';
import type { CardRun } from './run-facts.ts';
import type { Terms } from './terms.ts';

const sentences: { readonly [Column in CardColumn]: string } = {
  exclusion:
    'No more callers work at once than the lock allows. An overlap counts only if, with a correct lock, every holder would still have held it. A holder that has lost the lock gets its signal within a lease of reaching its server.',
  fencing: 'Fencing tokens rise in the order of the grants.',
  early: 'A barrier releases nobody before all participants have arrived.',
  generations: 'A barrier that is used again waits for all participants in each round.',
  progress: 'A healthy caller does not wait for long while nobody works, unless a fault explains that wait.',
  errors:
    'No worker crashes, and no call rejects after its work has begun, unless the holder may have lost the lock.',
};

/**
 * How long a run may go on for calls that have not ended: so many leases plus so many milliseconds. It
 * exceeds every deadline of `stalls.ts`, so that a stall is reported before the run is cut short.
 */
const SETTLE = { leases: 100, ms: 600_000 };

/** The properties for one run. Those of all runs have the same ids. */
export function propertiesOfCard(terms: Terms, columns: readonly CardColumn[], run: CardRun): Property[] {
  const join = (column: CardColumn | 'limits', context: WatchContext): CardWatch => {
    const card = context.shared('card', () => new CardWatch(terms, run, context));
    card.cells.reporters.set(column, context);
    return card;
  };
  const common = { family: 'card', assumes: [], needs: 'virtual-time', goesOn: true } as const;
  const ofColumn = (column: CardColumn): Property => ({
    ...common,
    id: cardProperties[column],
    sentence: sentences[column],
    watch(context) {
      const card = join(column, context);
      const checked = checkedCount(context, column === 'fencing' ? 'runs with fencing tokens' : 'runs');
      // The card itself says which cells were not checked, and why.
      context.count(MAY_CHECK_NOTHING_SECTION, cardProperties[column]);
      return { on: {}, end: () => void (checked.count = card.hasTried(column) ? 1 : 0) };
    },
  });
  const limits: Property = {
    ...common,
    id: CARD_LIMITS,
    sentence:
      'This checker never fails a run. It only lists the problems that no lock of the stated kind could prevent.',
    hears: ['requests'],
    settleMs: Math.ceil((SETTLE.leases * terms.unitUs + 4 * (terms.retryMaxUs ?? 0)) / 1_000) + SETTLE.ms,
    watch(context) {
      const card = join('limits', context);
      return { on: {}, waits: (nowUs) => card.isBusy(nowUs) };
    },
  };
  return [...columns.map(ofColumn), limits];
}
