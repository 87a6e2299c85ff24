/** Mistakes in what the entry of a user's command says about its reads. */
import { readRules } from '../../core/machine/user/reads.ts';
import type { ReadRules } from '../../core/machine/user/reads.ts';
import type { PlantedBug } from './bug.ts';

function withRules(rules: Partial<ReadRules>): Pick<PlantedBug, 'breaks' | 'scenarios' | 'parts'> {
  return {
    breaks: ['outcomes-kept'],
    scenarios: ['changing-code'],
    parts: { options: { readRules: { ...readRules, ...rules } } },
  };
}

export const absentKeyNotRead: PlantedBug = {
  id: 'absent-key-not-read',
  mistake: 'A command that has found a key absent takes effect although the key was written meanwhile.',
  source: 'our own: a store that validates only the rows that it has found',
  ...withRules({ namesKey: (version) => version > 0 }),
};

export const phantomInListing: PlantedBug = {
  id: 'phantom-in-listing',
  mistake: 'A command that has listed a prefix takes effect although its keys have changed meanwhile.',
  source: 'our own, after the phantoms of Eswaran et al., 1976',
  ...withRules({ namesRanges: () => false }),
};

export const answerWithoutWritesUnchecked: PlantedBug = {
  id: 'answer-without-writes-unchecked',
  mistake: 'A command that throws, or writes nothing, is answered although what it has read has changed.',
  source: 'our own: read-only transactions that skip validation',
  ...withRules({ dependsOnReads: (writes) => writes > 0 }),
};
