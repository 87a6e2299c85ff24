import type { Nemesis } from '../../sim/faults/faults.ts';
import { slow } from '../../sim/faults/nemesis/links.ts';
import { hosts } from '../../sim/faults/targets.ts';
import { scenario } from '../engine/author/define.ts';
import type { TurnOperation } from '../replica/lock-tasks.ts';
import { replica } from '../replica/replica-system.ts';
import type { Workload } from '../engine/author/scenario.ts';
import { lockSafety } from './standards.ts';

/**
 * One turn under the lock that lasts as long as the run. The lease of the first client adapts, that of the
 * second is always 2 s.
 */
const longTurns: Workload = {
  draw({ client, totalUs }) {
    const stepUs = 200_000;
    const op: TurnOperation = {
      f: 'withLock',
      lock: client === 0 ? 'adaptive' : 'fixed',
      holder: 'h',
      waitUs: 0,
      ...(client === 0 ? {} : { ttlUs: 2_000_000 }),
      steps: Math.floor(totalUs / stepUs),
      stepUs,
      key: `g${client}`,
      value: client * 1_000_000 + 1,
    };
    return { mode: 'closed', operations: [{ waitUs: 0, op }] };
  },
};

const STEPS = 40;

/**
 * The links of both clients become ten times slower within 60 s: a round trip takes a tenth of a second at
 * first, and about a second in the end. After 20 s more they are as before. Each step is drawn from half to
 * one and a half of its share.
 */
const growing: Nemesis = {
  faults: [slow],
  drawEpisodes({ servers, random }) {
    const target = hosts(servers, servers + 1);
    const draft = (atMs: number, untilMs: number, amount: number) => ({
      fault: slow.id,
      when: { atUs: atMs * 1_000 },
      durationUs: (untilMs - atMs) * 1_000,
      target,
      args: { amount },
    });
    const share = 450_000 / STEPS;
    return [
      draft(0, 250_000, 50_000),
      ...Array.from({ length: STEPS }, (_, i) =>
        draft(5_000 + (i * 60_000) / STEPS, 85_000, random.between(share / 2, (share * 3) / 2)),
      ),
    ];
  },
};

/** The adapted lease must also shrink again afterwards. */
export default scenario({
  name: 'growing-latency',
  summary:
    'Round trips become ten times slower. A lock with a fixed lease of 2 s is lost, while one whose lease adapts to the latency is kept.',
  nodes: 3,
  clients: 2,
  durationMs: 250_000,
  process: replica({ sessionTtlMs: 60_000 }),
  workload: longTurns,
  faults: [growing],
  properties: lockSafety.filter(({ id }) => id !== 'progress'),
  coverageGoals: ['work-started', 'fixed-lease-lost', 'adaptive-lease-grew', 'adaptive-lease-shrank'],
});
