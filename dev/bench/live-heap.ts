/** Finds memory leaks: runs many short worlds in sequence, like a campaign, and compares the live heap. */
import type { Scenario } from '../../scenarios/engine/author/scenario.ts';
import { largeFromTheBeginning } from '../../scenarios/engine/campaign/engine.ts';
import { inMacrotask } from '../../scenarios/engine/run/macrotask.ts';
import { runSeed } from '../../scenarios/engine/run/run-seed.ts';
import { breathe, figure, sized } from './section.ts';
import type { Figure, Measuring } from './section.ts';

const WORLDS = 1_000;
/** Number of worlds between two checks for an interruption. */
const WORLDS_A_BREATH = 25;

/**
 * For the process of a section that measures its heap. The young generation is that of a campaign's workers.
 */
export const heapFlags = ['--expose-gc', '--max-semi-space-size=32', largeFromTheBeginning];

/** Runs 1,000 worlds. @param prefix of the ids of the figures */
export async function runManyWorlds(
  measuring: Measuring,
  world: Scenario,
  prefix = '',
): Promise<readonly Figure[]> {
  const worlds = sized(measuring, WORLDS);
  const early = Math.ceil(worlds / 10);
  const tookMs: number[] = [];
  const label = prefix === '' ? '' : `${world.name}, `;
  const liveMb: number[] = [];
  for (let seed = 1; seed <= worlds; seed += 1) {
    if (seed % WORLDS_A_BREATH === 1) {
      measuring.onProgress(`${world.name}, world ${seed} of ${worlds}`);
      await breathe(measuring.stop);
    }
    await inMacrotask(() => {
      const beganMs = performance.now();
      runSeed(world, seed);
      tookMs.push(performance.now() - beganMs);
    });
    if (seed === early || seed === worlds) liveMb.push(liveHeapMb());
  }
  // The first worlds compile the code.
  const compiled = Math.min(early, worlds - early);
  return [
    figure(`${prefix}worlds`, `${label}${worlds} worlds`, 'wallMsPerWorld', tookMs, Number),
    figure(
      `${prefix}worlds-early`,
      `${label}the second tenth of them`,
      'wallMsPerWorld',
      tookMs.slice(compiled, compiled + early),
      Number,
    ),
    figure(
      `${prefix}worlds-late`,
      `${label}the last tenth of them`,
      'wallMsPerWorld',
      tookMs.slice(-early),
      Number,
    ),
    figure(
      `${prefix}heap-early`,
      `${label}after ${early} worlds`,
      'liveMegabytes',
      liveMb.slice(0, 1),
      Number,
    ),
    figure(`${prefix}heap-late`, `${label}after ${worlds} worlds`, 'liveMegabytes', liveMb.slice(-1), Number),
  ];
}

function liveHeapMb(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed / 1048576;
}
