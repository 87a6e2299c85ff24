import { expect, test, vi } from 'vitest';
import { Crew } from '../crew.ts';
import { Loads } from '../loads.ts';
import type { Stated } from '../options.ts';
import type { Worker } from '../worker.ts';
import { directorOf } from './director.ts';

test('a script begins only when a worker that failed to load the adapter is up', () => {
  const stated = { kind: 'lock', adapter: './lock.mjs', ttlMs: 2_000 } as Stated;
  const crew = new Crew(stated, new Loads(stated, {}));
  const ask = vi.fn(() => 1);
  const setTimer = vi.fn();
  const ports = { clock: { monotonicUs: () => 0 }, timers: { set: setTimer }, emit() {} };
  const setting = { unitUs: 2_000_000, ttlUs: 2_000_000 };
  const director = directorOf(
    { scene: { name: 'alone', victim: 'write', rivals: 'write' }, aim: { name: '', fills: false } },
    { stated, setting: setting as never, ports: ports as never, crew, done() {}, ask },
  );
  crew.loads.ended(2, 0, 'Error: not yet');
  director.invoke(0, { f: 'script' }, 0);
  expect(ask).not.toHaveBeenCalled();

  crew.join({ number: 2 } as Worker);
  expect(setTimer).toHaveBeenCalledOnce();
  director.wake(0);
  expect(ask).toHaveBeenCalledOnce();
});
