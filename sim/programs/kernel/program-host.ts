/** A running program needs these parts of the kernel. */
import type { DiskError, Ports } from '../../../core/ports.ts';
import type { CannotRun } from '../../cannot-run.ts';
import type { Hiccups } from '../../faults/hiccups.ts';
import type { MachineNetwork } from '../network/machine-network.ts';
import type { ChildGuest } from '../program/guest.ts';
import type { ProgramEnd } from '../program/life.ts';
import type { Machine } from '../program/machine.ts';
import type { Program } from '../program/program.ts';

export interface ProgramHost {
  readonly ports: Ports;
  readonly hiccups: Hiccups;
  readonly networkStack: MachineNetwork;
  /** Names that programs looked up, and that no host has. */
  readonly unknownHosts: Set<string>;
  readonly machine: Machine;
  fsync(start: (token: number) => void, ended: (error: DiskError | null) => void): void;
  add(program: Program, afterUs: number, ended: (end: ProgramEnd) => void): ChildGuest;
  /** Ends the run after this event. */
  cannotRun(error: CannotRun): void;
}
