import { expect, test } from 'vitest';
import { shrinkTime } from './shrink-time.ts';

const programs = { shrinkMs: undefined, environment: {}, leftMs: 50_000, isSlow: true };

test.each([
  [{}, { ms: 40_000, isAsked: false }],
  [{ leftMs: null }, { ms: 60_000, isAsked: false }],
  [{ leftMs: -5 }, { ms: 0, isAsked: false }],
  [{ isSlow: false }, { ms: 2_000, isAsked: false }],
  [{ shrinkMs: 90_000 }, { ms: 90_000, isAsked: true }],
  [{ shrinkMs: 0 }, null],
  [{ shrinkMs: 90_000, environment: { STORMGLASS_SHRINK: '0' } }, null],
  [{ environment: { STORMGLASS_SHRINK: '1' } }, { ms: 40_000, isAsked: false }],
  [{ shrinkMs: 90_000, environment: { STORMGLASS_SEED: '2' } }, null],
  [{ environment: { STORMGLASS_SEED: '2', STORMGLASS_SHRINK: '300s' } }, { ms: 300_000, isAsked: true }],
])('%j gives %j', (sources, time) => {
  expect(shrinkTime({ ...programs, ...sources })).toEqual(time);
});
