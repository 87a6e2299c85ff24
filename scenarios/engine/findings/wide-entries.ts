/**
 * Up to 0.8.0, all mistakes in one column of a report card were one finding. Such an entry of the known
 * findings still covers them all, and `accept` splits it into one entry for each cause.
 */
import { fingerprintsOf, isAmong, type ListedFailure } from '../../../reports/result/findings.ts';
import type { KnownFinding } from './known-file.ts';

export interface WideEntry {
  readonly entry: KnownFinding;
  /** Two or more. */
  readonly causes: readonly [ListedFailure, ...ListedFailure[]];
}

/** @param findings those of a campaign that the entries cover */
export function wideEntriesOf(
  entries: readonly KnownFinding[],
  findings: readonly ListedFailure[],
): readonly WideEntry[] {
  const ofCards = findings.filter(({ finding }) => finding.card !== undefined);
  return entries.flatMap((entry): WideEntry[] => {
    const isOfToday = ofCards.some((one) =>
      fingerprintsOf(one).some((own) => entry.fingerprints.includes(own)),
    );
    const [first, ...others] = ofCards.filter(
      (one) => one.scenario.about.name === entry.scenario && isAmong(one, entry.fingerprints),
    );
    return isOfToday || first === undefined || others.length === 0
      ? []
      : [{ entry, causes: [first, ...others] }];
  });
}
