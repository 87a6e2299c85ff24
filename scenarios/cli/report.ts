/** `stormglass report`: merges the results of shards, and prints them like `run`. */
import { existsSync, readFileSync, readdirSync, realpathSync, statSync, type Dirent } from 'node:fs';
import { dirname, join } from 'node:path';
import { mergeShards, ShardError, type NamedResult } from '../../reports/result/merge.ts';
import { readResult } from '../../reports/result/result.ts';
import type { CampaignTally } from '../../reports/result/tally.ts';
import { formatHeader } from '../../reports/terminal/terminal.ts';
import { loadConfig } from '../engine/project/config.ts';
import { hasRoomFor, inputTooLarge } from '../engine/input/heap-room.ts';
import { InputError } from '../engine/input/input-error.ts';
import { existingPages } from '../engine/page/existing-pages.ts';
import { checkWritable } from '../engine/input/whole-file.ts';
import {
  asksForFiles,
  report as writeReports,
  reportersOf,
  wordsOutlet,
} from '../engine/output/reporters.ts';
import type { ArgumentsOf } from './commands.ts';
import { standardOut } from '../engine/output/outlet.ts';
import { markName, MERGED, withdrawReports } from '../engine/output/unfinished.ts';
import { keepLastRun } from '../engine/findings/last-run.ts';
import { Printer } from './findings/printer.ts';

const resultFile = /^result(-\d+of\d+)?\.json$/;

/**
 * Merges and prints the results. Returns the exit code that one run of all seeds would have had.
 * @throws InputError BAD_REPORTER, OUT_NOT_WRITABLE, RESULT_NOT_FOUND, RESULT_UNFINISHED, BAD_RESULT, and
 *   those of `mergeShards`
 */
export async function report(args: ArgumentsOf<'report'>): Promise<number> {
  // A misspelt reporter, or a configuration that throws, must leave no older verdict either.
  if (args.out !== undefined) withdrawReports(args.out, args.from);
  const reporters = reportersOf(args.reporter);
  const { config } = await loadConfig(process.cwd());
  const out = args.out ?? config.out ?? standardOut;
  const files = asksForFiles(reporters, args.out);
  const { json, color } = args;
  const plan = { reporters, out, files, json, color, resultName: MERGED };
  if (files && args.out === undefined) withdrawReports(out, args.from);
  const paths = args.from.flatMap(resultsIn);
  const tally = merged(paths);
  if (files) checkWritable(out);
  const outlet = wordsOutlet(plan);
  outlet.say([formatHeader(tally), '']);
  const printer = new Printer(
    outlet,
    args,
    tally.scenarios.map(({ about }) => about),
  );
  printer.found(tally);
  printer.end(tally, args.from);
  if (files) keepLastRun(tally, out);
  return writeReports(tally, plan, () => Promise.resolve(existingPages(tally, paths.map(dirname), out)));
}

function merged(paths: readonly string[]): CampaignTally {
  // A file found in two ways (through a folder and its parent) counts once.
  const once = new Map(paths.map((path) => [realpathSync(path), path]));
  try {
    return mergeShards([...once.values()].map(openResult));
  } catch (error) {
    if (error instanceof ShardError) throw new InputError(error.code, error.message, [`try: ${error.next}`]);
    throw error;
  }
}

/**
 * The result documents in a folder and its subfolders, because CI services unpack artifacts into subfolders.
 */
function resultsIn(path: string): string[] {
  const notFound = (what: string): InputError =>
    new InputError('RESULT_NOT_FOUND', what, [
      'try: npx stormglass run … --out DIR, then npx stormglass report DIR',
    ]);
  if (!existsSync(path)) throw notFound(`there is no file or folder ${path}.`);
  if (!statSync(path).isDirectory()) return [path];
  const inside = (folder: string): string[] =>
    entriesOf(folder)
      .filter((entry) => entry.isFile() && resultFile.test(entry.name))
      .map((entry) => join(folder, entry.name))
      .sort();
  const folders = entriesOf(path)
    .filter((entry) => entry.isDirectory())
    .map((entry) => join(path, entry.name))
    .sort();
  for (const folder of [path, ...folders]) refuseUnfinished(folder);
  const found = [path, ...folders].flatMap(inside);
  if (found.length > 0) return found;
  throw notFound(`${path} and its subfolders contain no result.json of a run.`);
}

function refuseUnfinished(folder: string): void {
  const mark = entriesOf(folder).find(({ name }) => markName.test(name));
  if (mark === undefined) return;
  throw new InputError(
    'RESULT_UNFINISHED',
    `the last campaign in ${folder} did not finish, as ${mark.name} shows. It is still running, or it was killed, or it could not write its result.`,
    ['try: wait for that campaign, or run it again'],
  );
}

/** @throws InputError RESULT_NOT_FOUND if the folder cannot be read */
function entriesOf(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch (error) {
    throw notRead(folder, error);
  }
}

function notRead(path: string, error: unknown): InputError {
  return new InputError('RESULT_NOT_FOUND', `cannot read ${path} (${(error as Error).message}).`, [
    'try: check the permissions of that path',
  ]);
}

function openResult(path: string): NamedResult {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    throw notRead(path, error);
  }
  const reading = readResult(bytes, hasRoomFor);
  if ('document' in reading) return { name: path, document: reading.document };
  if (reading.isTooLarge === true) throw inputTooLarge(path);
  throw new InputError('BAD_RESULT', `${path} ${reading.problem}.`, [
    reading.newer === true ? 'try: npx stormglass@latest report …' : 'try: run that shard again',
  ]);
}
