/** The files that the programs of a run have loaded or read, so that a replay can say if one has changed. */
import { createHash } from 'node:crypto';
import { isEnvFile } from '../../platform/env-files.ts';
import { unrecorded } from '../../platform/real-reads.ts';
import { textOf } from '../../platform/source-map.ts';
import { isOwnCode } from '../checkout/own-code.ts';

const used = new Set<string>();
const digests = new Map<string, string>();

/** @param file a real path */
export function noteFile(file: string): void {
  used.add(file);
}

export function forgetFiles(): void {
  used.clear();
}

/** Paths do not count, because they differ between machines. An env file may, too. */
export function digestsOfFiles(): { readonly packages: string; readonly programs: string } {
  const files = [...used].filter((file) => !isOwnCode(file) && !isEnvFile(file));
  const isOfPackage = (file: string): boolean => file.includes('/node_modules/');
  const digestOfFile = (file: string): string => {
    const digest = digests.get(file) ?? digestOf(unrecorded(() => textOf(file)) ?? '');
    digests.set(file, digest);
    return digest;
  };
  const ofAll = (some: readonly string[]): string => digestOf(some.map(digestOfFile).sort().join());
  return {
    packages: ofAll(files.filter(isOfPackage)),
    programs: ofAll(files.filter((file) => !isOfPackage(file))),
  };
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 32);
}
