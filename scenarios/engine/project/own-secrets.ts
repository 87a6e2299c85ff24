/** Tells the masking which files are the user's, and which secrets they have taken. */
import { readEnvText } from '../../../sim/platform/env-files.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { unrecorded } from '../../../sim/platform/real-reads.ts';
import { shownPath } from '../input/shown-path.ts';
import { noteEnvironment } from '../secrets/environment.ts';
import { noteOwnSources, ownFiles } from '../secrets/literals.ts';
import { notePublic } from '../secrets/parts.ts';
import { importedFiles } from './build-identity.ts';

/** What a file imports, without the programs that it only names. */
const imports = /(?<=\b(?:from|import|require)\s*\(?\s*)['"`]\.{1,2}\/[^'"`\n]+['"`]/g;

/** The names that the files of each test have. */
const namesByTest = new Map<string, ReadonlySet<string>>();

/** Notes the file with all that it imports or names, such as its programs. */
export function noteOwnFiles(file: string): void {
  if (ownFiles.all.has(slashed(file))) return;
  const files = filesOf(file);
  for (const one of files) notePublic(shownPath(one));
  noteOwnSources(files.map((one) => slashed(one)));
}

/**
 * A test has imported its scenario before we could watch which variables it reads. So each variable counts as
 * read whose name stands in one of these files.
 */
export function noteSecretsOfTest(file: string): void {
  noteOwnFiles(file);
  const names = namesByTest.get(file) ?? namesIn(filesOf(file, imports));
  namesByTest.set(file, names);
  noteEnvironment(names);
}

/** A name before a colon and a quote is given a value there, as in `env: { API_KEY: 'made-up' }`. */
function namesIn(files: readonly string[]): ReadonlySet<string> {
  const texts = unrecorded(() => files.map((file) => readEnvText(file) ?? ''));
  if (!texts.some((text) => /\b(process|meta)\b/.test(text))) return new Set();
  return new Set(texts.flatMap((text) => text.match(/\b[A-Za-z]\w*\b(?!:\s*['"`])/g) ?? []));
}

function filesOf(file: string, paths?: RegExp): readonly string[] {
  try {
    return unrecorded(() => importedFiles(file, new Set(), paths));
  } catch {
    // The code may come from no file, as with `node --eval`.
    return [file];
  }
}
