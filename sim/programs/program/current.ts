/** The guest whose callback is running. Functions that all programs of a thread share need it. */
import { switchTo } from '../monkey-patches/monkey-patches.ts';
import type { Guest } from './guest.ts';

let current: Guest | null = null;

/** Null between events. */
export function currentGuest(): Guest | null {
  return current;
}

/** For an event that was stopped from outside, so that `runAs` did not return. */
export function leaveGuest(): void {
  become(null);
}

/** Runs `work` as this guest. */
export function runAs(guest: Guest, work: () => void): void {
  const before = current;
  become(guest);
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

/**
 * A program's monkey patches stay until another one runs, because a change makes compiled code slow for a
 * while.
 */
function become(guest: Guest | null): void {
  if (guest !== null) switchTo(guest.monkeyPatches);
  current = guest;
}
