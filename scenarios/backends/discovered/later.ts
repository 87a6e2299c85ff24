/** Gives later seeds a longer search for working requests. The first is short, so that tests begin soon. */
import { zeroCounts, type Counters } from '../../../reports/result/counts/counters.ts';
import { exact } from '../../../reports/words/figures.ts';
import type { Learner, Workload } from '../../programs/types.ts';
import { learnRoutes } from './learn.ts';
import type { Choices } from './options.ts';
import type { Learnt } from './outcomes.ts';
import { walkOf } from './play/call-log.ts';
import { countersOf, headlineOf } from './summary.ts';

/** The longer search starts from the beginning, because a world cannot be kept. */
const LONGER = 4;
const WRITES_PER_SEED = 10;

/** Undefined: the first search has tried all that it can. */
export function laterRoutesOf(first: Learnt, learner: Learner, choices: Choices): Workload['later'] {
  const { limit } = first;
  const refusals = first.refusals.filter(({ cause }) => cause !== 'left out');
  if (limit === undefined || refusals.length === 0) return undefined;
  return {
    seeds: Math.ceil(refusals.length / WRITES_PER_SEED),
    find() {
      const later = learnRoutes(learner, { ...choices, searchRequests: LONGER * limit }, 'longer');
      return { walk: walkOf(later.calls), counters: laterCounters(first, later) };
    },
  };
}

/** The summary prints these in place of the sections of the first search, so that its figures agree. */
function laterCounters(first: Learnt, later: Learnt): Counters {
  const working = [...new Set([...first.working, ...later.working])];
  const refusals = later.refusals.filter(({ route }) => !working.includes(route));
  const both = { ...later, working, refusals };
  const all = countersOf(both);
  const keysOf = (section: string): readonly string[] => Object.keys(all[section] ?? {});
  const found = working.length - first.working.length;
  const gain =
    found === 0 ? '' : ` A longer search in later seeds found ${exact(found)} of the working writes.`;
  return zeroCounts({
    'discovered-later': [headlineOf(both) + gain],
    'discovered-later-requests': keysOf('discovered-requests'),
    'discovered-later-help': keysOf('discovered-help'),
    writes: keysOf('writes').filter((key) => !key.startsWith('refused ')),
    'discovered-edits': keysOf('discovered-edits'),
    'refused-reads': later.refusedReads ?? [],
  });
}
