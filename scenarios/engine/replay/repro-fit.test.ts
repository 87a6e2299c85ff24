import { describe, expect, test } from 'vitest';
import { allJobs } from '../../worker/prepare.ts';
import { scenario } from '../author/define.ts';
import { misfit } from './repro-fit.ts';
import { replica } from '../../replica/replica-system.ts';
import type { Pinned } from './repro-fit.ts';
import { WorkerService } from '../campaign/worker-service.ts';
import { catalogued } from '../../bugs/catch.ts';

const crashDuringFsync = catalogued('crash-during-fsync');

const plan = crashDuringFsync.plan(3);
const fits: Pinned = { plan, decisions: [], resolutions: [] };
const world = (more: object): Pinned => ({ ...fits, plan: { ...plan, world: { ...plan.world, ...more } } });

describe('a repro', () => {
  test('fits its scenario', () => {
    expect(misfit(crashDuringFsync, fits)).toBeNull();
  });

  test.each([
    [{ ...crashDuringFsync, faults: [] }, fits, /^its episode \d+ is of the fault class "[a-z-]+", which/],
    [crashDuringFsync, world({ clocks: [] }), /^it has 0 clocks for \d hosts$/],
    [crashDuringFsync, world({ absent: [1, 9] }), /^it leaves out hosts 1, 9, but has only \d servers$/],
    [crashDuringFsync, world({ servers: 52 }), /^it has 52 servers; the system "replica" runs at most 51$/],
    [
      crashDuringFsync,
      world({ phases: { ...plan.world.phases, quorum: [0, 99] } }),
      /^it refers to host 99, but has only \d hosts$/,
    ],
    [
      crashDuringFsync,
      world({ episodes: [{ ...plan.world.episodes[0]!, target: { hosts: [42] } }] }),
      /^its episode 1 refers to host 42, but there are only \d hosts$/,
    ],
    [
      crashDuringFsync,
      { ...fits, resolutions: [{ episode: 1, atUs: 5, hosts: [17] }] },
      /^it refers to host 17, but has only \d hosts$/,
    ],
    [
      crashDuringFsync,
      { ...fits, decisions: [{ link: '0>70', n: 1, drop: true }] },
      /^it has a decision for the link/,
    ],
    [
      { ...crashDuringFsync, system: { ...crashDuringFsync.system, selectorNames: ['leader'] } },
      world({ episodes: [{ ...plan.world.episodes[0]!, target: { select: 'boss' } }] }),
      /aims at "boss", but .* has only the selectors leader$/,
    ],
  ])('that does not fit has a reason (%#)', (now, pinned, why) => {
    expect(misfit(now, pinned)).toMatch(why);
  });

  test('that does not fit is refused before it runs', async () => {
    const service = new WorkerService(
      new Int32Array(8),
      () => {},
      allJobs({ load: async () => crashDuringFsync }),
    );
    const ref = { from: 'catalogue', name: 'crash-during-fsync', file: '', exportName: 'default' } as const;
    const pinned = world({ clocks: [] });
    const reply = await service.answer({ type: 'replay', ref, seed: 3, pinned, trace: false });
    expect(reply).toMatchObject({ type: 'refused', problem: { code: 'BAD_REPRO' } });
  });
});

test('a scenario with more servers than its system runs is refused', () => {
  const many = (): unknown =>
    scenario({ name: 'many', nodes: 52, durationMs: 1, process: replica(), properties: [] });
  expect(many).toThrow('nodes takes a whole number from 1 to 51');
});
