/**
 * Decides what a command line means: a program of Node, a stub of the scenario, or nothing. Real commands
 * never run.
 */
import { basename, resolve } from 'node:path/posix';
import { unsupported } from '../../errors/errors.ts';
import { filesOf } from '../../load/program-files.ts';
import type { CommandStub } from '../../program/command-stub.ts';
import type { Guest } from '../../program/guest.ts';
import type { Variables } from './shell.ts';
import { parseLine } from './shell.ts';

export interface CommandLine {
  readonly file: string;
  readonly args: readonly string[];
  readonly env: Variables;
  readonly cwd: string;
}

export interface NodeCommand extends CommandLine {
  readonly kind: 'node';
  readonly execArgv: readonly string[];
  /** The file to run. For `node -e`, only a name. */
  readonly entry: string;
  /** The code of `node -e`, and whether its value is printed (`node -p`). */
  readonly script?: { readonly text: string; readonly prints: boolean };
}

export interface StubCommand extends CommandLine {
  readonly kind: 'stub';
  readonly stub: CommandStub;
}

export type Command = NodeCommand | StubCommand;

const shells = new Set(['sh', 'bash', 'dash']);
/** A shell ends with this code if it does not find a command. */
const NOT_FOUND = 127;
const NO_OPTIONS = 'Usage: node [options] [ script.js ] [arguments]\n\nOptions:\n';
const evaluates = /^(-e|-p|-pe|--eval|--print)(?:=([^]*))?$/;
/** Options of Node whose value may be the next word. */
const takesValue =
  /^(-r|-C|--require|--import|--conditions|--(experimental-)?loader|--title|--input-type|--env-file|--disable-warning|--unhandled-rejections)$/;

/**
 * @returns null if there is no such command or folder (`ENOENT`)
 * @throws GuestError for a command that has no stub
 */
export function commandOf(guest: Guest, line: CommandLine): Command | null {
  const fs = guest.builtin('fs');
  const { file, args, cwd } = line;
  const name = basename(file);
  const { commands = {} } = guest.program;
  if (!fs.existsSync(cwd)) return null;
  if (Object.hasOwn(commands, name)) {
    const stub = commands[name] ?? null;
    if (typeof stub === 'string')
      return nodeCommand(guest, { ...line, args: [guest.machine.project.mounts.shown(stub), ...args] });
    return stub === null ? null : { ...line, kind: 'stub', stub };
  }
  if (name === 'node') return nodeCommand(guest, line);
  if (shells.has(name) && args[0] === '-c') return shellCommand(guest, line);
  const path = resolve(cwd, file);
  if (file.includes('/') && fs.statSync(path, { throwIfNoEntry: false })?.isFile() === true) {
    if (/^#!.*\bnode\b/.test(fs.readFileSync(path, 'latin1')))
      return nodeCommand(guest, { ...line, args: [path, ...args] });
  }
  const key = /^[a-z]\w*$/i.test(name) ? name : `'${name}'`;
  throw unsupported(
    `The command "${name}"`,
    `Give its service a stub: commands: { ${key}: () => 'its output' }, or null if it is not installed.`,
  );
}

function shellCommand(guest: Guest, line: CommandLine): Command {
  const { words, env } = parseLine(line.args[1] ?? '', line.env);
  const [file, ...args] = words;
  if (file === undefined) return { ...line, kind: 'stub', stub: () => '' };
  const missing = { stderr: `${line.file}: 1: ${file}: not found\n`, code: NOT_FOUND };
  return commandOf(guest, { ...line, file, args, env }) ?? { ...line, kind: 'stub', stub: () => missing };
}

function nodeCommand(guest: Guest, line: CommandLine): Command {
  const args = [...line.args];
  const execArgv: string[] = [];
  let script: NodeCommand['script'];
  while (/^-./.test(args[0] ?? '')) {
    const option = args.shift()!;
    if (option === '--') break;
    if (option === '-v' || option === '--version') {
      const { version } = guest.globals['process'] as NodeJS.Process;
      return { ...line, kind: 'stub', stub: () => `${version}\n` };
    }
    // The tools of knex and gulp ask for these lists, to know which of their arguments are for Node.
    if (option === '--v8-options' || option === '--help' || option === '-h')
      return { ...line, kind: 'stub', stub: () => NO_OPTIONS };
    const [, flag, inline] = evaluates.exec(option) ?? [];
    const hasNext = (flag !== undefined && inline === undefined) || takesValue.test(option);
    const next = hasNext ? args.splice(0, 1) : [];
    execArgv.push(option, ...next);
    if (flag !== undefined) script = { text: inline ?? next[0] ?? '', prints: flag.includes('p') };
  }
  const refused = execArgv.find((option) =>
    /^--(input-type|env-file|test|watch|run|check)(=|$)/.test(option),
  );
  if (refused !== undefined) throw unsupported(`node ${refused}`, 'Start a file without this option.');
  const command = { ...line, kind: 'node', execArgv } as const;
  if (script !== undefined) return { ...command, args, script, entry: resolve(line.cwd, '[eval]') };
  const file = args.shift();
  if (file === undefined || file === '-')
    throw unsupported('node without a file', 'Name a file to run, or use node -e.');
  const path = resolve(line.cwd, file);
  const entry = filesOf(guest.machine.project).find(path, path, 'require');
  if (entry !== null) return { ...command, args, entry };
  if (guest.builtin('fs').existsSync(path))
    throw unsupported(
      `Running the file ${file}, which a program has written,`,
      'Put the file into the project, or use node -e.',
    );
  const missing = { stderr: `Error: Cannot find module '${path}'\n`, code: 1 };
  return { ...line, kind: 'stub', stub: () => missing };
}

/** A short name of the command, without folders. */
export function titleOf(command: Command): string {
  if (command.kind === 'stub') return basename(command.file);
  return command.script === undefined ? `node ${basename(command.entry)}` : 'node -e';
}
