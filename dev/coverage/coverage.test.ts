import { transformSync } from 'esbuild';
import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { sumOf, type Counts } from './measure.ts';
import { countedPlaces, placesOf } from './places.ts';
import { readReasons, staleReasons, unreachedOf } from './reasons.ts';
import { complaints } from './report.ts';
import { instrument, simulatedFiles, withoutCasts } from './sources.ts';

const sample = instrument(
  'core/sample.ts',
  `class Sample {
    sign(n: unknown): number {
      if (n === null) throw new Error(typeof n === 'object' ? 'null' : 'other');
      if ((n as number) < 0) return this.#negative(n as number);
      else return 1 | (n as number) | 4;
    }
    #negative(n: number): number {
      switch (n) {
        case -1:
          return 0;
        default:
          return n < -9 ? -9 : n;
      }
    }
  }`,
);

/** Calls the instrumented sample in a world of its own, as a worker thread would. */
function call(n: number): { readonly result: unknown; readonly counts: Counts } {
  const world: { __coverage__?: Counts } = {};
  const { code } = transformSync(sample.code, { loader: 'ts' });
  const result: unknown = runInNewContext(`${code}; new Sample().sign(${n})`, world);
  return { result, counts: world.__coverage__ ?? {} };
}

const placesAfter = (...numbers: number[]) =>
  countedPlaces(
    sample,
    sumOf(
      sample,
      numbers.map((n) => call(n).counts),
    ),
  );

test('measurements add up, and what only throws is no place', () => {
  expect(placesAfter(2, 2, -1).map(({ name, runs }) => [name, runs])).toEqual([
    ['sign', 3],
    ['sign: if (n) < 0', 1],
    ['sign: unless (n) < 0', 2],
    ['#negative', 1],
    ['#negative: case -1', 1],
    ['#negative: default', 0],
    ['#negative: if n < -9', 0],
    ['#negative: unless n < -9', 0],
  ]);
});

test('the counters change no result, also between casts', () => {
  expect(call(2).result).toBe(7);
});

test('counts of another version of a file are left out', () => {
  const edited = instrument(sample.file, `${sample.source}\n`);
  expect(countedPlaces(edited, sumOf(edited, [call(2).counts])).filter(({ runs }) => runs > 0)).toEqual([]);
});

test('a reason covers the places within its own only while that one never runs', () => {
  const reasons = { 'core/sample.ts': { '#negative': 'No number is negative.' } };
  const unexplained = (...numbers: number[]): string[] =>
    unreachedOf(placesAfter(...numbers), reasons).flatMap(({ name, reason }) =>
      reason === null ? name : [],
    );
  expect(unexplained(2)).toEqual(['sign: if (n) < 0']);
  expect(unexplained(2, -1, -20)).toEqual(['#negative: unless n < -9']);
});

test('a measurement fails above 3 %, and for a place without a reason', () => {
  const unreached = unreachedOf(placesAfter(2, -1), { 'core/sample.ts': { '#negative: default': 'Rare.' } });
  expect(complaints(100, unreached)).toEqual([]);
  expect(complaints(99, unreached)).toEqual([expect.stringContaining('at most 3 % may')]);
  expect(complaints(100, unreachedOf(placesAfter(2, -1), {}))).toEqual([
    expect.stringContaining('no reason: 3'),
  ]);
});

test('each reason names a place that exists', () => {
  const reasons = readReasons();
  const places = simulatedFiles()
    .filter((file) => file in reasons)
    .flatMap((file) => placesOf(file, withoutCasts(readFileSync(file, 'utf8'))));
  expect(staleReasons(places, reasons)).toEqual([]);
  expect(staleReasons(places, { 'core/bytes.ts': { gone: 'Rare.' } })).toEqual(['core/bytes.ts: gone']);
});
