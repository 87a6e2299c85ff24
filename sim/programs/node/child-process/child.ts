/** Both kinds of child processes share this code: programs of Node, and stubs. */
import type { Descriptors } from '../../program/descriptors.ts';
import type { Guest } from '../../program/guest.ts';
import type { OsProcess } from '../../program/process-table.ts';
import { processOf } from '../../program/process-table.ts';
import type { Command } from './command.ts';
import { titleOf } from './command.ts';

export interface Launch {
  readonly parent: Guest;
  readonly descriptors: Descriptors;
  readonly isDetached: boolean;
  readonly argv0: string;
  /** Runs as any program, or as none. @param signal the one that ended it; empty: none */
  readonly ended: (code: number, signal: string) => void;
}

export abstract class Child implements OsProcess {
  readonly pid: number;
  readonly group: number;
  readonly title: string;
  readonly descriptors: Descriptors;
  clusterWorker?: Guest;
  hasEnded = false;
  protected readonly launch: Launch;

  constructor(command: Command, launch: Launch) {
    const { processes } = launch.parent.machine;
    this.launch = launch;
    this.pid = processes.newPid();
    this.group = launch.isDetached ? this.pid : processOf(launch.parent).group;
    this.title = titleOf(command);
    this.descriptors = launch.descriptors;
    processes.add(this);
  }

  abstract signal(name: string): void;

  protected ends(code: number, signal: string): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    this.descriptors.closeAll();
    // Linux keeps only one byte of the code.
    this.launch.ended(code & 0xff, signal);
  }
}
