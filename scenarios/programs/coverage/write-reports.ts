/** Writes the folder `coverage/` with Istanbul's reporters. */
import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import libReport from 'istanbul-lib-report';
import reports from 'istanbul-reports';
import { asideOf } from '../../../sim/platform/replace-file.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import { makeFolders } from '../../engine/input/whole-file.ts';
import { masked } from '../../engine/secrets/mask.ts';
import { formatGaps, gapsName } from './format.ts';
import type { Measured } from './measure.ts';

/** Marks a folder that holds nothing but such a report. */
const markName = '.stormglass';

/**
 * Replaces the report of an earlier run, so that none of its pages stays. If nothing was measured, only
 * removes it. From a folder that another tool has made, nothing is removed.
 * @throws InputError OUT_NOT_WRITABLE
 */
export function writeReports(measured: Measured, folder: string): void {
  const isShared = existsSync(folder) && !existsSync(join(folder, markName));
  const dir = asideOf(folder);
  const hasFiles = measured.texts.size > 0;
  try {
    if (hasFiles) writeInto(measured, isShared ? folder : dir);
    if (isShared) return;
    rmSync(folder, { recursive: true, force: true });
    if (!hasFiles) return;
    writeFileSync(join(dir, markName), '');
    renameSync(dir, folder);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    throw new InputError('OUT_NOT_WRITABLE', `cannot write into ${shownPath(resolve(folder))} (${code}).`, [
      'try: … --out DIR, with a folder of your own',
    ]);
  } finally {
    if (existsSync(dir)) rmSync(dir, { recursive: true });
  }
}

function writeInto(measured: Measured, dir: string): void {
  makeFolders(dir);
  const sourceFinder = (file: string): string => masked(measured.texts.get(file)!);
  const context = libReport.createContext({ dir, coverageMap: measured.map, sourceFinder });
  reports.create('html').execute(context);
  reports.create('lcovonly').execute(context);
  reports.create('text', { file: 'coverage.txt', maxCols: 0 }).execute(context);
  writeFileSync(join(dir, gapsName), formatGaps(measured));
}
