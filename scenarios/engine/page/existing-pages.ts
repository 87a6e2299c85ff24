/** Finds existing run pages next to results, for the page of a campaign that was merged from shards. */
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { kindsOf } from '../../../reports/page/campaign/campaign-kinds.ts';
import { readPageRepro } from '../../../reports/page/embedded-repro.ts';
import { groupedHash } from '../../../reports/page/html/top-html.ts';
import { passingRunOf } from '../../../reports/result/sample-run.ts';
import { smallestOf, violationAt, type CampaignTally } from '../../../reports/result/tally.ts';
import { defined } from '../../../core/assert.ts';
import { hasRoomFor } from '../input/heap-room.ts';
import { pagedOf, runPageName, runPagesFolder, type PagedViolation } from './page-names.ts';
import type { LinkedPage, RunPages } from './run-pages.ts';

/**
 * Returns the pages of the runs that the page of the campaign shows. Pages of an older campaign, of
 * another commit or of another violation are skipped.
 * @param folders folders of the results
 * @param out folder of the campaign's page, to which links are relative
 */
export function existingPages(tally: CampaignTally, folders: readonly string[], out: string): RunPages {
  const find = (paged: PagedViolation, fits: (bytes: Buffer) => boolean): LinkedPage[] => {
    const path = folders
      .map((one) => join(one, runPagesFolder, runPageName(paged)))
      .find((one) => {
        const bytes = bytesOf(one);
        return bytes !== null && fits(bytes);
      });
    return path === undefined ? [] : [{ ...paged, href: linkTo(out, path) }];
  };
  const violations = kindsOf(tally, new Map()).violations.flatMap((kind) =>
    find(pagedOf(kind), (bytes) => isPageOf(bytes, kind, tally)),
  );
  const passing = tally.scenarios.flatMap((one) => {
    const paged = passingRunOf(one);
    if (paged === null) return [];
    const { hash } = defined(one.sample, 'a passing run is the sample of its scenario');
    return find(paged, (bytes) => bytes.includes(groupedHash(hash)));
  });
  return { links: [...violations, ...passing], missing: [], interrupted: false };
}

function bytesOf(path: string): Buffer | null {
  try {
    return readFileSync(path);
  } catch {
    return null;
  }
}

/** Whether the repro of a page, if it has one, belongs to this violation. */
function isPageOf(bytes: Uint8Array, paged: PagedViolation, tally: CampaignTally): boolean {
  const reading = readPageRepro(bytes, hasRoomFor);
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
