/** Gives the violations and warnings of a campaign their places in the user's code. */
import { dropRepeatedWarnings } from '../../../reports/result/findings.ts';
import { placesOf } from '../../../reports/result/places.ts';
import type { CampaignTally } from '../../../reports/result/tally.ts';
import { defined } from '../../../core/assert.ts';
import { shownPath } from '../input/shown-path.ts';
import type { ScenarioDescription } from '../project/scenario-ref.ts';
import { secretFiles } from '../secrets/sources.ts';
import { identityOf } from '../sources/identity.ts';
import { SourceFiles } from '../sources/source-files.ts';
import { sections } from '../../../reports/layer.ts';

/** @param scenarios in the order of the campaign */
export function locate(campaign: CampaignTally, scenarios: readonly ScenarioDescription[]): void {
  const envFiles = secretFiles();
  for (const [i, tally] of campaign.scenarios.entries()) {
    dropRepeatedWarnings(tally);
    const { folders } = defined(scenarios[i], 'each tally has its scenario');
    const sources = new SourceFiles(folders);
    if (tally.kinds.length + (tally.warnings?.length ?? 0) > 0)
      tally.folders = folders?.map((folder) => shownPath(folder) || '.');
    if (envFiles.length > 0) tally.envFiles = envFiles;
    for (const kind of tally.kinds) kind.identity = identityOf(kind.example, sources);
    for (const section of sections) section.joinFindings?.(tally);
    tally.warnings = tally.warnings?.map((one) => ({
      ...one,
      places: placesOf(one).flatMap((place) => sources.find(place) ?? []),
    }));
  }
}
