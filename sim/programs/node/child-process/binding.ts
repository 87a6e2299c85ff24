/** The bindings through which Node's library starts processes: `process_wrap` and `spawn_sync`. */
import { Buffer } from 'node:buffer';
import { resolve } from 'node:path/posix';
import { CannotRun } from '../../../cannot-run.ts';
import type { Binding } from '../../engine/binding.ts';
import { unsupported } from '../../errors/errors.ts';
import { PipeEnd } from '../../network/shared-socket.ts';
import type { ActiveHandle } from '../../program/active-resources.ts';
import type { Device, Target } from '../../program/descriptors.ts';
import { Descriptors, nullDevice, readNow, writeNow } from '../../program/descriptors.ts';
import { stopIfEnded } from '../../program/exit.ts';
import type { Guest } from '../../program/guest.ts';
import { processOf } from '../../program/process-table.ts';
import type { Surroundings } from '../handles/handle.ts';
import { Handle } from '../handles/handle.ts';
import type { Connected } from '../net/connected.ts';
import { checkSignal, emitSignal, listensForSignal, nameOfSignal } from '../process/signals.ts';
import { timingOf } from '../../program/timing.ts';
import type { Child } from './child.ts';
import type { Command } from './command.ts';
import { commandOf, titleOf } from './command.ts';
import { NodeProcess } from './node-process.ts';
import { log, resultOf, StubProcess } from './stubbed.ts';

/** The only flag of a start that matters on Linux. */
const DETACHED = 1;

/** One descriptor of a child, as Node's library describes it. */
interface Stdio {
  readonly type: 'ignore' | 'pipe' | 'overlapped' | 'inherit' | 'fd' | 'wrap';
  readonly fd?: number;
  readonly handle?: Connected;
  readonly input?: ArrayBufferView;
}

interface Options {
  readonly file: string;
  /** The first one is the name of the command. */
  readonly args?: readonly string[] | undefined;
  readonly cwd?: string | null | undefined;
  readonly envPairs?: readonly string[] | undefined;
  readonly stdio: readonly Stdio[];
  /** Only for synchronous calls. */
  readonly timeout?: number;
  readonly maxBuffer?: number;
  readonly killSignal?: number;
}

/** Gives a child an open file of the program. Null: there is none with this descriptor. */
type ShareFile = (fd: number) => Device | null;

const STANDARD = 3;
const READ_BYTES = 65_536;
const isPipe = ({ type }: Stdio): boolean => type === 'pipe' || type === 'overlapped';

function commandFor(guest: Guest, { file, args = [], cwd, envPairs = [] }: Options): Command | null {
  stopIfEnded(guest);
  const env = Object.fromEntries(envPairs.map((pair) => pair.split(/=([^]*)/, 2) as [string, string]));
  const own = (guest.globals['process'] as NodeJS.Process).cwd();
  return commandOf(guest, { file, args: args.slice(1), env, cwd: resolve(own, String(cwd ?? '')) });
}

/**
 * @returns the target of each descriptor; null: it is closed; undefined: the program has no such descriptor
 */
function targetsOf(
  guest: Guest,
  stdio: readonly Stdio[],
  shareFile: ShareFile,
): readonly (Target | null | undefined)[] {
  // Output and error often go to one file, at one position.
  const files = new Map<number, Device | null>();
  return stdio.map((one, at) => {
    const { type, fd = at, handle } = one;
    if (type === 'ignore') return at < STANDARD ? nullDevice : null;
    if (type === 'wrap') return handle!.share();
    if (isPipe(one)) {
      const [own, other] = PipeEnd.pair();
      handle?.useShared(own);
      return other;
    }
    const inherited = processOf(guest).descriptors.get(fd);
    if (inherited === undefined && !files.has(fd)) files.set(fd, shareFile(fd));
    return inherited ?? files.get(fd) ?? undefined;
  });
}

export function makeProcessWrap(around: Surroundings, shareFile: ShareFile): Binding {
  const { guest, code } = around;
  const { processes } = guest.machine;

  class Process extends Handle implements ActiveHandle {
    readonly resource = 'ProcessWrap';
    /** Node's library sets it. */
    declare onexit: (code: number, signal: string) => void;
    pid: number | undefined;
    #child: Child | null = null;

    constructor() {
      super(around);
    }
    get keepsRunning(): boolean {
      return this.hasRef();
    }

    /** @returns the number of an error; 0: none */
    spawn(
      file: string,
      args: Options['args'],
      cwd: Options['cwd'],
      envPairs: Options['envPairs'],
      stdio: readonly Stdio[],
      flags: number,
    ): number {
      const options = { file, args, cwd, envPairs, stdio };
      const command = commandFor(guest, options);
      const targets = targetsOf(guest, options.stdio, shareFile);
      const descriptors = new Descriptors(targets.map((target) => target ?? null));
      if (command === null || targets.includes(undefined)) {
        descriptors.closeAll();
        return code(command === null ? 'ENOENT' : 'EBADF');
      }
      const launch = {
        parent: guest,
        descriptors,
        isDetached: (flags & DETACHED) !== 0,
        argv0: options.args?.[0] ?? options.file,
        ended: (status: number, signal: string) => this.#ended(status, signal),
      };
      this.#child =
        command.kind === 'node' ? new NodeProcess(command, launch) : new StubProcess(command, launch);
      this.pid = this.#child.pid;
      guest.activeResources.handles.add(this);
      return 0;
    }

    kill(signal: number): number {
      stopIfEnded(guest);
      if (this.#child === null) return code('ESRCH');
      if (signal !== 0) this.#child.signal(checkSignal(nameOfSignal(signal)));
      return 0;
    }

    #ended(status: number, signal: string): void {
      const reap = (): void => processes.remove(this.pid!);
      if (guest.hasEnded) return reap();
      if (listensForSignal(guest, 'SIGCHLD')) emitSignal(guest, 'SIGCHLD');
      const stop = guest.sockets.own(reap);
      const notify = (): void => {
        stop();
        this.onexit(status, signal);
      };
      // libuv handles the end of a child after the other events of the same round, such as the child's last
      // output.
      this.soon(() => guest.immediate(guest.bound(notify)));
    }

    protected override closes(): void {
      guest.activeResources.handles.delete(this);
    }
  }
  return { Process, constants: { kProcessFlagDetached: DETACHED } };
}

/** Only stubs can run synchronously, because another program cannot run during a callback of this one. */
export function makeSpawnSync({ guest, code }: Surroundings, shareFile: ShareFile): Binding {
  const spawn = (options: Options): object => {
    const { stdio, timeout = 0, maxBuffer = Infinity, killSignal = 15 } = options;
    const command = commandFor(guest, options);
    const failed = { status: null, signal: null, output: null, pid: 0 };
    if (command === null) return { error: code('ENOENT'), ...failed };
    if (command.kind === 'node')
      throw unsupported(
        `A synchronous start of "${titleOf(command)}"`,
        'Use spawn, exec or execFile, or give the command a function as its stub.',
      );
    const targets = targetsOf(guest, stdio, shareFile);
    const descriptors = new Descriptors(targets.map((target) => target ?? null));
    try {
      if (targets.includes(undefined)) return { error: code('EBADF'), ...failed };
      const result = resultOf(command, inputOf(stdio[0]!, targets[0]!), timingOf(guest.ports))!;
      const isLate = timeout > 0 && result.takesUs > timeout * 1000;
      guest.spend(isLate ? timeout * 1000 : result.takesUs);
      const printed = isLate ? [] : [undefined, result.stdout, result.stderr];
      const output = stdio.map((one, fd) => {
        const [target, bytes = Buffer.alloc(0)] = [targets[fd], printed[fd]];
        if (isPipe(one)) return fd === 0 ? null : bytes;
        if (target === 'log') log(guest, fd, bytes);
        else if (target != null && bytes.length > 0) writeNow(target, bytes);
        return null;
      });
      const isLong = output.reduce((sum, bytes) => sum + (bytes?.length ?? 0), 0) > maxBuffer;
      const pid = guest.machine.processes.newPid();
      if (!isLate && !isLong) return { status: result.code, signal: null, output, pid };
      const error = code(isLate ? 'ETIMEDOUT' : 'ENOBUFS');
      return { error, status: null, signal: nameOfSignal(killSignal), output, pid };
    } catch (error) {
      // A mistake in a stub ends the run, even if the program catches it.
      if (error instanceof CannotRun)
        guest.io(error, () => {
          throw error;
        });
      throw error;
    } finally {
      descriptors.closeAll();
    }
  };
  return { spawn };
}

/** The input of a synchronous call: the given one, or all that its descriptor has now. */
function inputOf({ input }: Stdio, target: Target): Buffer {
  if (input !== undefined)
    return Buffer.from(new Uint8Array(input.buffer, input.byteOffset, input.byteLength));
  const chunks: Uint8Array[] = [];
  for (let chunk; (chunk = readNow(target, READ_BYTES)) !== null && chunk.length > 0;) chunks.push(chunk);
  return Buffer.concat(chunks);
}
