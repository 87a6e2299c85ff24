import { findingsOf, type ListedFinding } from '../../../reports/result/findings.ts';
import type { CampaignTally } from '../../../reports/result/tally.ts';
import { exact } from '../../../reports/words/figures.ts';
import { InputError } from '../../engine/input/input-error.ts';

/** The finding with this number in the list that `run` has printed. @throws InputError UNKNOWN_FINDING */
export function findingNumbered(campaign: CampaignTally, text: string): ListedFinding {
  const all = findingsOf(campaign);
  const found = all.find(({ number }) => String(number) === text);
  if (found !== undefined) return found;
  const has =
    all.length === 0
      ? 'has none'
      : all.length === 1
        ? 'has only finding 1'
        : `has findings 1 to ${exact(all.length)}`;
  throw new InputError('UNKNOWN_FINDING', `there is no finding "${text}". The last run ${has}.`, [
    'try: npx stormglass show, which lists them',
  ]);
}
