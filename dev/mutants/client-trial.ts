/**
 * Tries a mutant in the scenarios of the public client. A simulated program loads its own copy of the client
 * from a file, so the thread of `hunt.ts` can neither switch a mutant on there, nor count who reaches it.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Mutant } from './mutant.ts';
import { clientProgramWith } from './mutations.ts';

interface Result {
  readonly findings?: readonly { readonly check: string; readonly scenario: string; readonly seed: number }[];
}

/**
 * @returns where the mutant was caught; null if it has survived these seeds
 * @throws Error if the campaign has no verdict
 */
export async function tryInClientPrograms(mutant: Mutant, seeds: number): Promise<string | null> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'stormglass-mutant-'));
  const program = join(folder.path, 'main.mjs');
  writeFileSync(program, await clientProgramWith(mutant));
  const flags = `--seeds ${seeds} --fail-fast --no-shrink --workers 1 --json`.split(' ');
  const command = [
    'dist/scenarios/cli/main.js',
    'run',
    '--scenario',
    'dist/dev/mutants/programs/client-scenarios.js',
  ];
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...command, ...flags, '--out', folder.path],
    {
      encoding: 'utf8',
      env: { ...process.env, MUTANT_PROGRAM: program },
      maxBuffer: Infinity,
    },
  );
  if (status === 0) return null;
  const [finding] = status === 1 ? ((JSON.parse(stdout) as Result).findings ?? []) : [];
  if (finding === undefined)
    throw new Error(`The scenarios of the public client ended with exit code ${status}:\n${stderr}`);
  return `by ${finding.check} in ${finding.scenario}, seed ${finding.seed}`;
}
