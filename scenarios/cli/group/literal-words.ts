/**
 * Keys and values may be any text, but yargs gives some words a meaning: it drops `-`, takes a last `help`
 * for `--help`, and lets a flag swallow `true`. So such words get a mark while yargs reads them.
 */

/** No argument can contain this character. */
const mark = '\0';
const commandsWithKeys = ['get', 'put', 'delete', 'watch', 'lock'];
const special = ['', '-', 'help', 'true', 'false'];

export interface Words {
  readonly words: readonly string[];
  /** The command that `lock` or `record` runs. */
  readonly command: readonly string[];
}

export function markLiterals(given: readonly string[]): Words {
  const end = given.includes('--') ? given.indexOf('--') : given.length;
  if (given[0] === 'record') return { words: given.slice(0, end), command: given.slice(end + 1) };
  if (!commandsWithKeys.includes(given[0] ?? '')) return { words: given, command: [] };
  const words = given.slice(0, end).map((word) => (special.includes(word) ? mark + word : word));
  const rest = given.slice(end + 1);
  if (given[0] === 'lock') return { words, command: rest };
  return { words: [...words, ...rest.map((word) => mark + word)], command: [] };
}

export function unmarked<T extends object>(args: T): T {
  const plain = (value: unknown): unknown => (typeof value === 'string' ? withoutMarks(value) : value);
  return Object.fromEntries(Object.entries(args).map(([name, value]) => [name, plain(value)])) as T;
}

export function withoutMarks(text: string): string {
  return text.replaceAll(mark, '');
}
