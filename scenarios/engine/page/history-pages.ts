/** Writes pages for histories that failed in tests. */
import { join } from 'node:path';
import { counted } from '../../../reports/words/figures.ts';
import type { HistoryPage } from '../../../reports/page/history/history-page.ts';
import { historyHtml } from '../../../reports/page/history/history-html.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { writeWhole } from '../input/whole-file.ts';
import { historiesFolder, historyPageName } from './page-names.ts';
import { pageAssets } from './write-page.ts';

/** A page of a history, and the test that recorded it. */
export interface HandedHistory {
  readonly file: string;
  /** Including the names of its suites. */
  readonly name: string;
  readonly page: HistoryPage;
}

const pagesMax = 48;
const namedMax = 3;

/**
 * @returns a line that says what was written
 * @throws InputError OUT_NOT_WRITABLE
 */
export function writeHistoryPages(out: string, handed: readonly HandedHistory[]): string {
  const assets = pageAssets('history');
  const folder = slashed(join(out, historiesFolder));
  const written = handed
    .slice(0, pagesMax)
    .map((one) => writeWhole(folder, historyPageName(one), historyHtml(one.page, assets, { above: null })));
  const left = handed.length - written.length;
  const more = left === 0 ? '' : `; only the first ${pagesMax} histories have a page`;
  if (written.length <= namedMax) return written.join(', ');
  return `${counted(written.length, 'page')} of histories in ${folder}${more}`;
}
