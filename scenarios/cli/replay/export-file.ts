/** `replay --export FORMAT=FILE`: writes the replayed run for other tools. */
import { dirname } from 'node:path';
import { replaceFile } from '../../../sim/platform/replace-file.ts';
import { exportFormats, type ExportFormat } from '../../engine/replay/export-run.ts';
import { InputError } from '../../engine/input/input-error.ts';
import type { Replayed } from '../../engine/campaign/replay-run.ts';
import { makeFolders } from '../../engine/input/whole-file.ts';
import type { Outlet } from '../../engine/output/outlet.ts';

export interface ExportTarget {
  readonly format: ExportFormat;
  readonly file: string;
}

const howToOpen: { readonly [F in ExportFormat]: string } = {
  chrome: 'a Chrome trace: open it in ui.perfetto.dev, speedscope.app or DevTools',
  shiviz: 'a ShiViz log: upload it at bestchai.bitbucket.io/shiviz',
};

/**
 * Parses `--export chrome=FILE`, `--export shiviz=FILE`, once or several times.
 * @throws InputError BAD_EXPORT
 */
export function exportTargets(given: readonly string[]): ExportTarget[] {
  return given.map((text) => {
    const at = text.indexOf('=');
    const format = text.slice(0, Math.max(0, at));
    const file = text.slice(at + 1);
    const known = exportFormats.find((one) => one === format);
    if (known !== undefined && file !== '') return { format: known, file };
    throw new InputError(
      'BAD_EXPORT',
      `--export takes a format and a file, ${exportFormats.map((one) => `${one}=FILE`).join(' or ')}; got "${text}".`,
      ['try: … --export chrome=trace.json'],
    );
  });
}

/**
 * Writes the files and prints their names. Each file is written under a temporary name and renamed, so an
 * older file survives an error.
 * @throws InputError EXPORT_NOT_RECORDED if there is no record of the run, OUT_NOT_WRITABLE
 */
export function writeExports(
  targets: readonly ExportTarget[],
  { exports, ended }: Replayed,
  outlet: Outlet,
): void {
  for (const { format, file } of targets) {
    const text = exports?.[format];
    if (text === undefined) {
      throw new InputError(
        'EXPORT_NOT_RECORDED',
        ended
          ? 'the run ended, but its worker had no time to record it.'
          : 'the run reached an event that never ends, and left no record.',
        [
          ended
            ? 'try: … --event-limit 5m, if the machine is slow'
            : 'try: … --until N --export …, with an event before that one',
        ],
      );
    }
    try {
      makeFolders(dirname(file));
      replaceFile(file, text);
    } catch (error) {
      throw new InputError('OUT_NOT_WRITABLE', `${file}: ${(error as Error).message}.`, [
        `try: … --export ${format}=FILE, in a folder of your own`,
      ]);
    }
    outlet.say(['', `Written: ${file}, ${howToOpen[format]}`]);
  }
}
