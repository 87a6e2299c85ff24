/** `performance`, on the machine's clock. */
import type { Guest } from '../../program/guest.ts';
import type { UserTiming } from './user-timing.ts';
import { classNames, lateClass, userTimingOf } from './user-timing.ts';

export function performanceOf(guest: Guest): object {
  const now = (): number => {
    guest.beforeClockLook();
    return guest.uptimeUs() / 1000;
  };
  const timing = (): UserTiming => userTimingOf(guest);
  const nothing = (): void => {};
  const events = new EventTarget();
  const timeOrigin = guest.wallMs();
  const utilization = { idle: 0, active: 0, utilization: 0 };
  const functions = {
    now,
    timeOrigin,
    mark: (...given: unknown[]) => timing().mark(...given),
    measure: (...given: unknown[]) => timing().measure(...given),
    toJSON: () => ({ nodeTiming: timing().nodeTiming, timeOrigin, eventLoopUtilization: utilization }),
    getEntries: () => timing().filterBufferMapByNameAndType(),
    getEntriesByName: (name: unknown, type?: string) =>
      timing().filterBufferMapByNameAndType(String(name), type),
    getEntriesByType: (type: unknown) => timing().filterBufferMapByNameAndType(undefined, String(type)),
    clearMarks(name?: string) {
      timing().clearMarkTimings(name);
      timing().clearEntriesFromBuffer('mark', name);
    },
    clearMeasures: (name?: string) => timing().clearEntriesFromBuffer('measure', name),
    clearResourceTimings: nothing,
    markResourceTiming: nothing,
    setResourceTimingBufferSize: nothing,
    addEventListener: events.addEventListener.bind(events),
    removeEventListener: events.removeEventListener.bind(events),
    dispatchEvent: events.dispatchEvent.bind(events),
    timerify: (...given: unknown[]) => timing().timerify(...given),
    eventLoopUtilization: () => ({ ...utilization }),
    [Symbol.toStringTag]: 'Performance',
  };
  return Object.defineProperty(functions, 'nodeTiming', { get: () => timing().nodeTiming, enumerable: true });
}

/** Classes such as `PerformanceObserver`, by name. */
export function performanceClasses(guest: Guest): { readonly [name: string]: unknown } {
  const late = (name: string): unknown => lateClass(() => userTimingOf(guest).classes[name]!);
  return Object.fromEntries(classNames.map((name) => [name, late(name)]));
}
