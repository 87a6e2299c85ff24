/** Parses the values of options strictly: a value that is not understood is an error, never a default. */
import { exact } from '../../reports/words/figures.ts';
import { maxWorkers } from '../engine/campaign/worker-count.ts';
import { InputError } from '../engine/input/input-error.ts';
import { wholeNumber } from '../engine/input/whole-number.ts';
import type { ArgumentsOf } from './commands.ts';

/**
 * Default number of seeds for each scenario: enough to check the coverage of every scenario, in under a
 * minute on two cores.
 */
export const standardSeeds = 50;

/** For each scenario, when `stormglass` runs without a command. */
export const firstLookSeeds = 10;

/**
 * Returns the range of seeds. `random` draws the first seed, which the header of the run prints.
 * @throws InputError BAD_SEEDS, BAD_SEED, BAD_FIRST
 */
export function seedRange(
  given: Pick<ArgumentsOf<'run'>, 'seeds' | 'seed' | 'first'>,
  standard: number,
  random: () => number,
): { readonly first: number; readonly seeds: number } {
  const run = 'npx stormglass run';
  if (given.seed !== undefined) {
    if (given.seeds !== undefined || given.first !== undefined) {
      throw new InputError(
        'BAD_SEEDS',
        '--seed runs that one seed; it does not go with --seeds or --first.',
        [`try: ${run} --seeds 10 --first 31`],
      );
    }
    return { first: oneSeed(given.seed), seeds: 1 };
  }
  const largest = Number.MAX_SAFE_INTEGER;
  const seeds =
    given.seeds === undefined
      ? standard
      : wholeNumber(given.seeds, '--seeds', 'BAD_SEEDS', largest, `${run} --seeds 10`);
  if (given.first === 'random') return { first: 1 + Math.floor(random() * (2 ** 32 - 1)), seeds };
  const first =
    given.first === undefined
      ? 1
      : wholeNumber(given.first, '--first', 'BAD_FIRST', largest, `${run} --seeds 10 --first 31`);
  if (first - 1 > largest - seeds) {
    throw new InputError('BAD_SEEDS', `the last of the seeds would be above ${exact(largest)}.`, [
      `try: ${run} --seeds 10 --first 1`,
    ]);
  }
  return { first, seeds };
}

export function oneSeed(text: string): number {
  return wholeNumber(text, '--seed', 'BAD_SEED', Number.MAX_SAFE_INTEGER, '… --seed 31');
}

/** @throws InputError BAD_WORKERS */
export function workerCount(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  return wholeNumber(text, '--workers', 'BAD_WORKERS', maxWorkers, 'npx stormglass run --workers 2');
}

/**
 * `--shard i/n`, counted from 1; each shard must have a seed.
 * @throws InputError BAD_SHARD
 */
export function shardOf(
  given: string,
  seeds: number,
  env: NodeJS.ProcessEnv = process.env,
): { readonly index: number; readonly of: number } {
  const text = /^auto(\/|$)/.test(given) ? shardOfJob(given, env) : given;
  const [index, of] = fraction(text);
  if (index === undefined || of === undefined || index > of) {
    throw new InputError('BAD_SHARD', `--shard takes i/n, with i from 1 to n; got "${text}".`, [
      'try: npx stormglass run --seeds 100 --shard 1/4',
    ]);
  }
  if (index > seeds) {
    throw new InputError('BAD_SHARD', `shard ${text} of ${exact(seeds)} seeds is empty.`, [
      `try: npx stormglass run --seeds ${of * 10} --shard ${text}`,
    ]);
  }
  return { index, of };
}

/** Returns `i/n` for `auto`. GitLab counts its jobs from 1. Kubernetes counts from 0, and tells no total. */
function shardOfJob(given: string, env: NodeJS.ProcessEnv): string {
  const { CI_NODE_INDEX, CI_NODE_TOTAL, JOB_COMPLETION_INDEX } = env;
  const refuse = (problem: string, example: string): never => {
    throw new InputError('BAD_SHARD', `--shard ${given}: ${problem}.`, [
      `try: npx stormglass run --shard ${example}`,
    ]);
  };
  const named = given === 'auto' ? undefined : given.slice('auto/'.length);
  const numberIn = (name: string, text: string): number =>
    /^\d+$/.test(text) ? Number(text) : refuse(`${name} is "${text}", which is no number`, '1/4');
  if (CI_NODE_INDEX) {
    if (named !== undefined && CI_NODE_TOTAL && named !== CI_NODE_TOTAL)
      refuse(`CI_NODE_TOTAL says that there are ${CI_NODE_TOTAL} jobs`, 'auto');
    return `${numberIn('CI_NODE_INDEX', CI_NODE_INDEX)}/${named ?? numberIn('CI_NODE_TOTAL', CI_NODE_TOTAL ?? '')}`;
  }
  if (JOB_COMPLETION_INDEX) {
    const total =
      named ?? refuse('Kubernetes does not provide the number of completions; give it yourself', 'auto/4');
    return `${numberIn('JOB_COMPLETION_INDEX', JOB_COMPLETION_INDEX) + 1}/${total}`;
  }
  // A job of GitLab without `parallel` has only the total.
  if (CI_NODE_TOTAL === '1' && (named ?? '1') === '1') return '1/1';
  return refuse('neither CI_NODE_INDEX (GitLab) nor JOB_COMPLETION_INDEX (Kubernetes) is set', '1/4');
}

/** Returns n for `--verify 1/n`. @throws InputError BAD_VERIFY */
export function verifyEvery(text: string): number {
  const [one, of] = fraction(text);
  if (one === 1 && of !== undefined) return of;
  throw new InputError('BAD_VERIFY', `--verify takes 1/n, every nth seed; got "${text}".`, [
    'try: npx stormglass run --verify 1/20',
  ]);
}

function fraction(text: string): [number?, number?] {
  const match = /^(\d+)\/(\d+)$/.exec(text);
  if (match === null) return [];
  const numbers = [Number(match[1]), Number(match[2])] as const;
  return numbers.every((n) => Number.isSafeInteger(n) && n >= 1) ? [...numbers] : [];
}

const units: { readonly [unit: string]: number } = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };
/** The longest delay that a Node timer accepts: 24 days. */
const longestMs = 2 ** 31 - 1;

/**
 * Parses a time to ms: `500ms`, `60s`, `5m`, `2h`; a bare number is seconds.
 * @throws InputError with the code
 */
export function wallTime(text: string | undefined, option: string, code: string): number | undefined {
  if (text === undefined) return undefined;
  const match = /^(\d+(?:\.\d+)?)(ms|s|m|h)?$/.exec(text);
  const value = match === null ? Number.NaN : Math.round(Number(match[1]) * units[match[2] ?? 's']!);
  if (value >= 1 && value <= longestMs) return value;
  throw new InputError(code, `${option} takes a time such as 500ms, 60s, 5m or 2h; got "${text}".`, [
    `try: … ${option} 60s`,
  ]);
}

/** Undefined: the standard budget. @throws InputError BAD_EXPERIMENTS */
export function experimentRuns(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (/^\d{1,4}$/.test(text)) return Number(text);
  throw new InputError(
    'BAD_EXPERIMENTS',
    `--experiments takes a whole number from 0 to 9,999; got "${text}".`,
    ['try: … --experiments 200'],
  );
}
