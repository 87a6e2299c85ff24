/** The machine whose event is being handled. Functions that all programs of a thread share need it. */
import { leaveContexts } from '../engine/async-contexts.ts';
import type { Machine } from './guest.ts';
import { putInForce, ranUnseen } from '../monkey-patches/monkey-patches.ts';

let current: Machine | null = null;

/** Null between events. */
export function machineAtWork(): Machine | null {
  return current;
}

/** An event was stopped from outside. @returns the machine that was handling it */
export function leaveWork(): Machine | null {
  const machine = current;
  leaveContexts();
  ranUnseen();
  become(null);
  return machine;
}

/** Runs `work` as this machine. */
export function workAs(machine: Machine, work: () => void): void {
  const before = current;
  become(machine);
  try {
    work();
  } finally {
    become(before);
  }
}

/** Calls a function that belongs to no program, such as a property of the run, during an event. */
export function outside<A extends unknown[]>(call: (...args: A) => void): (...args: A) => void {
  return (...args) => {
    const before = current;
    become(null);
    try {
      call(...args);
    } finally {
      become(before);
    }
  };
}

/** What a program has changed stays until another one runs, because a change makes compiled code slow for a while. */
function become(machine: Machine | null): void {
  if (machine !== null) putInForce(machine.changes);
  current = machine;
}
