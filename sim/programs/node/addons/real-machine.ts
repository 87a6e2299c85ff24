/**
 * Programs see Linux on x64, but an addon must fit the real machine. So the files that choose a build see the
 * real one. All other files still see the same on every machine.
 */
import { existsSync, readFileSync } from 'node:fs';
import { callSites } from '../../errors/stack.ts';
import { filesOf } from '../../load/program-files.ts';
import type { Guest } from '../../program/guest.ts';
import type { Holder } from '../../program/intercept.ts';
import type { Platform } from './real-platform.ts';

/** By real path. */
const loaders = new Map<string, boolean>();

export function showRealMachine(guest: Guest, { platform, arch, modules, isMusl }: Platform): void {
  const process = guest.globals['process'] as NodeJS.Process;
  const os = guest.builtin('os');
  const show = (holder: object, name: string, real: unknown): void => {
    let simulated = (holder as Holder)[name];
    if (simulated === real) return;
    Object.defineProperty(holder, name, {
      get: () => (isLoaderAsking(guest) ? real : simulated),
      set: (value: unknown) => void (simulated = value),
    });
  };
  show(process, 'platform', platform);
  show(process, 'arch', arch);
  show(process.versions, 'modules', modules);
  Object.assign(os, { platform: () => process.platform, arch: () => process.arch });
  if (!isMusl) return;
  show(process, 'report', { getReport: () => ({ header: {}, sharedObjects: ['/lib/ld-musl-x86_64.so.1'] }) });
  // Without it, node-gyp-build looks for a file of Alpine Linux on the simulated disk.
  process.env['LIBC'] ??= 'musl';
}

/** The real paths of the program's files on the stack, the innermost first. */
export function callersOf({ machine }: Guest, count: number): readonly string[] {
  const files = filesOf(machine.project);
  return (callSites(count) as { readonly scriptName: string }[]).map((site) => files.real(site.scriptName));
}

function isLoaderAsking(guest: Guest): boolean {
  const [file] = callersOf(guest, 1);
  if (file === undefined) return false;
  let isLoader = loaders.get(file);
  if (isLoader === undefined) loaders.set(file, (isLoader = existsSync(file) && choosesBuild(file)));
  return isLoader;
}

/** Such a file speaks of the C library, or of both the processor and a file of an addon. */
function choosesBuild(file: string): boolean {
  const text = readFileSync(file, 'latin1');
  if (file.includes('/detect-libc/') || /musl\b|\bg?libc\b/i.test(text)) return true;
  return /\barch\b/.test(text) && /\.node['"`]/.test(text);
}
