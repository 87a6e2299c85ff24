/** The command `check` on generated histories of many sizes and difficulties. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { cellName, gridCells, gridHistory } from '../checker/grid-history.ts';
import { timedCheck } from '../checker/timed-check.ts';
import { breathe, figure, sized } from '../section.ts';
import type { Figure, Measured, Measuring } from '../section.ts';

export const name = 'checker-grid';
export const about =
  'The whole command `check`, once for each generated history. A name has the workload, the operations, the clients, the percentage of unknown outcomes, and whether a read is stale. The verdict follows it.';
export const needsFolder = true;

const verdicts = new Map<number | null, string>([
  [exitCodes.held, 'ok'],
  [exitCodes.violated, 'violation'],
  [exitCodes.undecided, 'undecided'],
]);

export async function measure(measuring: Measuring): Promise<Measured> {
  const { keepIn, stop, onProgress } = measuring;
  const folder = keepIn ?? measuring.folder;
  mkdirSync(folder, { recursive: true });
  const figures: Figure[] = [];
  const violations: string[] = [];
  let undecided = 0;
  const cells = gridCells.slice(0, sized(measuring, gridCells.length));
  for (const cell of cells) {
    const id = cellName(cell);
    onProgress(id);
    await breathe(stop);
    const file = join(folder, `${id}.edn`);
    writeFileSync(file, gridHistory(cell));
    // The first command fills the cache of compiled code.
    if (figures.length === 0) timedCheck(file);
    const { exitCode, cpuSeconds, residentMb } = timedCheck(file);
    if (keepIn === undefined) rmSync(file);
    const verdict = verdicts.get(exitCode) ?? `exit code ${exitCode}`;
    if (verdict === 'undecided') undecided += 1;
    else if (verdict !== (cell.hasStaleRead ? 'violation' : 'ok'))
      violations.push(`${id}: ${verdict} is wrong`);
    figures.push(
      figure(id, `${id} ${verdict}`, 'cpuSeconds', [cpuSeconds], Number),
      figure(`${id}-memory`, `${id} ${verdict}`, 'residentMegabytes', [residentMb], Number),
    );
  }
  return { figures, violations, notes: [`${cells.length - undecided} of ${cells.length} decided`] };
}
