/** Splits the text of a shell script into its simple commands. Conditions and loops are not checked. */
// The package's main entry changes the type of `Array.join` for all files.
import parse from 'shell-quote/parse.js';
import { interpolate, type Variables } from './env-files.ts';

const keyword = /^(if|then|else|elif|do|while|until|!|\{)$/;
const maxLineLength = 10_000;

/**
 * @param given the arguments of the script, for `"$@"`
 * @param unset takes the place of a variable that has no value
 */
export function simpleCommands(
  script: string,
  env: Variables,
  given: readonly string[] = [],
  unset = '',
): string[][] {
  return script
    .replace(/\\\n/g, ' ')
    .split('\n')
    .flatMap((line) => commandsIn(tokensOf(line, env, unset), given))
    .map((words) =>
      words.slice(
        Math.max(
          0,
          words.findIndex((word) => !keyword.test(word)),
        ),
      ),
    )
    .filter((words) => words.length > 0);
}

function tokensOf(line: string, env: Variables, unset: string): parse.ParseEntry[] {
  const valueOf = (expression: string): string => {
    if (expression === '@' || expression === '*') return '$@';
    if (!/^[a-z_]/i.test(expression)) return '';
    return interpolate(`\${${expression}}`, (name) => env.get(name) ?? undefined, notUnderstood, unset);
  };
  try {
    return line.length > maxLineLength ? [] : parse(line, valueOf);
  } catch {
    // Such a line of a script seldom starts a program, and the other lines still count.
    return [];
  }
}

function notUnderstood(cause: string): never {
  throw new Error(cause);
}

function commandsIn(tokens: readonly parse.ParseEntry[], given: readonly string[]): string[][] {
  const commands: string[][] = [[]];
  // Text behind a pipe or a redirection is no part of the application.
  let isOutput = false;
  for (const token of tokens) {
    if (typeof token === 'object' && 'comment' in token) break;
    if (typeof token === 'string' || token.op === 'glob') {
      const word = typeof token === 'string' ? token : token.pattern;
      if (!isOutput) commands.at(-1)!.push(...(word === '$@' ? given : [word]));
    } else {
      if (!isOutput && token.op.startsWith('>') && commands.at(-1)!.at(-1) === '2') commands.at(-1)!.pop();
      isOutput = /[<>]|^\|&?$/.test(token.op);
      if (!isOutput) commands.push([]);
    }
  }
  return commands;
}

/**
 * Splits off the options before the first other word.
 * @param withValue the options that take the next word
 */
export function leadingOptions(
  words: readonly string[],
  withValue: RegExp,
): { readonly options: readonly (readonly [name: string, value: string])[]; readonly rest: string[] } {
  const options: [string, string][] = [];
  const rest = [...words];
  while (rest[0]?.startsWith('-')) {
    const [name = '', value] = rest.shift()!.split(/=(.*)/s);
    if (name === '--') break;
    options.push([name, value ?? (withValue.test(name) ? (rest.shift() ?? '') : '')]);
  }
  return { options, rest };
}

/** The value of an option, wherever it stands. */
export function optionIn(words: readonly string[], option: RegExp): string | undefined {
  const at = words.findIndex((word) => option.test(word.split('=')[0]!));
  return at < 0 ? undefined : (words[at]!.split(/=(.*)/s)[1] ?? words[at + 1]);
}
