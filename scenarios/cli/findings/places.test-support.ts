/** Runs the scenarios of a shop with layers, and names their findings by the comments on their lines. */
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { RunDocument } from '../../../reports/result/result.ts';
import { programOfCheckout, runNode } from '../tests/installed-package.test-support.ts';

export const shop = join(import.meta.dirname, '../../../dev/programs/layers');

export function stormglass(folder: string, command: string): ReturnType<typeof runNode> {
  const scenario = ['--scenario', join(shop, 'scenarios.mjs'), '--workers', '1', '--no-shrink'];
  return runNode(folder, [
    programOfCheckout,
    ...command.split(' '),
    ...(command.startsWith('run') ? scenario : []),
  ]);
}

/** `new invite`, the worst first. A line without a comment stands for itself. */
export function namesIn(folder: string, document: string): string[] {
  const { findings = [] } = JSON.parse(document) as RunDocument;
  return findings.map(({ status, places: [place] }) => {
    const text = readFileSync(resolve(folder, place!.file), 'utf8').split('\n')[place!.line! - 1]!;
    return `${status} ${text.split('// ').at(-1)!.trim()}`;
  });
}

/** Runs a campaign, and names its findings. */
export function listed(folder: string, command: string): string[] {
  return namesIn(folder, stormglass(folder, `run ${command} --json`).out);
}
