/** `stormglass accept`: adds findings of the last run to the known ones, and removes those that are gone. */
import { existsSync, readFileSync } from 'node:fs';
import { canBeAccepted } from '../../../reports/migrations/known-entries.ts';
import {
  fingerprintsOf,
  isAmong,
  knownFindingsOf,
  newFindingsOf,
  type ListedFailure,
} from '../../../reports/result/findings.ts';
import { formatPlace, placesOf } from '../../../reports/result/places.ts';
import { shownRun, type CampaignTally } from '../../../reports/result/tally.ts';
import { counted } from '../../../reports/words/figures.ts';
import { oneLine } from '../../../reports/words/visible-text.ts';
import { FINGERPRINT_FORMAT, KnownFile, type KnownFinding } from '../../engine/findings/known-file.ts';
import { knownFile, knownFolder, knownReproName, knownReproPath } from '../../engine/project/known-names.ts';
import { openLastRun } from '../../engine/findings/last-run.ts';
import { wideEntriesAmong } from '../../engine/findings/apply-known.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { remove, writeWhole } from '../../engine/input/whole-file.ts';
import { Outlet, standardOut } from '../../engine/output/outlet.ts';
import { loadConfig } from '../../engine/project/config.ts';
import type { ArgumentsOf } from '../commands.ts';
import { eventLimitOf } from '../event-limit.ts';
import { coversOfKnown, warningAbout } from './known.ts';
import { findingNumbered } from './numbers.ts';
import { treatmentOf, sections } from '../../../reports/layer.ts';

const messageMax = 300;

export async function accept(args: ArgumentsOf<'accept'>): Promise<number> {
  const { config } = await loadConfig(process.cwd());
  const outlet = new Outlet(args.color, false);
  const file = new KnownFile();
  if (args.upgrade && args.numbers !== undefined && args.numbers.length > 0)
    throw new InputError('BAD_OPTION', '--upgrade accepts no finding, so it takes no numbers.', [
      'try: npx stormglass accept --upgrade',
    ]);
  const campaign = args.upgrade ? null : await openLastRun(args.out ?? config.out ?? standardOut);
  const wanted = campaign === null ? [] : chosen(campaign, args.numbers ?? []);
  const known = await coversOfKnown(
    file.findings,
    { watchdogMs: eventLimitOf(undefined, config.eventLimitMs) },
    outlet,
  );
  if (args.upgrade) outlet.say(known.flatMap(warningAbout));
  const accepted = known.flatMap(({ covers }) => covers);
  const findings = wanted.filter((one) => !isAmong(one, accepted));
  const isGone = (entry: KnownFinding): boolean =>
    campaign?.unseen?.some(
      ({ fingerprint, state }) => state === 'gone' && fingerprint === entry.fingerprints[0],
    ) === true;
  const gone = known.map(({ entry }) => entry).filter(isGone);
  const upgraded = new Map(
    known.filter(({ isRenewed }) => isRenewed).map(({ entry, covers }) => [entry, covers]),
  );
  const wide = campaign === null || (args.numbers ?? []).length > 0 ? [] : toSplit(file, campaign);
  if (findings.length + gone.length + upgraded.size + wide.length === 0) {
    outlet.say([
      `${campaign === null ? 'No entry can be upgraded' : 'The last run has no new finding'}, so nothing was written.`,
    ]);
    return 0;
  }
  const withoutRepro = [...findings, ...wide.flatMap(({ causes }) => causes)].filter(
    (one) => !keepRepro(one),
  );
  const narrowed = new Map(wide.map(({ entry, causes }) => [entry, entryOf(causes[0])]));
  // The fields that people have added, such as a ticket, hold for each part.
  const splitOff = wide.flatMap(({ entry, causes }) =>
    causes.slice(1).map((one) => ({ ...entry, ...entryOf(one) })),
  );
  file.write([...splitOff, ...findings.map(entryOf)], gone, upgraded, narrowed);
  for (const entry of [...gone, ...narrowed.keys()]) remove(knownReproPath(entry));
  outlet.say([
    ...(findings.length > 0 ? [`Added ${counted(findings.length, 'finding')} to ${knownFile}.`] : []),
    ...(gone.length > 0 ? [`Removed ${counted(gone.length, 'fixed finding')} from ${knownFile}.`] : []),
    ...(upgraded.size > 0 ? [`Upgraded ${counted(upgraded.size, 'finding')} in ${knownFile}.`] : []),
    ...wide.map(
      ({ entry, causes }) =>
        `Split the finding ${entry.check} of "${entry.scenario}" into its ${causes.length} causes.`,
    ),
    ...withoutRepro.map(
      ({ number }) => `The repro of finding ${number} is missing, so no run can detect that it is fixed.`,
    ),
    ...findings.flatMap(({ number, kinds }) => {
      const [hides] = kinds.flatMap(({ example }) => treatmentOf(example.finding).hides ?? []);
      return hides === undefined ? [] : [`Finding ${number} may hide ${hides}`];
    }),
    `Commit that file and the repros in ${knownFolder}/. From now on, run fails only for new findings.`,
  ]);
  return 0;
}

/** After a run of only some of its seeds, an entry would lose the causes that the run has not shown. */
function toSplit({ findings }: KnownFile, campaign: CampaignTally): ReturnType<typeof wideEntriesAmong> {
  return wideEntriesAmong(findings, knownFindingsOf(campaign)).filter(
    ({ causes }) => !sections.some((section) => section.lacksSeeds?.(causes[0].scenario)),
  );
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
    if (fingerprintsOf(one).length > 0 && canBeAccepted(campaign)) return one;
    throw new InputError(
      'BAD_RESULT',
      `the last result comes from Stormglass ${campaign.version}, which names findings in another way.`,
      ['try: npx stormglass run'],
    );
  });
}

function entryOf(listed: ListedFailure): KnownFinding {
  const { finding, places, scenario } = listed;
  return {
    check: finding.property,
    place: places[0] === undefined ? (placesOf(listed.kind.example)[0] ?? '') : formatPlace(places[0]),
    message: oneLine(finding.message, messageMax),
    scenario: scenario.about.name,
    fingerprints: fingerprintsOf(listed) as KnownFinding['fingerprints'],
    fingerprintFormat: FINGERPRINT_FORMAT,
  };
}

/** Copies the smallest repro to where it is committed. @returns false if there is none */
function keepRepro(listed: ListedFailure): boolean {
  const path = shownRun(listed.kind).repro ?? listed.kind.example.repro;
  if (path === null || !existsSync(path)) return false;
  writeWhole(knownFolder, knownReproName(entryOf(listed)), readFileSync(path, 'utf8'));
  return true;
}
