/** A scenario may pass the values of an env file or of its environment to programs. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'dotenv';
import type { Program } from '../../../sim/programs/index.ts';
import { isEnvFile, noteEnvFile, readEnvText } from '../../../sim/platform/env-files.ts';
import { realFolder, slashed } from '../../../sim/platform/real-paths.ts';
import { unrecorded } from '../../../sim/platform/real-reads.ts';
import { noteGivenVariables } from '../../engine/secrets/environment.ts';
import { formsIn, type SecretForm } from '../../engine/secrets/forms.ts';
import { isPlainWords } from '../../engine/secrets/parts.ts';
import { watchSignatures } from '../../engine/secrets/signatures.ts';

/**
 * Notes each environment variable, and each env file in the current folder, from which these programs get a
 * secret in `env` or `argv`. From now on, what programs sign with a secret is noted, too.
 * @returns whether there is one
 */
export function noteGivenSecrets(programs: readonly Pick<Program, 'env' | 'argv'>[]): boolean {
  watchSignatures();
  const given = programs.flatMap(({ env, argv }) => [...Object.values(env), ...argv].map(String));
  // A host or a plain word may stand in a made-up value by chance.
  const isGiven = ({ form, text, isDivisible }: SecretForm): boolean =>
    isDivisible && !isPlainWords(text)
      ? given.some((one) => one.includes(text))
      : form.startsWith('value') && given.includes(text);
  // No run depends on this list, and each new file in the folder would empty the cache of runs.
  const files = unrecorded(envFilesHere).filter(([file, content]) => formsIn(file, content).some(isGiven));
  for (const [file, content] of files) noteEnvFile(file, content);
  return noteGivenVariables(programs) || files.length > 0;
}

/** The variables of the env files in the current folder. */
export function variablesHere(): readonly (readonly [name: string, value: string])[] {
  return envFilesHere().flatMap(([, content]) => Object.entries(parse(content)));
}

function envFilesHere(): (readonly [file: string, content: string])[] {
  const files = readdirSync(realFolder()).map((name) => slashed(join(realFolder(), name)));
  return files.filter(isEnvFile).flatMap((file) => {
    const content = readEnvText(file);
    return content === null ? [] : [[file, content] as const];
  });
}
