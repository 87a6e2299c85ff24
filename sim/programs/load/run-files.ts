/** The files that the programs of a run have loaded or read, so that a replay can say if one has changed. */
import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { isEnvFile } from '../../platform/env-files.ts';
import { unrecorded } from '../../platform/real-reads.ts';
import { readSourceText } from '../../platform/source-map.ts';
import { isOwnCode } from '../checkout/own-code.ts';

const used = new Set<string>();
const entries = new Map<string, string>();
/** The Go programs of the run, as entries of the list, with the Go that has built each. */
const goBinaries = new Map<string, string>();

/** @param file a real path */
export function noteFile(file: string): void {
  used.add(file);
}

/** @param name is the same on each machine. @param version `go1.26.3` */
export function noteGoBinary(name: string, digest: string, version: string): void {
  goBinaries.set(`${digestOf(name)}:${digestOf(digest)}`, version);
}

export function forgetFiles(): void {
  goBinaries.clear();
  used.clear();
}

export function usedFiles(): readonly string[] {
  return [...used];
}

/** As `FileDigests`. An env file may differ between machines. */
export function digestsOfFiles(): {
  readonly packages: string;
  readonly programs: string;
  readonly go?: string;
} {
  const files = [...used].filter((file) => !isOwnCode(file) && !isEnvFile(file));
  const isOfPackage = (file: string): boolean => file.includes('/node_modules/');
  const listOf = (some: readonly string[], more: readonly string[] = []): string =>
    [...some.map(entryOf), ...more].sort().join(' ');
  return {
    packages: listOf(files.filter(isOfPackage)),
    programs: listOf(
      files.filter((file) => !isOfPackage(file)),
      [...goBinaries.keys()],
    ),
    ...(goBinaries.size > 0 && { go: [...new Set(goBinaries.values())].sort().join(', ') }),
  };
}

/** Only the end of a path is the same on each machine. */
function entryOf(file: string): string {
  const name = file.includes('/node_modules/') ? file.replace(/.*\/node_modules\//, '') : basename(file);
  const entry =
    entries.get(file) ?? `${digestOf(name)}:${digestOf(unrecorded(() => readSourceText(file)) ?? '')}`;
  entries.set(file, entry);
  return entry;
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('base64url').slice(0, 6);
}
