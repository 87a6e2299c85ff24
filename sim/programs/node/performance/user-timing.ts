/**
 * Marks, measures and their observers, from the program's instance of Node's library. They are loaded on
 * first use, because most programs only read `performance.now()`.
 */
import { performanceModule } from '../../engine/private-modules.ts';
import type { Guest } from '../../program/guest.ts';
import type { AnyFunction } from '../../program/intercept.ts';
import { perBoot } from '../../program/per-boot.ts';

type Class = abstract new (...args: never[]) => object;

export interface UserTiming {
  readonly mark: AnyFunction;
  readonly measure: AnyFunction;
  readonly clearMarkTimings: AnyFunction;
  readonly clearEntriesFromBuffer: (type: string, name?: string) => void;
  readonly filterBufferMapByNameAndType: (name?: string, type?: string) => unknown[];
  readonly timerify: AnyFunction;
  readonly nodeTiming: object;
  readonly classes: { readonly [name: string]: Class };
}

export const classNames = [
  ...['PerformanceEntry', 'PerformanceMark', 'PerformanceMeasure'],
  ...['PerformanceObserver', 'PerformanceObserverEntryList'],
] as const;

export const userTimingOf = perBoot(makeUserTiming);

function makeUserTiming(guest: Guest): UserTiming {
  const all = Object.assign(
    {},
    ...['performance_entry', 'observe', 'usertiming'].map((name) => performanceModule(guest, name)),
  ) as Omit<UserTiming, 'classes' | 'nodeTiming' | 'timerify'> & UserTiming['classes'];
  return {
    ...all,
    timerify: performanceModule(guest, 'timerify') as AnyFunction,
    nodeTiming: performanceModule(guest, 'nodetiming'),
    classes: Object.fromEntries(classNames.map((name) => [name, all[name]!])),
  } as unknown as UserTiming;
}

/** A class that is made when a program first uses it. */
export function lateClass(load: () => Class): Class {
  return new Proxy(function () {} as unknown as Class, {
    get: (_, key) => Reflect.get(load(), key) as unknown,
    has: (_, key) => Reflect.has(load(), key),
    getPrototypeOf: () => Reflect.getPrototypeOf(load()),
    construct: (_, args, self) => Reflect.construct(load(), args, self) as object,
  });
}
