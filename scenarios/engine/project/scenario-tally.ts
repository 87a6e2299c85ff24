/** Tests and replays run seeds without a campaign. They add them up all the same, to get the same verdict. */
import { emptyTally, type ScenarioAbout, type ScenarioTally } from '../../../reports/result/tally.ts';
import type { ScenarioDescription } from './scenario-ref.ts';

/** @param place where the scenario is used, if that is known */
export function emptyTallyOf(
  description: Omit<ScenarioDescription, 'ref'>,
  { first, seeds }: { readonly first: number; readonly seeds: number },
  place: Pick<ScenarioAbout, 'file' | 'line' | 'test'> = { file: null, line: null },
): ScenarioTally {
  const about = {
    ...description,
    ...place,
    progressBoundUs: null,
    digest: null,
    goals: description.goals.map(({ name }) => name),
    goalSentences: description.goals,
  };
  return emptyTally(about, first, seeds);
}
