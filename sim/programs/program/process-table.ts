/** The processes of a machine, by id. */
import { formatSubprocess } from '../../../core/text/subprocess.ts';
import type { Descriptors } from './descriptors.ts';
import type { Guest } from './guest.ts';

export interface OsProcess {
  readonly pid: number;
  /** The id of its process group. A detached child begins a new one. */
  readonly group: number;
  /** The command, for people: `node worker.js`. It is the same on every machine. */
  readonly title: string;
  readonly descriptors: Descriptors;
  /** An ended process stays in the table until its parent has heard of it. */
  readonly hasEnded: boolean;
  /** The process's main thread, if `cluster.fork` has started it. */
  readonly clusterWorker?: Guest;
  /** Delivers a signal. It calls code of the process only through `io`. */
  signal(name: string): void;
}

export class ProcessTable {
  /** The process of the service. */
  readonly first: OsProcess;
  readonly #all = new Map<number, OsProcess>();
  readonly newPid: () => number;

  constructor(first: OsProcess, newPid: () => number) {
    this.first = first;
    this.newPid = newPid;
    this.add(first);
  }

  add(process: OsProcess): void {
    this.#all.set(process.pid, process);
  }
  remove(pid: number): void {
    this.#all.delete(pid);
  }
  get(pid: number): OsProcess | undefined {
    return this.#all.get(pid);
  }

  /** All running processes except the first, the oldest first. */
  get children(): readonly OsProcess[] {
    return [...this.#all.values()].filter((one) => one !== this.first && !one.hasEnded);
  }

  /**
   * The receivers of `kill(target)`, as on Linux: 0 is the sender's group, -1 all children, and other
   * negative numbers are groups.
   */
  receivers(target: number, sender: OsProcess): readonly OsProcess[] {
    if (target === -1) return this.children.filter((one) => one !== sender);
    const group = target === 0 ? sender.group : -target;
    return [...this.#all.values()].filter((one) => (target > 0 ? one.pid === target : one.group === group));
  }
}

export function isClusterWorker(guest: Guest): boolean {
  return processOf(guest).clusterWorker === guest;
}

/** `pid 201` for a child process, `thread 1` for a worker thread, and undefined for the service itself. */
export function subprocessOf({ program: { process, thread } }: Guest): string | undefined {
  return formatSubprocess(process?.pid, thread);
}

/** The process that a program is, or is a thread of. */
export function processOf({ machine: { processes }, program: { process } }: Guest): OsProcess {
  return process ?? processes.first;
}
