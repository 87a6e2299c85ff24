/** Finds existing run pages next to results, for the page of a campaign that was merged from shards. */
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { kindsOf } from '../../../reports/page/campaign/campaign-kinds.ts';
import { readPageRepro } from '../../../reports/page/embedded-repro.ts';
import { smallestOf, violationAt, type CampaignTally } from '../../../reports/result/tally.ts';
import { pagedOf, runPageName, runPagesFolder, type PagedViolation } from './page-names.ts';
import type { LinkedPage, RunPages } from './run-pages.ts';

/**
 * Returns the pages of the violations that the page of the campaign shows. Pages of an older campaign, of
 * another commit or of another violation are skipped.
 * @param folders folders of the results
 * @param out folder of the campaign's page, to which links are relative
 */
export function existingPages(tally: CampaignTally, folders: readonly string[], out: string): RunPages {
  const links = kindsOf(tally, new Map()).violations.flatMap((kind): LinkedPage[] => {
    const violation = pagedOf(kind);
    const name = runPageName(violation);
    const folder = folders.find((one) => isPageOf(join(one, runPagesFolder, name), violation, tally));
    if (folder === undefined) return [];
    return [{ ...violation, href: linkTo(out, join(folder, runPagesFolder, name)) }];
  });
  return { links, missing: [], interrupted: false };
}

/** Whether the file exists and its repro, if it has one, belongs to this violation. */
function isPageOf(path: string, paged: PagedViolation, tally: CampaignTally): boolean {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(path);
  } catch {
    return false;
  }
  const reading = readPageRepro(bytes);
  if (!('repro' in reading)) return true;
  const { commit, violation } = reading.repro;
  const known = tally.scenarios.find(({ about }) => about.name === paged.scenario);
  if (known === undefined) return false;
  const own = violationAt(known, paged);
  const smallest = own && smallestOf(known, own)?.finding;
  return commit === tally.commit && [own?.message, smallest?.message].includes(violation.message);
}

function linkTo(out: string, path: string): string {
  const steps = relative(out, path).split(/[\\/]/);
  return steps.map(encodeURIComponent).join('/');
}
