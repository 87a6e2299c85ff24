/** For `init app`: finds scripts that may seed the database, although no command of the project runs them. */
import { posix } from 'node:path';
import type { Sources } from './sources.ts';

const importing = /(?:\bfrom|\bimport|\brequire)\s*\(?\s*['"]([^'"\n]+)['"]/g;
const writing = /\.(create|insert|upsert|save|bulkCreate|findOrCreate)\w*\(|INSERT INTO/i;
/** A module of the application leaves its connections open. */
const ending = /process\.exit|disconnect\(|\.(close|end|destroy)\(\)/;
const hints = [/seed/i, /admin|role|user|init|set-?up/i];

/**
 * A script is a file that writes, comes to an end, and that no other file imports. A try shows whether it
 * adds rows. Each try takes seconds, so those without a telling name count only if no other one is there.
 */
export function looseSeeds(sources: Sources): string[] {
  const imported = new Set(sources.all(importing).map(({ groups: [path = ''] }) => stemOf(path)));
  const isScript = (file: string, text: string): boolean =>
    /require\.main\b|import\.meta\.main/.test(text) || !imported.has(stemOf(file)) || isBare(text);
  const scripts = [...sources.texts]
    .filter(([file, text]) => isScript(file, text) && writing.test(text) && ending.test(text))
    .filter(([file, text]) => !/\.listen\(/.test(text) && !/\.prisma$|(^|\/)migrations?\//.test(file))
    .filter(([, text]) => /^(await |void )?[\w.]+\(|^[(;]|^(try|if) /m.test(text))
    .map(([file]) => file)
    .sort((a, b) => rankOf(a) - rankOf(b));
  const named = scripts.filter((file) => rankOf(file) < hints.length);
  return named.length > 0 ? named : scripts;
}

/** Another file may have the same name. One that exports nothing is not the one that is imported. */
function isBare(text: string): boolean {
  return !/^export\b|\bexports\b/m.test(text);
}

function stemOf(path: string): string {
  return posix.basename(path.replace(/\.[cm]?[jt]sx?$/, '').replace(/\/index$/, ''));
}

function rankOf(file: string): number {
  return [...hints, /^/].findIndex((hint) => hint.test(file));
}
