/** Finds the traits of the real machine that decide which build of an addon it can load. */
import { readFileSync } from 'node:fs';
import process from 'node:process';

export interface Platform {
  readonly platform: string;
  readonly arch: string;
  /** The version of Node's binary interface. */
  readonly modules: string;
  readonly isMusl: boolean;
}

let known: Platform | undefined;

export function realPlatform(): Platform {
  const { platform, arch, versions } = process;
  return (known ??= { platform, arch, modules: versions.modules, isMusl: platform === 'linux' && hasMusl() });
}

function hasMusl(): boolean {
  try {
    return readFileSync('/proc/self/maps', 'latin1').includes('/ld-musl-');
  } catch {
    return false;
  }
}
