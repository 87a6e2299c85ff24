/**
 * The clock of Node's own timers. Node keeps all timers of a program in lists, and asks the operating system
 * for one alarm: the next one. Immediates run after the sockets and files that are ready.
 */
import type { Alarm } from '../../../streams/connection.ts';
import type { Binding } from '../../engine/binding.ts';
import { drain } from '../../engine/drain.ts';
import { CountedHandles } from '../../program/active-resources.ts';
import type { Guest } from '../../program/guest.ts';

interface Callbacks {
  /** @returns when the next timer is due, negative if the program does not wait for it; 0: there is none */
  processTimers(nowMs: number): number;
  processImmediate(): void;
}
/** Node's module `internal/timers`. */
export interface InnerTimers {
  readonly Timeout: { readonly prototype: object };
  /** Timers that the program has stored as numbers. */
  readonly knownTimersById: Record<number, object>;
  getTimerCallbacks(runNextTicks: () => void): Callbacks;
  readonly immediateInfoFields: {
    readonly kCount: number;
    readonly kRefCount: number;
    readonly kHasOutstanding: number;
  };
}

/** @param inner Node's module `internal/timers`, which needs this binding */
export function makeTimerBinding(guest: Guest, inner: () => InnerTimers): Binding {
  /** How many timers and immediates keep the program running. */
  const timeoutInfo = new Int32Array(1);
  const immediateInfo = new Uint32Array(3);
  let alarm: Alarm | null = null;
  let isChecking = false;
  let callbacks: Callbacks | undefined;
  const node = (): Callbacks => (callbacks ??= inner().getTimerCallbacks(drain));

  const schedule = (ms: number): void => {
    alarm?.cancel();
    alarm = guest.timer(ms * 1000, () => {
      alarm = null;
      let next = 0;
      try {
        next = node().processTimers(guest.loopMs());
      } catch (error) {
        // The others are still due.
        schedule(0);
        throw error;
      }
      if (next !== 0) schedule(Math.max(1, Math.abs(next) - guest.loopMs()));
    });
  };
  const check = (): void => {
    if (isChecking) return;
    isChecking = true;
    guest.immediate(() => {
      isChecking = false;
      const { kCount, kHasOutstanding } = inner().immediateInfoFields;
      try {
        node().processImmediate();
      } finally {
        if (immediateInfo[kCount]! > 0 || immediateInfo[kHasOutstanding] === 1) check();
      }
    });
  };
  const list = (resource: string, count: () => number): void =>
    void guest.activeResources.handles.add(new CountedHandles(resource, count));
  list('Timeout', () => timeoutInfo[0]!);
  list('Immediate', () => immediateInfo[inner().immediateInfoFields.kRefCount]!);
  return {
    timeoutInfo,
    immediateInfo,
    getLibuvNow: () => guest.loopMs(),
    scheduleTimer: schedule,
    toggleTimerRef() {},
    toggleImmediateRef: (isWanted: boolean) => void (isWanted && check()),
  };
}

/**
 * Node numbers timers together with everything else that happens in the thread. Here, numbers do not depend
 * on other programs.
 */
export function numberTimers({ Timeout, knownTimersById }: InnerTimers): void {
  const numbers = new WeakMap<object, number>();
  let last = 0;
  const value = function (this: object): number {
    let number = numbers.get(this);
    if (number === undefined) {
      number = last += 1;
      numbers.set(this, number);
      knownTimersById[number] = this;
    }
    return number;
  };
  Object.defineProperty(Timeout.prototype, Symbol.toPrimitive, { value, writable: true, configurable: true });
}
