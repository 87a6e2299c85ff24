/** The commands in `--help`, in groups. yargs itself can only print one list. */
import { hanging } from '../../reports/words/figures.ts';
import { commands, type CommandName } from './commands.ts';
import type { Command } from './option-kinds.ts';

const headings: { readonly [G in NonNullable<Command['group']>]: string } = {
  testbed: 'Commands to run scenarios and examine failures:',
  protocols: 'Commands to test your own Raft, lock or protocol:',
  histories: 'Commands for recorded histories:',
  backends: 'Commands for backends (begin with "init app", then use "run"):',
  core: 'Commands to deploy and use the built-in Raft core on real machines:',
};

/** `run [names..]` */
export function usageOf(name: string, { words = '' }: Command): string {
  return `${name} ${words}`.trim();
}

/** A line of the list: what the user types, and what it does. */
type Row = readonly [typed: string, about: string];

/**
 * The commands of the real server share lines, so that they do not crowd out those of the testbed. The
 * `--help` of each describes it in full.
 */
const serverCommands: readonly (readonly [names: readonly CommandName[], about: string])[] = [
  [['serve', 'certs'], 'run a replica, or create TLS certificates for tests'],
  [['status', 'members', 'limits'], 'inspect or change a running group of replicas'],
  [['backup', 'restore'], "save a group's state, or create a group from it"],
  [['get', 'put', 'delete', 'watch'], 'read, write and watch keys'],
  [['lock', 'barriers'], 'hold a lock, or list and remove barriers'],
];

function rowsOfGroup(wanted: string): readonly Row[] {
  if (wanted === 'core') return serverCommands.map(([names, about]) => [names.join(', '), about]);
  return Object.entries<Command>(commands)
    .filter(([, { group = 'testbed' }]) => group === wanted)
    .map(([name, command]) => {
      const also = command.aliases === undefined ? '' : ` (also: ${command.aliases.join(', ')})`;
      return [usageOf(name, command), command.about + also];
    });
}

export function formatCommands(): string {
  const groups = Object.entries(headings).map(([group, heading]) => ({ heading, rows: rowsOfGroup(group) }));
  const width = Math.max(...groups.flatMap(({ rows }) => rows.map(([typed]) => typed.length))) + 2;
  const linesOf = ([typed, about]: Row): string[] => hanging(`  ${typed.padEnd(width)}`, about);
  return groups.map(({ heading, rows }) => [heading, ...rows.flatMap(linesOf)].join('\n')).join('\n\n');
}
