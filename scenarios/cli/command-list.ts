/** The commands in `--help`, in groups. yargs itself can only print one list. */
import { hanging } from '../../reports/words/figures.ts';
import { commands } from './commands.ts';
import type { Command } from './option-kinds.ts';

const headings: { readonly [G in NonNullable<Command['group']>]: string } = {
  services: 'Commands for your services:',
  protocols: 'Commands for protocols and histories:',
  core: 'Commands for the built-in Raft core:',
};

/** `run [names..]` */
export function usageOf(name: string, { words = '' }: Command): string {
  return `${name} ${words}`.trim();
}

export function formatCommands(): string {
  const all = Object.entries<Command>(commands);
  const width = Math.max(...all.map(([name, command]) => usageOf(name, command).length)) + 2;
  const linesOf = ([name, command]: readonly [string, Command]): string[] => {
    const { about, aliases } = command;
    const also = aliases === undefined ? '' : ` (also: ${aliases.join(', ')})`;
    return hanging(`  ${usageOf(name, command).padEnd(width)}`, about + also);
  };
  return Object.entries(headings)
    .map(([key, heading]) => {
      const own = all.filter(([, { group = 'services' }]) => group === key);
      return [heading, ...own.flatMap(linesOf)].join('\n');
    })
    .join('\n\n');
}
