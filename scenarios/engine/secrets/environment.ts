/**
 * The secrets among the environment variables of this process. Programs inherit none of them, so each one
 * that reaches a run was taken by the code of a scenario.
 */
import { existsSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { delimiter, dirname, isAbsolute, normalize, parse } from 'node:path';
import { byCodeUnit } from '../../../core/text/by-code-unit.ts';
import { unrecorded } from '../../../sim/platform/real-reads.ts';
import { SharedMap } from '../../../sim/platform/shared-map.ts';
import { formsOf, type SecretForm } from './forms.ts';
import { isOpaque, secretPartsOf, unmaskableIn, WORDS_MIN, type SecretPart } from './parts.ts';
import { isSecretName } from './signs.ts';

/** Stands in place of an env file for the variables of the process. Repro files store it. */
export const ENVIRONMENT = '#environment';

/**
 * How a variable came to be known, the surest way first. `read`: code has asked for it by its name. `given`:
 * a program gets its value. `present`: nobody was seen to take it, but a copy of `process.env` may have it.
 */
const uses = ['read', 'given', 'present'] as const;
type Use = (typeof uses)[number];

/** The values of the variables that look secret, by `USE NAME`. */
export const secretVariables = new SharedMap<string>('secret variables');

/** A secret that nobody was seen to take must be this long in a text, or whole. Less may be chance. */
const UNTAKEN_PIECE_MIN = 16;
const idOrDigest = /^[\da-f-]+$/i;

/** The `process.env` that notes nothing, and the one that stands in its place. */
let watched: { readonly real: NodeJS.ProcessEnv; readonly proxy: NodeJS.ProcessEnv } | null = null;
/** The values that were found to hold no secret, by name. */
const ordinary = new Map<string, string>();

/** From now on, notes each secret that this thread reads from `process.env` by its name. */
export function watchEnvironment(): void {
  if (watched !== null) return;
  const real = process.env;
  // A copy, as for a child process, lists the names and then reads them in that order. That takes none.
  let listed: (string | symbol)[] = [];
  const proxy = new Proxy(real, {
    ownKeys(target) {
      const names = Reflect.ownKeys(target);
      listed = names.toReversed();
      return names;
    },
    get(target, name) {
      const value: unknown = Reflect.get(target, name);
      if (name === listed.at(-1)) listed.pop();
      else if (typeof name === 'string' && typeof value === 'string') note('read', name, value);
      return value;
    },
    set: (target, name, value) => Reflect.set(target, name, value),
  });
  watched = { real, proxy };
  process.env = proxy;
  // For `import { env } from 'node:process'`.
  syncBuiltinESMExports();
}

/** @param read the names that code has read before it could be watched */
export function noteEnvironment(read: ReadonlySet<string> = new Set()): void {
  for (const [name, value] of variables()) note(read.has(name) ? 'read' : 'present', name, value);
}

/** Notes the variables from which programs get a secret. @returns whether there is one */
export function noteGivenVariables(
  programs: readonly { readonly env: Readonly<Record<string, string>>; readonly argv: readonly string[] }[],
): boolean {
  const texts = programs.flatMap(({ env, argv }) => [...Object.values(env), ...argv].map(String));
  const given = variables().filter(([name, value]) =>
    programs.some(({ env }) => env[name] === value)
      ? partsOfUntaken(name, value).length > 0 || isUnmaskable(name, value)
      : partsOfUntaken(name, value).some(
          (part) => isNoChance(part) && texts.some((one) => one.includes(part.text)),
        ),
  );
  for (const [name, value] of given) note('given', name, value);
  return given.length > 0;
}

/** The values of the secrets that were taken, by name. */
export function takenVariables(): ReadonlyMap<string, string> {
  return new Map(noted().flatMap(({ use, name, value }) => (use === 'present' ? [] : [[name, value]])));
}

/** Also finds a secret that a scenario has put into the environment of its worker, as dotenv does. */
export function takeVariable(name: string): string | undefined {
  const value = new Map(variables()).get(name) ?? noted().find((one) => one.name === name)?.value;
  if (value !== undefined) note('read', name, value);
  return value;
}

/** Of a variable that nobody was seen to take, only what can stand in no text by chance. */
export function formsOfEnvironment(): readonly SecretForm[] {
  return noted().flatMap(({ use, name, value }) => {
    if (use === 'read') return formsOfVariable(name, value);
    if (use === 'given') return formsOf(ENVIRONMENT, name, partsOfUntaken(name, value));
    return formsOf(ENVIRONMENT, name, partsOfUntaken(name, value).filter(isNoChance), UNTAKEN_PIECE_MIN);
  });
}

function isNoChance({ text, isDivisible }: SecretPart): boolean {
  return isDivisible && (isOpaque(text) || text.length >= WORDS_MIN);
}

export function formsOfVariable(name: string, value: string): readonly SecretForm[] {
  return formsOf(ENVIRONMENT, name, partsOf(name, value));
}

function variables(): (readonly [name: string, value: string])[] {
  const env = process.env === watched?.proxy ? watched.real : process.env;
  return Object.entries(env).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value] as const],
  );
}

/** Threads note them in different orders, and the first of two equal secrets gives its name. */
function noted(): readonly { readonly use: Use; readonly name: string; readonly value: string }[] {
  const all = [...secretVariables.all].sort(([a], [b]) => byCodeUnit(a, b));
  return uses.flatMap((use) =>
    all.flatMap(([key, value]) =>
      key.startsWith(`${use} `) ? { use, name: key.slice(use.length + 1), value } : [],
    ),
  );
}

function note(use: Use, name: string, value: string): void {
  const key = `${use} ${name}`;
  if (ordinary.get(name) === value || secretVariables.all.get(key) === value) return;
  if (partsOf(name, value).length === 0 && !isUnmaskable(name, value)) ordinary.set(name, value);
  else secretVariables.set(key, value);
}

function isUnmaskable(name: string, value: string): boolean {
  return unmaskableIn({ [name]: value }).length > 0 && !namesFiles(name, value);
}

/** Each variable is checked alone, so that no unrelated one decides what is masked. */
function partsOf(name: string, value: string): readonly SecretPart[] {
  const parts = secretPartsOf({ [name]: value }).get(name) ?? [];
  return parts.length > 0 && namesFiles(name, value)
    ? parts.filter(({ part }) => part.startsWith('setting'))
    : parts;
}

/** A CI job has the ids of its commit and of its run, which look as random as a key does. */
function partsOfUntaken(name: string, value: string): readonly SecretPart[] {
  return idOrDigest.test(value) && !isSecretName(name) ? [] : partsOf(name, value);
}

/** `PWD` has the name of a password, and `PATH` may have random folders. But a key may begin with `/`. */
function namesFiles(name: string, value: string): boolean {
  const path = normalize(value.split(delimiter)[0] ?? '');
  const folder = dirname(path) === parse(path).root ? path : dirname(path);
  return /PATH$/i.test(name) || (isAbsolute(path) && unrecorded(() => existsSync(folder)));
}
