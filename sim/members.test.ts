import { describe, expect, test } from 'vitest';
import type { Ports, Process } from '../core/ports.ts';
import { Chatter, planOf, ran } from './chatter.test-support.ts';
import { restCutOff } from './faults/nemesis/partitions.ts';
import { trustingProcesses } from './world-spec.ts';

/** Five servers; the plan heals 0, 1 and 2 first. */
const plan = planOf({
  servers: 5,
  clients: 1,
  phases: { faultPhaseUs: 100_000, quorumUs: 100_000, allUs: 0, quorum: [0, 1, 2, 5] },
  episodes: [
    {
      id: 1,
      fault: restCutOff.id,
      when: { atUs: 99_999 },
      durationUs: 100_001,
      target: { hosts: [3, 4] },
      args: { passing: 0 },
    },
  ],
});

const naming =
  (...said: unknown[]) =>
  (ports: Ports): Process => {
    if (ports.node === 1) for (const members of said) ports.emit({ kind: 'members', members });
    return new Chatter(ports);
  };
const healedBy = (...said: unknown[]) => {
  const run = ran(plan, { faults: [restCutOff], factory: naming(...said) });
  const [cut] = run.of('faultStarted');
  const [healed] = run.of('healed');
  return { healed: healed?.['hosts'], cutOff: cut?.['targets'] };
};

describe('the quorum that heals first', () => {
  test('is the planned one if it has a majority of the members', () => {
    const planned = { healed: [0, 1, 2, 5], cutOff: [3, 4] };
    expect(healedBy()).toEqual(planned);
    expect(healedBy([0, 1, 4])).toEqual(planned);
    expect(healedBy([3, 4], [1, 2, 3])).toEqual(planned);
  });

  test('is extended to a majority of the members, in a joint configuration of both lists', () => {
    expect(healedBy([3, 4])).toEqual({ healed: [0, 1, 2, 3, 4, 5], cutOff: undefined });
    const { healed, cutOff } = healedBy([
      [0, 1, 2],
      [2, 3, 4],
    ]) as { healed: number[]; cutOff: number[] };
    expect([...healed, ...cutOff].sort()).toEqual([0, 1, 2, 3, 4, 5]);
    expect(cutOff).toHaveLength(1);
  });

  test.each([
    [6, [0, 1, 2, 4, 5]],
    [7, [0, 1, 2, 5]],
  ])(
    'has a majority for a change at entry 7 that only a follower knows, with %i committed',
    (index, hosts) => {
      const factory = (ports: Ports): Process => {
        ports.emit({ kind: 'committed', index, term: 1, leading: false });
        if (ports.node === 2)
          ports.emit({ kind: 'membersChanged', since: 7, voters: [4], outgoing: [0, 1, 2], learners: [] });
        return naming([0, 1, 2])(ports);
      };
      const run = ran(plan, { faults: [restCutOff], factory, ...trustingProcesses });
      expect(run.of('healed')[0]?.['hosts']).toEqual(hosts);
    },
  );

  test('consists of servers; an observation with other members is refused', () => {
    for (const wrong of [undefined, [], [7], [0, 0], [[0], 1], 'n0']) {
      const run = ran(plan, { faults: [restCutOff], factory: naming(wrong) });
      expect(run.of('threw')[0]?.['message']).toMatch(/^TypeError: emit\(\{ kind: 'members' \}\) takes/);
    }
  });
});
