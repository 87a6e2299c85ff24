import { describe, expect, test } from 'vitest';
import { plainCodec } from '../../sim/digest.ts';
import { scenario } from '../../scenarios/engine/author/define.ts';
import type { Codec, Scenario } from '../../scenarios/index.ts';
import { runSeed } from '../../scenarios/engine/run/run-seed.ts';
import { verifySeed } from '../../scenarios/engine/run/verify-run.ts';
import sound, { replicatedLog, replicatedLogSystem } from './replicated-log.ts';

const seeds = Array.from({ length: 20 }, (_, i) => i + 1);

describe('a primary that replicates its log over connections', () => {
  test('loses no entry under any fault', () => {
    for (const seed of seeds) {
      const { findings, counts } = runSeed(sound, seed);
      expect(findings, `seed ${seed}`).toEqual([]);
      expect(counts.operationsOk).toBeGreaterThan(50);
    }
  });

  test('loses entries if it treats written data as received', () => {
    const mistaken = replicatedLog(true);
    const found = seeds.flatMap((seed) => runSeed(mistaken, seed, { withTimeline: false }).findings);
    expect(found.length).toBeGreaterThan(0);
    for (const { message } of found)
      expect(message).toMatch(/^Entry \d+ was acknowledged, and host \d never got it/);
  });

  test('runs the same if messages are encoded as bytes', () => {
    const bytes: Codec = {
      ...plainCodec,
      encode: (message) => new TextEncoder().encode(JSON.stringify(message)),
      decode: (frame) => JSON.parse(new TextDecoder().decode(frame)) as unknown,
    };
    const system = replicatedLogSystem(false, bytes);
    const { plan } = scenario({ name: 'bytes', nodes: 3, durationMs: 1, process: system, properties: [] });
    expect(seeds.map((seed) => plan(seed).world.wire)).toContain('bytes');
    const { hash } = runSeed(sound, 1);
    const asBytes: Scenario = {
      ...sound,
      system,
      plan: (seed) => ({ ...sound.plan(seed), world: { ...sound.plan(seed).world, wire: 'bytes' } }),
    };
    expect(runSeed(asBytes, 1).hash).toBe(hash);
  });

  test('is deterministic', () => {
    expect(verifySeed(sound, 3, runSeed(sound, 3).hash)).toEqual({ same: true });
  });
});
