/** `stormglass accept`: adds findings of the last run to the known ones, and removes those that are gone. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  fingerprintsOf,
  isAmong,
  newFindingsOf,
  type ListedFailure,
} from '../../../reports/result/findings.ts';
import { formatPlace } from '../../../reports/result/places.ts';
import { shownRun, type CampaignTally } from '../../../reports/result/tally.ts';
import { counted } from '../../../reports/words/figures.ts';
import { oneLine } from '../../../reports/words/visible-text.ts';
import { KnownFile, type KnownFinding } from '../../engine/findings/known-file.ts';
import { knownFile, knownFolder, knownReproName } from '../../engine/findings/known-names.ts';
import { openLastRun } from '../../engine/findings/last-run.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { remove, writeWhole } from '../../engine/input/whole-file.ts';
import { Outlet, standardOut } from '../../engine/output/outlet.ts';
import { loadConfig } from '../../engine/project/config.ts';
import type { ArgumentsOf } from '../commands.ts';
import { findingNumbered } from './numbers.ts';

const messageMax = 300;

export async function accept(args: ArgumentsOf<'accept'>): Promise<number> {
  const { config } = await loadConfig(process.cwd());
  const file = new KnownFile();
  const campaign = await openLastRun(args.out ?? config.out ?? standardOut);
  const accepted = file.findings.flatMap(({ fingerprints }) => fingerprints);
  const findings = chosen(campaign, args.numbers ?? []).filter((one) => !isAmong(one, accepted));
  const gone = file.findings.filter(({ fingerprints }) =>
    campaign.unseen?.some(({ fingerprint, state }) => state === 'gone' && fingerprint === fingerprints[0]),
  );
  const outlet = new Outlet(args.color, false);
  if (findings.length + gone.length === 0) {
    outlet.say(['The last run has no new finding, so nothing was written.']);
    return 0;
  }
  const withoutRepro = findings.filter((one) => !keepRepro(one));
  file.write(findings.map(entryOf), gone);
  for (const one of gone) remove(join(knownFolder, knownReproName(one)));
  outlet.say([
    ...(findings.length > 0 ? [`Added ${counted(findings.length, 'finding')} to ${knownFile}.`] : []),
    ...(gone.length > 0 ? [`Removed ${counted(gone.length, 'mended finding')} from ${knownFile}.`] : []),
    ...withoutRepro.map(
      ({ number }) => `The repro of finding ${number} is missing, so no run can call it gone.`,
    ),
    `Commit that file and the repros in ${knownFolder}/. From now on, run fails only for new findings.`,
  ]);
  return 0;
}

/** @throws InputError UNKNOWN_FINDING */
function chosen(campaign: CampaignTally, numbers: readonly string[]): readonly ListedFailure[] {
  const all =
    numbers.length === 0
      ? newFindingsOf(campaign)
      : [...new Set(numbers)].map((one) => findingNumbered(campaign, one));
  return all.map((one) => {
    if (one.status === 'warning')
      throw new InputError('UNKNOWN_FINDING', `finding ${one.number} is a warning, which fails no run.`, [
        `try: npx stormglass show ${one.number}, which says how to silence it`,
      ]);
    if (fingerprintsOf(one).length > 0) return one;
    throw new InputError('BAD_RESULT', 'the last result comes from a version that has no known findings.', [
      'try: npx stormglass run',
    ]);
  });
}

function entryOf(listed: ListedFailure): KnownFinding {
  const { finding, places, scenario } = listed;
  return {
    check: finding.property,
    place: places[0] === undefined ? (finding.place ?? '') : formatPlace(places[0]),
    message: oneLine(finding.message, messageMax),
    scenario: scenario.about.name,
    fingerprints: fingerprintsOf(listed) as KnownFinding['fingerprints'],
  };
}

/** Copies the smallest repro to where it is committed. @returns false if there is none */
function keepRepro(listed: ListedFailure): boolean {
  const path = shownRun(listed.kind).repro ?? listed.kind.told.repro;
  if (path === null || !existsSync(path)) return false;
  writeWhole(knownFolder, knownReproName(entryOf(listed)), readFileSync(path, 'utf8'));
  return true;
}
