/** Splits a line for `sh -c` into words. It understands one simple command with quotes and variables. */
import { unsupported } from '../../errors/errors.ts';

export interface Variables {
  readonly [name: string]: string;
}

export interface SimpleCommand {
  readonly words: readonly string[];
  /** The given variables, and those that the line sets before the command. */
  readonly env: Variables;
}

const VARIABLE = String.raw`\$(?:[A-Za-z_]\w*|\{[A-Za-z_]\w*\})`;
const PLAIN = String.raw`[^\s'"\\$|&;<>()*?\x60]+`;
const IN_QUOTES = String.raw`\\[^]|${VARIABLE}|\$(?![\w({@*#?$!-])|[^"\\$\x60]`;
const part = new RegExp(String.raw`[ \t]+|'[^']*'|"(?:${IN_QUOTES})*"|\\[^]|${VARIABLE}|${PLAIN}`, 'gy');
const inQuotes = new RegExp(String.raw`\\([$"\\\x60])|${VARIABLE}`, 'g');
const assignment = /^([A-Za-z_]\w*)=([^]*)$/;

/** @throws GuestError for pipes, lists, redirections, patterns and substitutions */
export function parseLine(given: string, env: Variables): SimpleCommand {
  const line = given.trim();
  const parts = line.match(part) ?? [];
  const rest = line.slice(parts.join('').length);
  if (rest !== '')
    throw unsupported(
      `The shell syntax at ${JSON.stringify(rest)} in ${JSON.stringify(line)}`,
      'Start one simple command at a time, and connect commands with the option stdio.',
    );
  const words = wordsOf(parts, env);
  const own = { ...env };
  for (let found; (found = assignment.exec(words[0] ?? '')) !== null; words.shift())
    own[found[1]!] = found[2]!;
  return { words: words[0] === 'exec' ? words.slice(1) : words, env: own };
}

function wordsOf(parts: readonly string[], env: Variables): string[] {
  const valueOf = (variable: string): string => env[variable.replace(/[${}]/g, '')] ?? '';
  const words: (string | null)[] = [null];
  const add = (text: string): void => void words.push((words.pop() ?? '') + text);
  for (const one of parts) {
    if (one.startsWith("'")) add(one.slice(1, -1));
    else if (one.startsWith('\\')) add(one.slice(1));
    else if (one.startsWith('"'))
      add(one.slice(1, -1).replace(inQuotes, (all, escaped?: string) => escaped ?? valueOf(all)));
    else
      // Spaces outside quotes separate words, also in the value of a variable.
      for (const piece of (one.startsWith('$') ? valueOf(one) : one).match(/\s+|\S+/g) ?? [])
        if (piece.trim() === '') words.push(null);
        else add(piece);
  }
  return words.filter((word) => word !== null);
}
