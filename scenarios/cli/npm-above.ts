/**
 * Ends this process when npm ends. `npx stormglass …` is three processes: npm, a shell, and this one. A
 * signal that ends npm may not reach this one: a supervisor that stopped its replica would then find the port
 * still in use. So a thread checks whether npm still runs, and sends SIGTERM if not.
 *
 * Only npm is watched. A script may start a replica and leave it running on purpose.
 */
import { readFileSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { ownFile } from '../engine/input/own-files.ts';

interface Ancestor {
  readonly pid: number;
  /** As the system reports it: at most 15 characters. */
  readonly name: string;
  readonly parent: number;
}

/** @returns `null` if there is no such process, or the system has no /proc */
function processOf(pid: number): Ancestor | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const end = stat.lastIndexOf(')');
    return {
      pid,
      name: stat.slice(stat.indexOf('(') + 1, end),
      parent: Number(stat.slice(end).split(' ')[2]),
    };
  } catch {
    return null;
  }
}

/**
 * Ids of the npm process that started this one, and of the processes between. Empty if npm did not start it.
 */
export function npmAbove(): readonly number[] {
  const parent = processOf(process.ppid);
  // Without /proc only the parent is known. That is npm if the shell replaced itself with the command, as on
  // macOS.
  if (parent === null) return process.env['npm_command'] === 'exec' ? [process.ppid] : [];
  if (isNpm(parent)) return [parent.pid];
  const above = parent.name === 'sh' ? processOf(parent.parent) : null;
  return above !== null && isNpm(above) ? [parent.pid, above.pid] : [];
}

/** npm sets its process name to its command: `npm exec stormglass`, `npm run serve`. */
function isNpm({ name }: Ancestor): boolean {
  return /^np[mx]\b/.test(name);
}

/** From now on this process gets SIGTERM when npm ends. */
export function endWithNpm(): void {
  if (npmAbove().length === 0) return;
  // A thread, because some commands never yield to the event loop. `unref` lets the process end.
  new Worker(ownFile('scenarios/cli/npm-watch')).unref();
}
