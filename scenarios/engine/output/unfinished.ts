/**
 * A campaign marks its folder as unfinished when it starts. Otherwise one that is killed, or whose disk is
 * full, would leave the reports of the campaign before it, and those may say "Passed".
 */
import { existsSync, globSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { InputError } from '../input/input-error.ts';
import { remove, writeWhole } from '../input/whole-file.ts';
import type { ReportPlan } from './reporters.ts';

type Folder = Pick<ReportPlan, 'out' | 'files' | 'resultName'>;

const markText = `A campaign of Stormglass has started to write into this folder, and has not finished.
It is still running, or it was killed, or its result could not be written. So it has no verdict.
`;

/** `unfinished.txt`, or `unfinished-1of4.txt` for a shard. */
export const markName = /^unfinished(-\d+of\d+)?\.txt$/;
/** The result that `report` writes. */
export const MERGED = 'merged.json';
const resultName = /^(result(-\d+of\d+)?|merged)\.json$/;

/** Other tools may write files of the same names into the folder, so each is known by its content, too. */
const filesOfCampaigns: readonly (readonly [name: RegExp, content: RegExp])[] = [
  [markName, /^A campaign of Stormglass/],
  [resultName, /^\{\s*"schema": \d+,\s*"version": /],
  [/^junit\.xml$/, /<property name="campaign hash"/],
  [/^summary\.md$/, /^`stormglass \S+ · node /m],
  [/^findings\.sarif$/, /"name": "Stormglass"/],
  [/^report\.html$/, /<meta name="generator" content="Stormglass">/],
];

/** Removes the verdicts of earlier campaigns. Repros and pages of single runs remain true, and stay. */
export function markUnfinished(folder: Folder): void {
  const { out, files } = folder;
  if (!files && !existsSync(out)) return;
  const earlier = earlierFiles(folder);
  // Without files of its own, this is often a look at one seed by somebody who still reads a report.
  const isKept = !files && earlier.some(isOfFailure);
  for (const { name } of earlier) if (!isKept || markName.test(name)) remove(join(out, name));
  try {
    writeWhole(out, markOf(folder), markText);
  } catch (error) {
    // The campaign says so itself when it cannot write its reports.
    if (!(error instanceof InputError)) throw error;
  }
}

/**
 * Call it before the scenarios are loaded, which may fail or be killed. The reports of a failure stay for
 * now, so that a misspelt name of a scenario does not lose them.
 */
export function withdrawPass(folder: Folder): void {
  const earlier = earlierFiles(folder);
  if (earlier.length > 0 && !earlier.some(isOfFailure)) markUnfinished(folder);
}

/**
 * Removes what an earlier `report` has written, because this one may fail or be interrupted. The results of
 * runs stay, and all the rest can be made from them again.
 * @param inputs the paths that this `report` reads
 */
export function withdrawReports(out: string, inputs: readonly string[]): void {
  for (const file of earlierFiles({ out, files: true, resultName: MERGED })) {
    const path = join(out, file.name);
    const isMerged = file.name === MERGED;
    const isNeeded = isOfFailure(file) || inputs.some((input) => isSameFile(input, path));
    if (isMerged ? !isNeeded : !resultName.test(file.name) && !markName.test(file.name)) remove(path);
  }
}

function isSameFile(one: string, other: string): boolean {
  return existsSync(one) && realpathSync(one) === realpathSync(other);
}

function isOfFailure({ text }: { readonly text: string }): boolean {
  return /^ "verdict": "violated"/m.test(text);
}

/** Call it once the result is written, or if none was asked for. */
export function markFinished(folder: Folder): void {
  remove(join(folder.out, markOf(folder)));
}

function markOf(folder: Folder): string {
  return `unfinished${/-\d+of\d+/.exec(folder.resultName)?.[0] ?? ''}.txt`;
}

function earlierFiles(folder: Folder): readonly { readonly name: string; readonly text: string }[] {
  // This finds nothing in what is no readable folder. The campaign names that when it writes its reports.
  return globSync('*', { cwd: folder.out, withFileTypes: true }).flatMap((entry) => {
    const { name } = entry;
    const [, content] = filesOfCampaigns.find(([pattern]) => pattern.test(name)) ?? [];
    if (content === undefined || !entry.isFile() || isOfOtherShard(name, folder)) return [];
    const text = readFileSync(join(folder.out, name), 'utf8');
    return content.test(text) ? [{ name, text }] : [];
  });
}

/** The shards of one campaign may share a folder. */
function isOfOtherShard(name: string, folder: Folder): boolean {
  const [own, other] = [folder.resultName, name].map((one) => /-(\d+)of(\d+)\./.exec(one));
  return own != null && other != null && own[2] === other[2] && own[1] !== other[1];
}
