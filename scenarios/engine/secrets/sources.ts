/**
 * The three sources of secrets: env files that were read, environment variables, and credentials in the
 * user's code. A source is named by a path, so that a repro can say where its replay finds a value.
 */
import { resolve } from 'node:path';
import { parse } from 'dotenv';
import { byCodeUnit } from '../../../core/text/by-code-unit.ts';
import { envFilesRead, isLiteral, noteEnvFile, readEnvText } from '../../../sim/platform/env-files.ts';
import { SharedMap } from '../../../sim/platform/shared-map.ts';
import { shownPath } from '../input/shown-path.ts';
import {
  ENVIRONMENT,
  formsOfEnvironment,
  formsOfVariable,
  secretVariables,
  takenVariables,
  takeVariable,
} from './environment.ts';
import { SecretFinder } from './finder.ts';
import { formsIn, formsOfValue, type SecretForm } from './forms.ts';
import { literalPlaceOf, literals, takeLiteral } from './literals.ts';
import { publicWords, unmaskableIn, type Unmaskable } from './parts.ts';

export type SecretPlace = Pick<SecretForm, 'file' | 'name' | 'form'>;

/** The texts of the files of variables that Stormglass has read for a scenario, by real path. */
export const filesOfScenarios = new SharedMap<string>('files of variables');

let known: { readonly texts: readonly string[]; readonly finder: SecretFinder } | null = null;

/** Null: no secret is known. */
export function currentFinder(): SecretFinder | null {
  const texts = [envFilesRead, filesOfScenarios, secretVariables, literals].flatMap(({ all }) =>
    [...all].flat(),
  );
  if (texts.length === 0) return null;
  texts.push(...publicWords.all.keys());
  if (known?.texts.length !== texts.length || texts.some((text, i) => text !== known?.texts[i])) {
    const forms = [
      ...inOrder(variableFiles()).flatMap(([file, text]) => formsIn(file, text)),
      ...formsOfEnvironment(),
      ...inOrder(literals.all).flatMap(([path, text]) =>
        formsOfValue(path, literalPlaceOf(path)?.name ?? '', text),
      ),
    ];
    known = { texts, finder: new SecretFinder(forms) };
  }
  return known.finder;
}

/** Whether runs may hold a real secret, or something derived from one. No cache may keep them then. */
export function hasTakenSecrets(): boolean {
  return variableFiles().size > 0 || takenVariables().size > 0;
}

/** The secrets that runs have got, and that no mask can hide. */
export function unmaskableSecrets(): readonly Unmaskable[] {
  const ofFiles = inOrder(variableFiles()).flatMap(([file, text]) => (isLiteral(file) ? [] : [parse(text)]));
  const taken = [...takenVariables()].map(([name, value]) => ({ [name]: value }));
  return [...ofFiles, ...taken].flatMap(unmaskableIn);
}

/** Notes a file of variables only if it has a secret, because nothing is cached on disk after that. */
export function noteIfSecret(file: string, text = readEnvText(file)): void {
  if (text !== null && filesOfScenarios.all.get(file) !== text && formsIn(file, text).length > 0)
    filesOfScenarios.set(file, text);
}

/** The files with secrets, as stored data names them. */
export function secretFiles(): readonly string[] {
  return [...variableFiles().keys(), ...literals.all.keys()].map(pathOfSource).sort();
}

/** Masks the secrets of one of `secretFiles()` from now on. */
export function noteSecretFile(path: string): void {
  const file = resolve(path);
  if (literalPlaceOf(file) === null) noteEnvFile(file);
  else takeLiteral(file);
}

export function pathOfSource(file: string): string {
  return file === ENVIRONMENT ? file : shownPath(file);
}

/**
 * The secret as this machine has it, which is masked from now on. Undefined if the machine lacks it.
 * @param folder where a relative path starts
 */
export function takeSecret({ file, name, form }: SecretPlace, folder: string): string | undefined {
  const forms = file === ENVIRONMENT ? takeOfEnvironment(name) : takeOfFile(resolve(folder, file), name);
  return forms.find((one) => one.name === name && one.form === form)?.text;
}

/** `the environment variable API_KEY`, for a sentence about a secret that is missing. */
export function placeInWords({ file, name }: SecretPlace): string {
  if (file === ENVIRONMENT) return `the environment variable ${name}`;
  const literal = literalPlaceOf(file);
  if (literal !== null) return `the credential \${${name}} that was written in ${literal.file}`;
  return `${name} of ${isLiteral(file) ? 'the scenario or its seed data' : file}`;
}

/** The whole value counts on this machine even if it does not look secret here. */
function takeOfEnvironment(name: string): readonly SecretForm[] {
  const value = takeVariable(name);
  return value === undefined
    ? []
    : [...formsOfVariable(name, value), ...formsOfValue(ENVIRONMENT, name, value)];
}

function takeOfFile(file: string, name: string): readonly SecretForm[] {
  if (literalPlaceOf(file) !== null) {
    const text = takeLiteral(file);
    return text === undefined ? [] : formsOfValue(file, name, text);
  }
  const content = readEnvText(file);
  if (content === null) return [];
  noteIfSecret(file, content);
  const value = parse(content)[name];
  return [...formsIn(file, content), ...(value === undefined ? [] : formsOfValue(file, name, value))];
}

function variableFiles(): ReadonlyMap<string, string> {
  return new Map([...envFilesRead.all, ...filesOfScenarios.all]);
}

/** Threads learn of secrets in different orders. */
function inOrder(texts: ReadonlyMap<string, string>): [string, string][] {
  return [...texts].sort(([a], [b]) => byCodeUnit(a, b));
}
