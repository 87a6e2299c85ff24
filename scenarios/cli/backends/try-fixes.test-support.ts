import { join } from 'node:path';
import type { RunDocument } from '../../../reports/result/result.ts';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { programOfCheckout, runNode, withCache } from '../tests/installed-package.test-support.ts';
import type { Fixes } from '../../../properties/programs/data/fixes.ts';

const scenario = join(import.meta.dirname, '../../../dev/programs/fixes/scenarios.mjs');

/** Runs one of those programs. @returns the fixes of its worst finding, and a way to give further commands */
export function runProgram(program: string, flag = '--shrink-time=10m') {
  const folder = withCache(folderWith({}));
  const command = (...words: string[]): string =>
    runNode(folder, [programOfCheckout, ...words], { ...process.env, PROGRAM: program }).out;
  const out = command('run', '--scenario', scenario, '--seeds=1', '--workers=1', '--json', flag);
  return {
    fixes: (JSON.parse(out) as RunDocument).findings?.[0]?.['fixes'] as Fixes | undefined,
    command,
    folder,
  };
}
