/** A process that the simulator starts for itself. Unlike one of `fork`, it has no channel to its parent. */
import { Descriptors, nullDevice } from '../../program/descriptors.ts';
import type { Guest } from '../../program/guest.ts';
import type { Program } from '../../program/program.ts';
import { emitSignal, isHarmless, listensForSignal } from '../process/signals.ts';

/**
 * Runs the parent's entry file once more, in a new process of the same host.
 * @param ended runs as any program, or as none
 */
export function startProcess(parent: Guest, own: Partial<Program>, afterUs: number, ended: () => void): void {
  const { entry, name, names } = parent.program;
  const { processes } = parent.machine;
  const pid = processes.newPid();
  const process = {
    pid,
    group: pid,
    title: name,
    hasEnded: false,
    descriptors: new Descriptors([nullDevice, 'log', 'log']),
    signal(signal: string): void {
      if (listensForSignal(guest, signal)) emitSignal(guest, signal);
      else if (!isHarmless(signal)) guest.life.end({ code: 0, failure: null, isClean: true });
    },
  };
  const program = { entry, name, names, env: {}, argv: [], restartMs: null, process, ...own };
  const guest = parent.start(program, afterUs, () => {
    process.hasEnded = true;
    processes.remove(pid);
    ended();
  });
  processes.add(process);
}
