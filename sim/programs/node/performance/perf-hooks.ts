/** `node:perf_hooks`, on the machine's clock. */
import type { RecordableHistogram } from 'node:perf_hooks';
import real from 'node:perf_hooks';
import type { Guest } from '../../program/guest.ts';
import type { Holder } from '../../program/intercept.ts';
import { intercept, interceptClass } from '../../program/intercept.ts';
import { sinceStartMs, timed } from '../time/real-clock.ts';
import { classNames } from './user-timing.ts';

export function makePerformanceHooks({ globals }: Guest): object {
  const { constants, createHistogram, importHistogram, PerformanceResourceTiming } =
    real as unknown as Holder;
  const performance = globals['performance'] as typeof real.performance;
  // Nothing delays the loop of a simulated program, unless time passes there.
  const delay = Object.assign(real.createHistogram(), { enable: () => true, disable: () => true });
  return {
    Performance: globals['Performance'],
    performance,
    ...Object.fromEntries(classNames.map((name) => [name, globals[name]])),
    PerformanceResourceTiming,
    monitorEventLoopDelay: () => delay,
    createHistogram,
    constants,
    eventLoopUtilization: performance.eventLoopUtilization,
    timerify: performance.timerify,
    ...(importHistogram !== undefined && { importHistogram }),
  };
}

/** Once for each thread. */
export function interceptPerformance(): void {
  interceptClass([globalThis], 'PerformanceMark', timed(1, 'startTime', sinceStartMs));
  interceptHistograms();
}

/** `recordDelta` records the nanoseconds since its last call. */
function interceptHistograms(): void {
  const lastUs = new WeakMap<object, number>();
  const prototype = Object.getPrototypeOf(real.createHistogram()) as Holder;
  intercept(
    prototype,
    'recordDelta',
    (guest) =>
      function (this: unknown) {
        const histogram = this as RecordableHistogram;
        const nowUs = guest.nowUs();
        const beforeUs = lastUs.get(histogram);
        lastUs.set(histogram, nowUs);
        // `record` refuses 0.
        if (beforeUs !== undefined) histogram.record(Math.max(1, (nowUs - beforeUs) * 1000));
      },
  );
}
