/** The measurements of `npm run yield`, and their file, which has one line of JSON for each. */
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** One run of a scenario with a planted bug. */
export interface Sample {
  readonly bug: string;
  readonly scenario: string;
  readonly seed: number;
  readonly cpuMs: number;
  /** The property that was violated. Null: the run passed. */
  readonly caughtBy: string | null;
}

export function isCatch({ caughtBy }: Sample): boolean {
  return caughtBy !== null;
}

export function readSamples(file: string): Sample[] {
  if (!existsSync(file)) return [];
  const lines = readFileSync(file, 'utf8').split('\n');
  return lines.filter((line) => line !== '').map((line) => JSON.parse(line) as Sample);
}

export function appendSample(file: string, sample: Sample): void {
  mkdirSync(dirname(file), { recursive: true });
  appendFileSync(file, `${JSON.stringify(sample)}\n`);
}
