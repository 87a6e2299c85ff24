/** Runs the scenario of a bug with one version of its package, through the built command line. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Verdict } from '../../reports/result/verdict.ts';
import { folderOf, prepare } from './folders.ts';
import type { RealBug } from './list.ts';
import type { Outcome } from './outcome.ts';

/** The part of `result.json` that is needed here. */
interface Result {
  readonly verdict: Verdict;
  readonly scenarios: readonly { readonly violations: readonly { seed: number; message: string }[] }[];
}

/** Node tells only a process itself how much CPU time it has used. */
const printsCpu = `data:text/javascript,${encodeURIComponent(`
  import { writeSync } from 'node:fs';
  import { isMainThread } from 'node:worker_threads';
  if (isMainThread) process.on('exit', () => {
    const { user, system } = process.cpuUsage();
    writeSync(3, String((user + system) / 1e6));
  });`)}`;

/** Stops at the first violation. All that the command prints is kept in the outcome's `log`. */
export async function runVersion(
  bug: RealBug,
  version: string,
  seeds: number,
  stop: AbortSignal,
): Promise<Outcome> {
  const folder = prepare(bug, version);
  // With one worker, the first violation is that of the lowest seed.
  const options = ['--out', folder, '--seeds', String(seeds), '--fail-fast', '--no-shrink'];
  const { output, cpuSeconds } = await run(bug, folder, options, stop);
  const log = join(folder, 'output.txt');
  writeFileSync(log, output);
  const file = join(folder, 'result.json');
  const result = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Result) : undefined;
  return {
    verdict: result?.verdict ?? 'internal-error',
    violation: result?.scenarios[0]?.violations[0],
    cpuSeconds,
    log,
  };
}

/**
 * Shrinks and explains a seed of the bad version, after `runVersion`.
 * @returns what the command prints, which is also kept in `story.txt`
 */
export async function explainSeed(bug: RealBug, seed: number, stop: AbortSignal): Promise<string> {
  const folder = folderOf(bug, bug.bad);
  const { output } = await run(bug, folder, ['--out', join(folder, 'shrunk'), '--seed', String(seed)], stop);
  writeFileSync(join(folder, 'story.txt'), output);
  return output;
}

async function run(
  bug: RealBug,
  folder: string,
  options: readonly string[],
  stop: AbortSignal,
): Promise<{ readonly output: string; readonly cpuSeconds: number }> {
  const child = spawn(
    process.execPath,
    [
      ...['--import', printsCpu, 'dist/scenarios/cli/main.js', 'run'],
      ...['--scenario', join(folder, bug.name, 'scenario.ts'), '--workers', '1', '--reporter', 'terminal'],
      ...options,
    ],
    { stdio: ['ignore', 'pipe', 'pipe', 'pipe'] },
  );
  const interrupt = (): void => void child.kill('SIGINT');
  stop.addEventListener('abort', interrupt);
  const [printed, errors, cpu] = await Promise.all([
    text(child.stdout!),
    text(child.stderr!),
    text(child.stdio[3] as NodeJS.ReadableStream),
    once(child, 'exit'),
  ]);
  stop.removeEventListener('abort', interrupt);
  return { output: printed + errors, cpuSeconds: Number(cpu) };
}
