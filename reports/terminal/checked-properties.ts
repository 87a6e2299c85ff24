/** Says what a campaign has checked, so that a reader knows what its "Passed" is about. */
import { sum } from 'd3-array';
import { idleIn } from '../result/idle-runs.ts';
import { summaryOf } from '../result/summary.ts';
import type { CampaignTally, ScenarioTally } from '../result/tally.ts';
import { uncheckedIn, unexpectedlyUnchecked } from '../result/unchecked.ts';
import { counted, exact } from '../words/figures.ts';

/** The catalogue has several times as many. */
const NAMES_MAX = 12;

/** The names of the properties that had something to check. */
export function checkedProperties({ scenarios }: CampaignTally): string {
  const names = [...new Set(scenarios.flatMap(checkedIn))];
  if (names.length === 0) return 'no property';
  const rest = names.length - NAMES_MAX;
  return names.slice(0, NAMES_MAX).join(', ') + (rest > 0 ? ` and ${exact(rest)} more` : '');
}

function checkedIn(tally: ScenarioTally): readonly string[] {
  const skipped = tally.switchedOff.filter(({ seeds }) => seeds >= tally.seeds);
  const idle = new Set([...skipped, ...uncheckedIn(tally)].map(({ property }) => property));
  return tally.seeds === 0 ? [] : tally.about.properties.filter((property) => !idle.has(property));
}

/** Null unless histories were checked, and all of them passed. */
export function linearizableOperations({ scenarios }: CampaignTally): string | null {
  const isBroken = scenarios.some(
    (one) =>
      one.kinds.length + one.undecided.length + unexpectedlyUnchecked(one).length > 0 || idleIn(one) !== null,
  );
  const { operationsChecked } = summaryOf(scenarios);
  return operationsChecked > 0 && !isBroken
    ? `${counted(operationsChecked, 'operation')} linearizable`
    : null;
}

/** The result of `--verify`. Null without it. */
export function verifiedRuns({ scenarios }: CampaignTally): string | null {
  const verified = sum(scenarios, (one) => one.verified);
  return verified === 0 ? null : `${counted(verified, 'run')} repeated twice, and compared event by event`;
}
