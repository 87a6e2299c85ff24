// Everything that tells the time tells the same time.
import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';

await sleep(100);
const now = Date.now();
const isNow = (ms) => Math.abs(ms - now) < 5_000;
const format = new Intl.DateTimeFormat('en', { dateStyle: 'short', timeStyle: 'short', timeZone: 'UTC' });
const form = new FormData();
form.set('blob', new Blob(['x']));
const event = new Event('a');
const started = performance.now();
console.log({
  date: isNow(Date.parse(Date())),
  format: format.format() === format.format(new Date()) && format.format === format.format,
  parts: format.formatToParts().length === format.formatToParts(new Date()).length,
  year:
    format.formatToParts().find(({ type }) => type === 'year').value ===
    String(new Date().getUTCFullYear() % 100),
  file: isNow(new File([], 'a').lastModified),
  chosen: new File([], 'a', { lastModified: 7 }).lastModified,
  formFile: isNow(form.get('blob').lastModified),
  shownFile: isNow(Number(/lastModified: (\d+)/.exec(inspect(new File([], 'a')))[1])),
  origin: isNow(performance.timeOrigin + performance.now()),
  event: Math.abs(event.timeStamp - started) < 5_000,
  shownEvent: Math.abs(Number(/timeStamp: ([\d.]+)/.exec(inspect(event))[1]) - started) < 5_000,
  mark: Math.abs(new PerformanceMark('a').startTime - started) < 5_000,
});
await sleep(100);
console.log(Math.abs(event.timeStamp - started) < 5_000, new File([], 'a') instanceof File);
