/** The first search has a limit, so that trials begin soon. Later seeds search for the other writes. */
import { zeroCounts, type Counters } from '../../../reports/result/counters.ts';
import { counted, exact } from '../../../reports/words/figures.ts';
import type { Workload } from '../../engine/author/scenario.ts';
import type { Learner } from '../../programs/extensions.ts';
import { learnRoutes } from './learn.ts';
import type { Choices } from './options.ts';
import type { Learnt } from './outcomes.ts';
import { walkOf } from './play/call-log.ts';
import { countersOf } from './summary.ts';

/** The longer search starts from the beginning, because a world cannot be kept. */
const LONGER = 4;
const WRITES_PER_SEED = 10;

/** Undefined: the first search has tried all that it can. */
export function laterRoutesOf(first: Learnt, learner: Learner, choices: Choices): Workload['later'] {
  const { limit, refusals } = first;
  if (limit === undefined || refusals.length === 0) return undefined;
  return {
    seeds: Math.ceil(refusals.length / WRITES_PER_SEED),
    find() {
      const later = learnRoutes(learner, { ...choices, searchRequests: LONGER * limit }, 'longer');
      return { walk: walkOf(later.calls), counters: laterCounters(first, later) };
    },
  };
}

function laterCounters(first: Learnt, later: Learnt): Counters {
  const found = later.working.filter((route) => !first.working.includes(route));
  const { writes = {}, 'discovered-edits': edits = {} } = countersOf(later);
  const end = later.limit === undefined ? '' : ` It ended at its limit of ${exact(later.limit)} requests.`;
  return zeroCounts({
    discovered: [
      `A longer search in later seeds found ${counted(found.length, 'more write')}, so ${exact(first.working.length + found.length)} work in all.${end}`,
    ],
    writes: Object.keys(writes).filter((key) => !key.startsWith('refused ')),
    'discovered-edits': Object.keys(edits),
  });
}
