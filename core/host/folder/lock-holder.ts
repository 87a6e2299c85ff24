/** The process that uses a folder, as its lock file names it. */
import { readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';
import { jsonIn } from '../../text/plain-data.ts';
import { systemCode } from '../host-error.ts';

/**
 * A process. Its id alone is not enough: it may be reused after a crash, and other containers have their own
 * ids.
 */
export interface Holder {
  readonly pid: number;
  /** When that process started, in ticks since the machine's boot; 0 if unknown. */
  readonly startedAt: number;
  /** Id of the machine's boot; empty if unknown. */
  readonly machineBoot: string;
  /** The namespace of `pid`, and the name of the machine or container. Older releases did not write them. */
  readonly pidNamespace?: string;
  readonly host?: string;
}

export function ownHolder(): Required<Holder> {
  return {
    pid: process.pid,
    startedAt: startOf(process.pid),
    machineBoot: machineBoot(),
    pidNamespace: pidNamespace(),
    host: hostname(),
  };
}

/** @returns null if the text names no process */
export function parseHolder(text: string): Holder | null {
  const holder = jsonIn(text) as Partial<Holder> | null | undefined;
  const { pid, startedAt, machineBoot: boot } = holder ?? {};
  if (typeof pid !== 'number' || typeof startedAt !== 'number' || typeof boot !== 'string') return null;
  return holder as Holder;
}

/** Names a holder for people: `process 12`, and its container or machine if it is another one. */
export function formatHolder(holder: Holder | null): string {
  if (holder === null) return 'another process';
  const { pid, machineBoot: boot, pidNamespace: namespace = '', host = '' } = holder;
  const isHere = boot === machineBoot() && namespace === pidNamespace();
  return isHere || host === ''
    ? `process ${pid}`
    : `process ${pid} of another container or machine ("${host}")`;
}

/**
 * Whether a process of an older release uses the folder. This is unknown for processes in other containers.
 */
export function isOlderReleaseRunning(holder: Holder | null): boolean {
  return holder !== null && holder.host === undefined && isAlive(holder);
}

function isAlive({ pid, startedAt, machineBoot: boot }: Holder): boolean {
  if (boot !== machineBoot() || !exists(pid)) return false;
  // Some systems report no start times.
  return startedAt === 0 || startOf(pid) === startedAt;
}

function exists(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return systemCode(error) === 'EPERM';
  }
}

/**
 * Field 22 of /proc/PID/stat; 0 if there is no such process, or no such file. The name in field 2 may contain
 * blanks and brackets, so fields are counted after the last bracket.
 */
function startOf(pid: number): number {
  const stat = orNothing(() => readFileSync(`/proc/${pid}/stat`, 'utf8'));
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return Number(fields[19] ?? 0);
}

function machineBoot(): string {
  return orNothing(() => readFileSync('/proc/sys/kernel/random/boot_id', 'utf8')).trim();
}

function pidNamespace(): string {
  return orNothing(() => readlinkSync('/proc/self/ns/pid'));
}

function orNothing(read: () => string): string {
  try {
    return read();
  } catch {
    return '';
  }
}
