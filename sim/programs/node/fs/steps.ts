/**
 * File operations as steps, each of which is one system call. Synchronous functions run all steps at once. In
 * asynchronous ones, each step takes time, and other operations may come between, as in Node. So a program
 * that does not wait may see half of a file.
 */
import type { DiskError } from '../../../../core/ports.ts';
import { digestOfData } from '../../../digest.ts';
import type { ProgramDisk } from '../../../disk/program-disk.ts';
import { stopIfEnded } from '../../program/exit.ts';
import type { Guest } from '../../program/guest.ts';
import { timingOf } from '../../program/timing.ts';
import { currentOrigin } from '../../trace/origins.ts';
import { stallsOf, stallUs } from '../../trace/stalls.ts';
import { isRecorded } from '../../trace/tracing.ts';
import { noted, type SystemCall } from './noted-calls.ts';
import type { Sync } from './open-files.ts';
import { named, systemCall } from './problems.ts';

export type Steps<T> = Generator<Step, T, unknown>;

type Step =
  | ({ readonly kind: 'call'; readonly mayHang?: boolean } & SystemCall)
  | { readonly kind: 'fsync'; readonly name: string; readonly find: () => Sync };

/** The duration of a system call in microseconds. Mostly the data is in memory. */
const CALL_US = [20, 200] as const;
const SLOW_EVERY = 32;
const SLOW_US = [1_000, 10_000] as const;
/** The duration of a synchronous call. */
const BLOCKING_US = 10;

/** One system call. */
export function* call<T>(name: string, act: () => T, path?: string, dest?: string): Steps<T> {
  return (yield { kind: 'call', name, path, dest, act: () => systemCall(name, act, path, dest) }) as T;
}

/** A system call that reads or writes. @param mayHang whether it waits for a stalled disk */
export function* transfer<T>(
  name: string,
  mayHang: boolean,
  act: () => T,
  path?: string,
  dest?: string,
): Steps<T> {
  return (yield {
    kind: 'call',
    name,
    path,
    dest,
    mayHang,
    act: () => systemCall(name, act, path, dest),
  }) as T;
}

/** The system call `open`. Timelines show its flags, because they decide whether it is exclusive. */
export function* callOpen(act: () => number, path: string, flags: number): Steps<number> {
  const name = 'open';
  return (yield {
    kind: 'call',
    name,
    path,
    dest: undefined,
    flags,
    act: () => systemCall(name, act, path),
  }) as number;
}

/** An fsync. The disk decides its duration. */
export function* fsync(name: string, find: () => Sync): Steps<void> {
  yield { kind: 'fsync', name, find: () => systemCall(name, find) };
}

/** The rest of a stall of the disk. A program that blocks runs ahead of the world, so it has spent a part. */
function stallOf(guest: Guest): { readonly spentUs: number; readonly leftUs: number } {
  const waitUs = (guest.ports.disk as ProgramDisk).waitUs();
  const spentUs = waitUs === 0 ? 0 : Math.min(waitUs, guest.clockUs - guest.ports.clock.monotonicUs());
  return { spentUs, leftUs: waitUs - spentUs };
}

function hangUs(guest: Guest, step: Step): number {
  return step.kind === 'call' && step.mayHang === true ? stallOf(guest).leftUs : 0;
}

/** Runs all steps at once. Their duration blocks the program's event loop. */
export function runNow<T>(guest: Guest, steps: Steps<T>): T {
  stopIfEnded(guest);
  let result = steps.next();
  while (result.done !== true) {
    const step = result.value;
    let value: unknown;
    try {
      if (step.kind === 'fsync')
        guest.spend(Math.max(0, systemCall(step.name, step.find().now) - stallOf(guest).spentUs));
      else {
        const waitUs = hangUs(guest, step);
        if (waitUs > 0) guest.spend(waitUs);
        value = noted(guest, step)();
        guest.spend(BLOCKING_US);
      }
    } catch (error) {
      result = steps.throw(error);
      continue;
    }
    result = steps.next(value);
  }
  return result.value;
}

/** Runs steps one after another, each after its duration. Errors before the first step are thrown. */
export function runLater<T>(guest: Guest, steps: Steps<T>, ended: (error: unknown, value?: T) => void): void {
  const goOn = (result: IteratorResult<Step, T>): void => {
    if (result.done === true) ended(null, result.value);
    else perform(guest, result.value, resume);
  };
  const resume = (error: unknown, value?: unknown): void => {
    let result: IteratorResult<Step, T>;
    try {
      result = error === null ? steps.next(value) : steps.throw(error);
    } catch (failure) {
      ended(failure);
      return;
    }
    goOn(result);
  };
  const first = steps.next();
  if (first.done === true) guest.work(CALL_US[0], () => goOn(first));
  else goOn(first);
}

function perform(guest: Guest, step: Step, resume: (error: unknown, value?: unknown) => void): void {
  const act = step.kind === 'call' ? noted(guest, step) : null;
  const random = timingOf(guest.ports);
  const [min, max] = random.below(SLOW_EVERY) === 0 ? SLOW_US : CALL_US;
  const finish = (): void => {
    const waitUs = hangUs(guest, step);
    if (waitUs > 0) {
      guest.work(waitUs, finish);
      return;
    }
    let value: unknown;
    try {
      if (step.kind === 'fsync') {
        startSync(guest, step.name, step.find(), resume);
        return;
      }
      value = act?.();
    } catch (error) {
      resume(error);
      return;
    }
    resume(null, value);
  };
  const path = step.kind === 'call' ? (step.path ?? '') : '';
  const ownUs = random.between(min, max) + (guest.program.beforeFileCall?.(step.name, path) ?? 0);
  guest.work(ownUs + latenessUs(guest, step.name, path), finish);
}

/** A fault may make one operation wait for a thread of Node's pool, while later ones overtake it. */
function latenessUs(guest: Guest, name: string, path: string): number {
  if (stallsOf(guest)?.isPlanned('file') !== true) return 0;
  // Files that differ only in a number, such as the segments of a log, are one place.
  const key = digestOfData([name, path.replace(/\d+/g, '')]);
  return stallUs(guest, 'file', key, () => ({
    what: `in ${name}(${path})`,
    place: isRecorded(guest) ? currentOrigin(guest).place : '',
  }));
}

function startSync(guest: Guest, name: string, { start, now }: Sync, resume: (error: unknown) => void): void {
  if (start === null) {
    resume(null);
    return;
  }
  if (guest.isAhead) {
    // The disk's answer would be an event of the world, which stands still.
    guest.work(systemCall(name, now), () => resume(null));
    return;
  }
  const own = {};
  const ended = (error: DiskError | null): void =>
    guest.io(own, () => resume(error === null ? null : named(error.code, name)));
  guest.fsync(start, ended);
}
