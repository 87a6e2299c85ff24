import { test } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('marks, measures and their observers', () =>
  expectSameAsNode(`
    import { performance, PerformanceEntry, PerformanceObserver as Observer } from 'node:perf_hooks';
    const show = (entries) => entries.map(({ name, entryType, detail }) => [name, entryType, detail]);
    const observer = new Observer((list, self) => console.log('observed', show(list.getEntriesByType('measure')), self === observer));
    observer.observe({ entryTypes: ['measure', 'mark', 'function'] });
    const first = performance.mark('first', { detail: { x: 1 } });
    performance.mark('second', { startTime: 90_000 });
    console.log(first.detail, first instanceof PerformanceMark, first instanceof PerformanceEntry, Object.keys(first.toJSON()));
    console.log(performance.measure('work', { start: 'second', duration: 7 }));
    console.log(performance.getEntriesByName('work').length, show(performance.getEntriesByType('mark')), performance.getEntries().length);
    performance.clearMarks('first');
    console.log(performance.getEntriesByType('mark').length, PerformanceObserver === Observer, Observer.supportedEntryTypes);
    const wrong = [() => performance.measure('x', 'none'), () => performance.measure(3), () => new Observer(),
      () => observer.observe({}), () => new PerformanceEntry(), () => performance.mark('x', { startTime: -1 })];
    for (const call of wrong) try { call(); } catch ({ name, code, message }) { console.log(name, code, message); }
    const add = performance.timerify(function add(a, b) { return a + b; });
    console.log(add(1, 2), add.name, add.length);`));

test('histograms', () =>
  expectSameAsNode(
    `
    const { createHistogram, monitorEventLoopDelay } = require('node:perf_hooks');
    const histogram = createHistogram();
    for (const value of [5, 9]) histogram.record(value);
    console.log(histogram.min, histogram.max, histogram.mean, histogram.percentile(50));
    const delay = monitorEventLoopDelay({ resolution: 10 });
    console.log(delay.enable(), delay.disable());`,
    'program.cjs',
  ));
