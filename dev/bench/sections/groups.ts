/** Many Raft groups on the same hosts, most of them idle. */
import { scenario } from '../../../scenarios/engine/author/define.ts';
import type { Scenario } from '../../../scenarios/engine/author/scenario.ts';
import { steadyReplica, steadyWorld } from '../../../scenarios/catalogue/standard-chaos.ts';
import { safety } from '../../../scenarios/catalogue/standards.ts';
import { replicaGroups } from '../../../scenarios/replica/replica-groups-system.ts';
import { runSeed } from '../../../scenarios/engine/run/run-seed.ts';
import { figure, repeated, sized } from '../section.ts';
import type { Measured, Measuring } from '../section.ts';

/** By then all groups have a leader, and those that may sleep do. */
const startS = 5;

export const name = 'groups';
export const about = `Idle groups of three replicas on five hosts, on one core, with all online checks. Their first ${startS} virtual seconds, in which they start and elect leaders, are measured apart.`;

interface Sample {
  readonly startMs: number;
  /** Virtual seconds in a wall second, after the start. */
  readonly speed: number;
}

function idle(count: number, sleeps: boolean, seconds: number): Scenario {
  return scenario({
    name: `idle-groups-${count}`,
    nodes: 5,
    clients: 0,
    durationMs: (startS + seconds) * 1_000,
    process: replicaGroups({ count, voters: 3, sleeps }, { ...steadyReplica, readsAt: 'leader' }),
    ...steadyWorld,
    properties: safety,
  });
}

export async function measure(measuring: Measuring): Promise<Measured> {
  const violations = new Set<string>();
  const samplesOf = (label: string, world: Scenario, seconds: number): Promise<readonly Sample[]> =>
    repeated(measuring, label, () => {
      const beganMs = performance.now();
      let startedMs = 0;
      let endedMs = 0;
      const { findings } = runSeed(world, 1, {
        onProgress(virtualUs) {
          if (virtualUs > (startS + seconds) * 1e6) return;
          endedMs = performance.now();
          if (virtualUs <= startS * 1e6) startedMs = endedMs;
        },
      });
      for (const { property, message } of findings) violations.add(`${world.name}: ${property}: ${message}`);
      return { startMs: startedMs - beganMs, speed: (seconds * 1e3) / (endedMs - startedMs) };
    });
  const many = sized(measuring, 1_000);
  const long = sized(measuring, 2_000);
  const asleep = await samplesOf('groups that sleep', idle(many, true, long), long);
  const few = sized(measuring, 60);
  const short = sized(measuring, 30);
  const awake = await samplesOf('groups that never sleep', idle(few, false, short), short);
  const speed = 'virtualSecondsPerWallSecond';
  return {
    figures: [
      figure('asleep', '1,000 groups that sleep', speed, asleep, (sample) => sample.speed),
      figure('awake', '60 groups that never sleep', speed, awake, (sample) => sample.speed),
      figure('start', 'the start of 1,000 groups', 'wallMs', asleep, (sample) => sample.startMs),
    ],
    violations: [...violations],
  };
}
