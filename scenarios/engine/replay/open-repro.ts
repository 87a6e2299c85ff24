/** Reads repro files, and explains why others are not valid. */
import { readFileSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { percentDecoded } from '../../../core/text/plain-data.ts';
import { shellWord } from '../../../reports/words/commands.ts';
import { looksLikePage, pageBytesMax, readPageRepro } from '../../../reports/page/embedded-repro.ts';
import type { PageReading } from '../../../reports/page/embedded-repro.ts';
import { readRepro, type Repro } from '../../../reports/result/repro.ts';
import { hasRoomFor, inputTooLarge } from '../input/heap-room.ts';
import { InputError } from '../input/input-error.ts';
import { shownPath } from '../input/shown-path.ts';

/** Most run pages listed if the page of a campaign was given. */
const pagesNamed = 4;

/**
 * Reads a repro from its own file, or from the page of a run, which contains one.
 * @throws InputError REPRO_NOT_FOUND; BAD_REPRO if it is empty, binary, incomplete, of a newer schema, or a
 *   page without a repro; INPUT_TOO_LARGE
 */
export function openRepro(path: string): Repro {
  const bytes = bytesOf(path);
  const reading: PageReading = looksLikePage(bytes)
    ? readPageRepro(bytes, hasRoomFor)
    : readRepro(bytes, hasRoomFor);
  if ('repro' in reading) return reading.repro;
  if ('pages' in reading) throw campaignPage(path, reading.pages);
  if (reading.isTooLarge === true) throw inputTooLarge(path);
  throw new InputError('BAD_REPRO', `${path} ${reading.problem}.`, [
    reading.newer === true
      ? 'try: npx stormglass@latest replay …'
      : 'try: npx stormglass replay SCENARIO --seed S, which needs no file',
  ]);
}

function bytesOf(path: string): Uint8Array {
  try {
    const { size } = statSync(path);
    if (size > pageBytesMax)
      throw new InputError('BAD_REPRO', `${path} is too large for a repro or a report page.`, [
        'try: npx stormglass replay SCENARIO --seed S, which needs no file',
      ]);
    return readFileSync(path);
  } catch (error) {
    if (error instanceof InputError) throw error;
    const reason = error instanceof Error && 'code' in error ? String(error.code) : String(error);
    const what = reason === 'ENOENT' ? `there is no file ${path}.` : `cannot read ${path} (${reason}).`;
    throw new InputError('REPRO_NOT_FOUND', what, [
      'try: npx stormglass replay stormglass-out/NAME-SEED.json, or the .html file of its page',
    ]);
  }
}

function campaignPage(path: string, pages: readonly string[]): InputError {
  const named = pages
    .slice(0, pagesNamed)
    .map((href) => shownPath(resolve(dirname(path), percentDecoded(href))));
  const rest = pages.length - named.length;
  return new InputError(
    'BAD_REPRO',
    `${path} is the page of a campaign: replay one of the pages of its violations.`,
    named.length === 0
      ? ['it has no such pages        try: npx stormglass replay SCENARIO --seed S']
      : [
          ...named.map((page) => `try: npx stormglass replay ${shellWord(page)}`),
          ...(rest > 0 ? [`… and ${rest} more`] : []),
        ],
  );
}
