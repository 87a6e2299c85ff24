/** Measures the command `stormglass check FILE` on a large queue or set. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeTemporaryFolder } from '../temporary-folder.ts';
import { collectionHistory, type CollectionHistory } from './collection-history.ts';
import { timedCheck } from './timed-check.ts';

/** CPU seconds. @throws Error if the verdict is wrong, or the lost element is not named */
export function measure(history: CollectionHistory): number {
  const { text, lost } = collectionHistory(history);
  const { folder, remove } = makeTemporaryFolder();
  try {
    const file = join(folder, 'history.edn');
    writeFileSync(file, text);
    const { exitCode, printed, cpuSeconds } = timedCheck(file);
    const isRight =
      lost === null ? exitCode === 0 : exitCode === 1 && new RegExp(`\\b${lost}\\b`).test(printed);
    if (isRight) return cpuSeconds;
    throw new Error(`the ${history.collection} has lost ${lost ?? 'nothing'}, but check says:\n${printed}`);
  } finally {
    remove();
  }
}
