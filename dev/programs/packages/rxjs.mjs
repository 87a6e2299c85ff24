import { createServer } from 'node:http';
import {
  Subject,
  catchError,
  concatMap,
  defer,
  firstValueFrom,
  from,
  interval,
  merge,
  of,
  retry,
  timer,
} from 'rxjs';
import {
  bufferTime,
  debounceTime,
  exhaustMap,
  map,
  scan,
  shareReplay,
  switchMap,
  take,
  timeout,
  toArray,
} from 'rxjs';

const show = async (name, observable) => console.log(name, await firstValueFrom(observable.pipe(toArray())));
await show(
  'interval',
  interval(20).pipe(
    take(4),
    scan((sum, n) => sum + n, 0),
  ),
);
await show('merge', merge(timer(90).pipe(map(() => 'late')), timer(30).pipe(map(() => 'early'))));
await show('buffer', interval(60).pipe(take(5), bufferTime(210), take(2)));

const typed = new Subject();
const searches = typed.pipe(
  debounceTime(50),
  switchMap((text) => timer(20).pipe(map(() => `found ${text}`))),
  take(2),
);
const found = show('debounce', searches);
for (const [text, wait] of [
  ['t', 5],
  ['te', 5],
  ['tea', 150],
  ['cup', 0],
]) {
  typed.next(text);
  await new Promise((resolve) => setTimeout(resolve, wait));
}
await found;

let tries = 0;
const flaky = defer(() => ((tries += 1) < 3 ? Promise.reject(new Error('busy')) : Promise.resolve(tries)));
await show('retry', flaky.pipe(retry({ count: 5, delay: 10 })));
await show(
  'timeout',
  timer(500).pipe(
    timeout(30),
    catchError(({ name }) => of(name)),
  ),
);
await show(
  'exhaust',
  interval(20).pipe(
    take(4),
    exhaustMap((n) => timer(50).pipe(map(() => n))),
  ),
);

const server = createServer((request, response) => setTimeout(() => response.end(request.url), 5));
await new Promise((resolve) => server.listen(0, resolve));
const get = (path) =>
  fetch(`http://localhost:${server.address().port}${path}`).then((answer) => answer.text());
const shared = from(['/a', '/b']).pipe(concatMap(get), shareReplay());
await Promise.all([show('fetched', shared), show('fetched', shared)]);
server.closeAllConnections();
server.close();
