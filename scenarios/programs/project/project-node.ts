/** Finds the version of Node that a project says it runs on. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { jsonIn } from '../../../core/text/plain-data.ts';
import { foldersUpFrom } from '../../../sim/platform/real-paths.ts';

export interface ProjectNode {
  readonly major: number;
  /** The file that says it; null: none does, so it is that of the running Node. */
  readonly file: string | null;
}

const OLDEST = 20;
const lines: { readonly [name: string]: number } = { iron: 20, jod: 22, krypton: 24, lithium: 26 };

/** Each returns the version or the range that a file names. Those that pin one version come first. */
const readers: readonly (readonly [file: string, read: (text: string) => string | undefined])[] = [
  ['.nvmrc', firstLine],
  ['.node-version', firstLine],
  ['.tool-versions', (text) => /^node(?:js)?\s+(\S+)/m.exec(text)?.[1]],
  ['package.json', fromManifest],
];

/**
 * The nearest folder that says it counts, up to the root of the repository. Programs cannot see a Node older
 * than 20.
 */
export function projectNode(folder: string, running = process.versions.node): ProjectNode {
  for (const at of foldersUpFrom(folder)) {
    for (const [file, read] of readers) {
      const path = join(at, file);
      const major = existsSync(path) ? majorIn(read(readFileSync(path, 'utf8')) ?? '') : undefined;
      if (major !== undefined) return { major: Math.max(OLDEST, major), file };
    }
    if (existsSync(join(at, '.git'))) break;
  }
  return { major: parseInt(running, 10), file: null };
}

function firstLine(text: string): string | undefined {
  return /^\s*([^#\s]+)/m.exec(text)?.[1];
}

function fromManifest(text: string): string | undefined {
  const { volta, engines } = (jsonIn(text) ?? {}) as Record<string, { readonly node?: unknown } | undefined>;
  return String(volta?.node ?? engines?.node ?? '');
}

/** Returns the oldest major version of a range, such as `>=22 <25`. */
function majorIn(text: string): number | undefined {
  const [, number] = /^[\s>=^~v]*(\d+)/.exec(text) ?? [];
  return number === undefined ? lines[text.toLowerCase().replace('lts/', '')] : Number(number);
}
