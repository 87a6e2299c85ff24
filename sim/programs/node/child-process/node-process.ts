/** A child process that runs a program of Node. */
import { builtinModules } from 'node:module';
import { setUpChild, setUpClusterWorker } from '../../engine/private-modules.ts';
import { filesOf } from '../../load/program-files.ts';
import type { ChildGuest, Guest } from '../../program/guest.ts';
import { processOf } from '../../program/process-table.ts';
import { emitSignal, isHarmless, listensForSignal } from '../process/signals.ts';
import { timingOf } from '../../program/timing.ts';
import type { Launch } from './child.ts';
import { Child } from './child.ts';
import type { NodeCommand } from './command.ts';
import { connectStdio } from './stdio.ts';

/** The time until Node runs the first module. */
const START_US = [20_000, 80_000] as const;

export class NodeProcess extends Child {
  readonly #started: ChildGuest;
  #isPrepared = false;
  /** The signal that ended it. */
  #killedBy = '';

  constructor(command: NodeCommand, launch: Launch) {
    super(command, launch);
    const { parent } = launch;
    const { name, names } = parent.program;
    const { entry, args: argv, env, script } = command;
    const umask = (parent.globals['process'] as NodeJS.Process).umask();
    this.#started = parent.start(
      {
        entry: filesOf(parent.machine.project).real(entry),
        name,
        names,
        env,
        argv,
        restartMs: null,
        process: this,
        ...(script !== undefined && { entryModule: { file: entry, text: textOf(script) } }),
        prepare: (guest) => this.#prepare(guest, command, umask),
      },
      timingOf(parent.ports).between(...START_US),
      ({ code }) => this.ends(code, this.#killedBy),
    );
  }

  override signal(name: string): void {
    if (this.hasEnded) return;
    if (this.#isPrepared && listensForSignal(this.#started, name)) emitSignal(this.#started, name);
    else if (!isHarmless(name)) {
      this.#killedBy = name;
      this.#started.life.end({ code: 0, failure: null, isClean: true });
    }
  }

  /** Does what Node does before it runs the first module. */
  #prepare(guest: Guest, { env, cwd, args, execArgv, script }: NodeCommand, umask: number): void {
    this.#isPrepared = true;
    const process = guest.globals['process'] as NodeJS.Process;
    const { parent, argv0 } = this.launch;
    const ppid = processOf(parent).pid;
    const getPpid = (): number => (parent.machine.processes.get(ppid)?.hasEnded === false ? ppid : 1);
    Object.defineProperty(process, 'ppid', { get: getPpid, enumerable: true, configurable: true });
    Object.assign(process, { argv0, execArgv: [...execArgv] });
    if (script !== undefined)
      Object.assign(process, { argv: [process.execPath, ...args], _eval: script.text });
    for (const name of Object.keys(process.env)) if (!(name in env)) delete process.env[name];
    if (cwd !== process.cwd()) process.chdir(cwd);
    process.umask(umask);
    connectStdio(guest, this.descriptors);
    if (!('NODE_CHANNEL_FD' in env)) return;
    openChannel(guest, process.env);
    if (!('NODE_UNIQUE_ID' in env)) return;
    this.clusterWorker = guest;
    setUpClusterWorker(guest);
    delete process.env['NODE_UNIQUE_ID'];
  }
}

/** Gives the process `send`. Its own children must not find these variables. */
function openChannel(guest: Guest, env: NodeJS.ProcessEnv): void {
  const { NODE_CHANNEL_FD: fd, NODE_CHANNEL_SERIALIZATION_MODE: mode = 'json' } = { ...env };
  delete env['NODE_CHANNEL_FD'];
  delete env['NODE_CHANNEL_SERIALIZATION_MODE'];
  setUpChild(guest, Number(fd), mode);
}

/** The code for `node -e`. It may use Node's modules without loading them. */
function textOf({ text, prints }: NonNullable<NodeCommand['script']>): string {
  const words = new Set(text.match(/\w+(?=\.)/g));
  const used = builtinModules.filter((name) => words.has(name) && !/^(process|console|module)$/.test(name));
  const loads = used.map((name) => `var ${name} = require('${name}');`).join('');
  return `${loads}{${prints ? `console.log(eval(${JSON.stringify(text)}))` : text}\n}`;
}
