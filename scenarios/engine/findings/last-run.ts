/** Keeps the result of the last campaign, so that `show` and `accept` can name its findings by number. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findingsOf } from '../../../reports/result/findings.ts';
import { fromRunDocument, toRunDocument } from '../../../reports/result/json.ts';
import type { CampaignTally } from '../../../reports/result/tally.ts';
import { plainJson } from '../../../reports/words/visible-text.ts';
import { hasRoomFor, inputTooLarge } from '../input/heap-room.ts';
import { InputError } from '../input/input-error.ts';
import { shownPath } from '../input/shown-path.ts';
import { remove, writeWhole } from '../input/whole-file.ts';

/** Scripts take each `*.json` of that folder for a repro or a result. */
const name = '.last-run.json';

export function lastRunPath(out: string): string {
  return shownPath(join(out, name));
}

/** A campaign that has found nothing leaves no file. */
export function keepLastRun(campaign: CampaignTally, out: string): void {
  remove(join(out, name));
  if (findingsOf(campaign).length + (campaign.unseen?.length ?? 0) === 0) return;
  try {
    writeWhole(out, name, `${plainJson(toRunDocument(campaign))}\n`);
  } catch (error) {
    // The verdict stands. `show` says that the file is missing.
    if (!(error instanceof InputError)) throw error;
  }
}

/** @throws InputError NO_FINDINGS, BAD_RESULT, INPUT_TOO_LARGE */
export async function openLastRun(out: string): Promise<CampaignTally> {
  const path = join(out, name);
  if (!existsSync(path))
    throw new InputError(
      'NO_FINDINGS',
      `there is no ${shownPath(path)}: no run was made, or the last one found no violation.`,
      ['try: npx stormglass run; if it had --out, give the same folder here'],
    );
  const { readResult } = await import('../../../reports/result/result.ts');
  const reading = readResult(readFileSync(path), hasRoomFor);
  if ('document' in reading) return fromRunDocument(reading.document);
  if (reading.isTooLarge === true) throw inputTooLarge(shownPath(path));
  throw new InputError('BAD_RESULT', `${shownPath(path)} ${reading.problem}.`, ['try: npx stormglass run']);
}
