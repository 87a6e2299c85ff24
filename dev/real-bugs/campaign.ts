/** Runs a scenario through the built command line, with one worker. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Verdict } from '../../reports/result/verdict.ts';

export interface Command {
  /** The scenario. */
  readonly file: string;
  /** The folder for the result. */
  readonly out: string;
  readonly options: readonly string[];
  /** Sets MENDED=1, which some programs read. */
  readonly isMended?: boolean;
}

/** A violation or a warning. */
export interface Seen {
  readonly seed: number;
  readonly message: string;
}

export interface Campaign {
  readonly verdict: Verdict;
  /** Both lowest seed first. */
  readonly violations: readonly Seen[];
  readonly warnings: readonly Seen[];
  /** All that the command prints. */
  readonly output: string;
  /** The whole process, with its start. */
  readonly cpuSeconds: number;
}

/** The part of `result.json` that is needed here. */
interface Result {
  readonly verdict: Verdict;
  readonly scenarios: readonly {
    readonly violations: readonly Seen[];
    readonly suspicions?: readonly Warning[];
  }[];
}

interface Warning {
  readonly seed: number;
  readonly finding: { readonly message: string };
}

/** Node tells only a process itself how much CPU time it has used. */
const printsCpu = `data:text/javascript,${encodeURIComponent(`
  import { writeSync } from 'node:fs';
  import { isMainThread } from 'node:worker_threads';
  if (isMainThread) process.on('exit', () => {
    const { user, system } = process.cpuUsage();
    writeSync(3, String((user + system) / 1e6));
  });`)}`;

export async function campaign(
  { file, out, options, isMended }: Command,
  stop: AbortSignal,
): Promise<Campaign> {
  if (stop.aborted)
    return { verdict: 'interrupted', violations: [], warnings: [], output: '', cpuSeconds: 0 };
  const resultFile = join(out, 'result.json');
  rmSync(resultFile, { force: true });
  const child = spawn(
    process.execPath,
    [
      ...['--import', printsCpu, 'dist/scenarios/cli/main.js', 'run', '--verbose'],
      ...['--scenario', file, '--out', out, '--workers', '1', '--reporter', 'terminal'],
      ...options,
    ],
    { stdio: ['ignore', 'pipe', 'pipe', 'pipe'], env: { ...process.env, MENDED: isMended ? '1' : '' } },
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
  const result = existsSync(resultFile)
    ? (JSON.parse(readFileSync(resultFile, 'utf8')) as Result)
    : undefined;
  const first = result?.scenarios[0];
  const violations = first?.violations ?? [];
  const warnings = first?.suspicions ?? [];
  return {
    verdict: result?.verdict ?? 'internal-error',
    violations,
    warnings: warnings.map(({ seed, finding }) => ({ seed, message: finding.message })),
    output: printed + errors,
    cpuSeconds: Number(cpu),
  };
}
