/** Names the environment variables, such as `RACE_PASSWORD`, that a script of `show --emit script` reads. */
import type { Account } from './accounts.ts';

/** A credential, or another value of an account. */
export interface Variable {
  readonly name: string;
  readonly about: string;
  /** Its value in the simulation, which no script gets. */
  readonly value: string;
  /** The script asks for this account, and cannot make it. */
  readonly account?: Account;
}

export function nameOfVariable(label: string): string {
  const word = label
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .replace(/\W+/g, '_')
    .toUpperCase();
  // The script checks the addresses in variables that end in _URL.
  return `RACE_${word}`.replaceAll('_URL', 'URL');
}

export function freeName(name: string, taken: readonly string[], joint: string): string {
  let free = name;
  for (let i = 2; taken.includes(free); i += 1) free = `${name}${joint}${i}`;
  return free;
}
