/** Finds the secrets in the start commands and the requests that `init raft` is given. */
import { credentialsInText } from '../../engine/secrets/headers.ts';
import { passwordOf } from '../../engine/secrets/literals.ts';
import { madeUpKey } from '../../engine/secrets/made-up.ts';
import { isOpaque, secretPartsOf } from '../../engine/secrets/parts.ts';
import { isIdName } from '../../engine/secrets/secrecy.ts';
import { variableName } from '../../engine/secrets/signs.ts';
import type { RaftReplica } from '../own-raft/options.ts';

export type NamedSecret = readonly [text: string, name: string];

const option = /^--?[\w-]+$/;
/** Those of a request template, and variables that no shell has replaced. */
const placeholder = /^\$\w+$|\$(key|value|client|serial)\b|\$\{/;

export function secretsOfProgram({ env = {}, args = [] }: Pick<RaftReplica, 'env' | 'args'>): NamedSecret[] {
  const named = args.map((word, at): readonly [name: string, value: string] => {
    const [name = '', value] = word.split(/=(.*)/s);
    if (option.test(name) && value !== undefined) return [name, value];
    const before = args[at - 1] ?? '';
    return [option.test(before) && !word.startsWith('-') ? before : 'argument', word];
  });
  return [...Object.entries(env), ...named].flatMap(([name, value]) => secretsOf(name, value));
}

/** @param text a request template, or a line of curl */
export function secretsOfRequest(text: string): NamedSecret[] {
  const inHeaders = credentialsInText(text).map((one) => passwordOf(one)[0] ?? one);
  const passwords = text.match(/(?<=\s(?:-u|--user)[ =]?['"]?[^\s:'"]*:)[^\s'"]+/g) ?? [];
  // Here `key` mostly names a key of the store.
  const rest = text.replace(/(?<![\w-])key["']? ?[=:] ?["']?([\w$-]*)/g, (all, value: string) =>
    isOpaque(value) ? all : '',
  );
  const all: NamedSecret[] = [
    // The space keeps a template that begins with a URL from being read as one URL.
    ...secretsOf('REQUEST', ` ${rest}`),
    ...inHeaders.map(({ text, name }): NamedSecret => [text, name]),
    ...passwords.map((password): NamedSecret => [password, 'PASSWORD']),
  ];
  return all.filter(([secret]) => !placeholder.test(secret));
}

function secretsOf(name: string, value: string): NamedSecret[] {
  if (isIdName(name.toLowerCase())) return [];
  const label = variableName(name);
  if (madeUpKey('', value) !== undefined) return [[value, label]];
  const parts = secretPartsOf({ [name]: value }).get(name) ?? [];
  return parts.flatMap(({ text, isDivisible }) =>
    isDivisible && !text.includes('${') ? [[text, label] as const] : [],
  );
}
