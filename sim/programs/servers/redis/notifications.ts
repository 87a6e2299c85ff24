/**
 * Decides which changes of keys are published. The letters of the setting `notify-keyspace-events` stand for
 * kinds of events.
 */

const letters: readonly (readonly [pattern: RegExp, letter: string])[] = [
  [/^new$/, 'n'],
  [/^expired$/, 'x'],
  [/^evicted$/, 'e'],
  [/^(del|expire|persist|rename_from|rename_to|copy_to|move_from|move_to)$/, 'g'],
  [/^h/, 'h'],
  [/^z/, 'z'],
  [/^x/, 't'],
  [/^(set|setbit|setrange|append|incrby|incrbyfloat)$/, '$'],
  [/^([lr]|sortstore)/, 'l'],
  [/^s/, 's'],
];
/** `A` stands for all of these. */
const ALL = 'g$lshzxetd';

export function isNotified(wanted: string, event: string): boolean {
  const letter = letters.find(([pattern]) => pattern.test(event))?.[1];
  return letter !== undefined && (wanted.includes(letter) || (wanted.includes('A') && ALL.includes(letter)));
}

/** The letters in the order in which Redis returns them. */
export function inOrder(wanted: string): string {
  const has = (letter: string): boolean =>
    wanted.includes(letter) || (wanted.includes('A') && ALL.includes(letter));
  const kinds = [...ALL].every(has) ? 'A' : [...ALL].filter(has).join('');
  return [kinds, ...'nKEm'].filter((letter) => letter === kinds || has(letter)).join('');
}
