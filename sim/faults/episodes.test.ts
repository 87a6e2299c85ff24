import { describe, expect, test } from 'vitest';
import { crash, episode, faultOf, mute, pause, planOf, ran, worldOf } from '../chatter.test-support.ts';
import type { Fault } from './faults.ts';
import type { Episode, Resolution, WorldPlan } from '../plan.ts';

function planWith(...episodes: Episode[]): WorldPlan {
  return planOf({ episodes });
}

describe('a crash', () => {
  test('stops the process for its duration; the process then boots with the next number', () => {
    const run = ran(planWith(episode({ fault: 'crash' })));
    expect(run.of('crashed')).toMatchObject([{ node: 0, at: 200_000, power: true }]);
    expect(run.of('started', 0)).toMatchObject([
      { boot: 1, at: 0 },
      { boot: 2, at: 500_000 },
    ]);
    expect(run.of('woke', 0).filter((o) => o.at > 200_000 && o.at < 500_000)).toEqual([]);
    expect(run.world.fired).toEqual({ crash: 1, pause: 0, mute: 0 });
    expect(run.world.resolutions).toEqual([]);
  });

  test('by two overlapping episodes ends when both have ended', () => {
    const run = ran(
      planWith(
        episode({ fault: 'crash' }),
        episode({ id: 2, fault: 'crash', when: { atUs: 400_000 }, durationUs: 300_000 }),
      ),
    );
    expect(run.of('started', 0).map((o) => o.at)).toEqual([0, 700_000]);
    expect(run.world.stats.crashes).toBe(1);
  });

  test('during an fsync hits a host with one in flight', () => {
    const aimed = episode({
      fault: 'crash',
      when: { match: { on: 'fsync' }, nth: 40, afterUs: 100_000, delayUs: 50 },
      target: { select: 'matched' },
    });
    const run = ran(planWith(aimed));
    const fsyncs = run.of('fsyncStarted').filter((o) => o.at >= 100_000);
    expect(run.of('crashed')).toMatchObject([{ node: fsyncs[39]?.node, at: (fsyncs[39]?.at ?? 0) + 50 }]);
    expect(run.world.stats.crashesInFsync).toBe(1);
    expect(run.world.resolutions).toEqual([
      { episode: 1, atUs: (fsyncs[39]?.at ?? 0) + 50, hosts: [fsyncs[39]?.node] },
    ]);
  });
});

test.each([
  [[1], 1],
  [[0, 2], 0],
])('a fault that chooses host 1 and is confined to %j starts %i times', (among, times) => {
  const when = { match: { on: 'fsync', host: 1 }, nth: 1, afterUs: 0, delayUs: 0 } as const;
  const run = ran(planWith(episode({ fault: 'crash', when, target: { select: 'matched', among } })));
  expect([run.of('crashed').length, run.world.fired['crash']]).toEqual([times, times]);
});

describe('an episode with until', () => {
  /** Host 1 wakes about every 10 ms, and so do the others. */
  const afterWaking = (delayUs: number) =>
    episode({
      fault: 'pause',
      when: { match: { on: 'observation', kind: 'woke', host: 1 }, nth: 5, afterUs: 0, delayUs },
      until: 'woke',
      target: { select: 'matched' },
    });

  test('ends at the next such observation, which its resolution records', () => {
    const run = ran(planWith(afterWaking(1)));
    const [{ atUs, endUs }] = run.world.resolutions as [Resolution];
    expect(endUs).toBe(run.of('woke').find(({ at }) => at > atUs)!.at + 1);
    expect(run.of('resumed')).toMatchObject([{ node: 1, at: endUs }]);
  });

  test('never starts if that comes during its delay', () => {
    const run = ran(planWith(afterWaking(50_000)));
    expect([run.of('paused'), run.world.resolutions]).toMatchObject([[], [{ hosts: [] }]]);
  });
});

describe('a pause', () => {
  test('delays inputs in order, while clocks and disk go on', () => {
    const run = ran(planWith(episode({ fault: 'pause' })));
    const heard = run.of('heard', 0);
    expect(heard.filter((o) => o.at > 200_000 && o.at < 500_000)).toEqual([]);
    const after = heard.filter((o) => o.at === 500_000);
    expect(after.length).toBeGreaterThan(40);
    const from1 = after.filter((o) => o['from'] === 1).map((o) => o['n'] as number);
    expect(from1.filter((n, i) => i > 0 && n < (from1[i - 1] as number)).length).toBeLessThan(6);
    // A timer that was due during the pause fires once, at its end.
    expect(run.of('woke', 0).filter((o) => o.at >= 200_000 && o.at < 505_000)).toMatchObject([
      { at: 500_000 },
    ]);
    expect(run.of('paused', 0)).toHaveLength(1);
    expect(run.of('resumed', 0)).toHaveLength(1);
  });

  test('continues after a crash during it: the host boots at its end', () => {
    const run = ran(
      planWith(
        episode({ fault: 'pause', when: { atUs: 100_000 }, durationUs: 600_000 }),
        episode({ id: 2, fault: 'crash', durationUs: 100_000 }),
      ),
    );
    expect(run.of('started', 0).map((o) => o.at)).toEqual([0, 700_000]);
  });
});

describe('a stall of fsyncs', () => {
  const stall = faultOf(
    'stall',
    (control, hosts, { durationUs }) => hosts.forEach((host) => control.stallFsync(host, durationUs)),
    () => undefined,
  );

  test('delays the fsync in flight that triggered it', () => {
    const aimed = episode({
      fault: 'stall',
      when: { match: { on: 'fsync', host: 0 }, nth: 5, afterUs: 100_000, delayUs: 50 },
      target: { select: 'matched' },
    });
    const run = ran(planWith(aimed), { faults: [stall] });
    const fsyncs = run.of('fsyncStarted', 0).filter((o) => o.at >= 100_000);
    const from = (fsyncs[4]?.at ?? 0) + 50;
    const durable = run.of('durable', 0).map((o) => o.at);
    expect(durable.filter((at) => at > from && at < from + 300_000)).toEqual([]);
    expect(durable).toContain(from + 300_000);
    expect(run.of('durable', 0).length).toBeGreaterThan(run.of('fsyncStarted', 0).length - 3);
  });

  test('ends when its host is healed', () => {
    const phases = { faultPhaseUs: 500_000, quorumUs: 250_000, allUs: 250_000, quorum: [0, 1] };
    const target = { hosts: [0, 2] };
    const run = ran(
      planOf({ phases, episodes: [episode({ fault: 'stall', target, durationUs: 9_000_000 })] }),
      {
        faults: [stall],
      },
    );
    const next = (node: number): number => run.of('durable', node).find((o) => o.at > 210_000)?.at ?? 0;
    expect([0, 2].map(next)).toEqual([500_000, 750_000]);
  });
});

describe('a cut', () => {
  test('loses messages in one direction, except those in flight', () => {
    const run = ran(planWith(episode({ fault: 'mute' })));
    const from0 = run.of('heard', 1).filter((o) => o['from'] === 0);
    expect(from0.filter((o) => o.at > 226_000 && o.at < 500_000)).toEqual([]);
    expect(run.of('heard', 0).filter((o) => o.at > 226_000 && o.at < 500_000).length).toBeGreaterThan(30);
    expect(run.of('heard', 1).filter((o) => o['from'] === 0 && o.at > 500_000).length).toBeGreaterThan(30);
  });
});

describe('a target', () => {
  const selectors = (answer: readonly number[]) => ({ resolve: () => answer });
  const aimed = episode({ fault: 'crash', target: { select: 'leader' } });

  test('that a selector finds is recorded; without one the fault does not fire', () => {
    const found = ran(planWith(aimed), { selectors: selectors([2]) });
    expect(found.of('faultStarted')).toMatchObject([{ episode: 1, fault: 'crash', targets: [2] }]);
    expect(found.world.resolutions).toEqual([{ episode: 1, atUs: 200_000, hosts: [2] }]);
    const nobody = ran(planWith(aimed), { selectors: selectors([]) });
    expect(nobody.world.fired).toEqual({ crash: 0, pause: 0, mute: 0 });
    expect(nobody.of('faultStarted')).toEqual([]);
    expect(nobody.world.resolutions).toEqual([{ episode: 1, atUs: 200_000, hosts: [] }]);
  });

  test('that was not found stays unfound in a replay', () => {
    const resolutions = [{ episode: 1, atUs: 200_000, hosts: [] }];
    const pinned = ran(planWith(aimed), { selectors: selectors([2]), resolutions });
    expect(pinned.of('crashed')).toEqual([]);
    expect(pinned.world.resolutions).toEqual(resolutions);
  });

  test('that is recorded is hit again, whatever the selector finds now', () => {
    const pinned = ran(planWith(aimed), {
      selectors: selectors([2]),
      resolutions: [{ episode: 1, atUs: 200_000, hosts: [1] }],
    });
    expect(pinned.of('crashed').map((o) => o.node)).toEqual([1]);
  });
});

describe('a recorded trigger', () => {
  const aimed = (delayUs: number, nth: number): Episode =>
    episode({
      fault: 'crash',
      when: { match: { on: 'observation', kind: 'heard' }, nth, afterUs: 0, delayUs },
      target: { select: 'matched' },
    });

  test.each([0, 1_000])('gives the same hash as the original trigger (delay %i)', (delayUs) => {
    const first = ran(planWith(aimed(delayUs, 33)));
    const again = ran(planWith(aimed(delayUs, 33)), { resolutions: first.world.resolutions });
    expect(first.world.resolutions).toHaveLength(1);
    expect(again.world.hash).toBe(first.world.hash);
    expect(again.world.checkpoints).toEqual(first.world.checkpoints);
  });

  test('starts at its recorded instant, even if the trigger would now fire at another', () => {
    const resolutions: Resolution[] = [{ episode: 1, atUs: 321_000, hosts: [1] }];
    for (const nth of [5, 1_000_000]) {
      const run = ran(planWith(aimed(0, nth)), { resolutions });
      expect(run.of('crashed')).toMatchObject([{ node: 1, at: 321_000 }]);
      expect(run.world.resolutions).toEqual(resolutions);
    }
  });

  test('that did not fire before the healing does not fire in a replay', () => {
    const phases = { faultPhaseUs: 600_000, quorumUs: 0, allUs: 400_000, quorum: [] };
    const planOfNth = (nth: number): WorldPlan => planOf({ phases, episodes: [aimed(0, nth)] });
    const first = ran(planOfNth(1_000_000));
    expect(first.world.resolutions).toEqual([{ episode: 1, atUs: 600_000, hosts: [] }]);
    const again = ran(planOfNth(5), { resolutions: first.world.resolutions });
    expect(again.of('crashed')).toEqual([]);
    expect(again.world.hash).toBe(first.world.hash);
    expect(again.world.resolutions).toEqual(first.world.resolutions);
  });

  test('counts only servers, unless it names a host', () => {
    const plan = planOf({ clients: 1, episodes: [aimed(0, 1)] });
    const quietServers = { receive() {}, wake() {} };
    const talkative = (node: number) => (ports: { node: number; emit(o: { kind: string }): void }) => {
      if (ports.node === node) ports.emit({ kind: 'heard' });
      return quietServers;
    };
    expect(ran(plan, { factory: talkative(3) }).of('crashed')).toEqual([]);
    expect(
      ran(plan, { factory: talkative(2) })
        .of('crashed')
        .map((o) => o.node),
    ).toEqual([2]);
  });
});

describe('an inner rhythm', () => {
  test('ticks while the episode lasts', () => {
    const ticks: number[] = [];
    const flapping: Fault = {
      ...faultOf(
        'flapping',
        () => undefined,
        () => undefined,
      ),
      tickEveryUs: 100_000,
      tick: (control, _hosts, _episode, n) => ticks.push(n, control.nowUs()),
    };
    ran(planWith(episode({ fault: 'flapping', durationUs: 250_000 })), { faults: [flapping] });
    expect(ticks).toEqual([1, 300_000, 2, 400_000]);
  });
});

describe('healing', () => {
  const phases = { faultPhaseUs: 1_000_000, quorumUs: 1_000_000, allUs: 1_000_000, quorum: [0, 1] };
  const forever = 10_000_000;

  test('heals the quorum and its links first, and everything else later', () => {
    const drifting = faultOf(
      'drift',
      (control, hosts) => hosts.forEach((host) => control.drift(host, 7_000)),
      (control, hosts) => hosts.forEach((host) => control.drift(host, -7_000)),
    );
    const run = ran(
      planOf({
        phases,
        episodes: [
          episode({ id: 1, fault: 'crash', target: { hosts: [1, 2] }, durationUs: forever }),
          episode({ id: 2, fault: 'mute', target: { hosts: [0] }, durationUs: forever }),
          episode({
            id: 3,
            fault: 'pause',
            target: { hosts: [0] },
            durationUs: forever,
            when: { atUs: 900_000 },
          }),
          episode({ id: 4, fault: 'drift', target: { hosts: [0] }, durationUs: forever }),
          episode({ id: 5, fault: 'crash', when: { atUs: 1_500_000 } }),
          episode({
            id: 6,
            fault: 'crash',
            when: { match: { on: 'send' }, nth: 1, afterUs: 1_100_000, delayUs: 0 },
            target: { select: 'matched' },
          }),
        ],
      }),
      { faults: [crash, pause, mute, drifting] },
    );
    expect(run.of('healed')).toMatchObject([
      { at: 1_000_000, phase: 'quorum', hosts: [0, 1] },
      { at: 2_000_000, phase: 'all', hosts: [0, 1, 2] },
    ]);
    expect(run.of('started', 1).map((o) => o.at)).toEqual([0, 1_000_000]);
    expect(run.of('started', 2).map((o) => o.at)).toEqual([0, 2_000_000]);
    expect(run.of('resumed', 0)).toMatchObject([{ at: 1_000_000 }]);
    // The link 0 > 1 works after the first healing, 0 > 2 after the second.
    const heard = (node: number, from: number, to: number): number =>
      run.of('heard', node).filter((o) => o['from'] === 0 && o.at > from && o.at < to).length;
    expect(heard(1, 230_000, 1_000_000)).toBe(0);
    expect(heard(1, 1_000_000, 2_000_000)).toBeGreaterThan(80);
    expect(heard(2, 230_000, 2_000_000)).toBe(0);
    expect(heard(2, 2_000_000, 3_000_000)).toBeGreaterThan(80);
    // No episode starts after the healing, and every started one has ended.
    expect(run.of('crashed').map((o) => o.at)).toEqual([200_000, 200_000]);
    expect(run.of('faultEnded').map((o) => o['episode'])).toEqual([2, 3, 4, 1]);
  });

  test('reports the end of a fault when its last host is healed', () => {
    const crashed = (id: number, ...hosts: number[]): Episode =>
      episode({ id, fault: 'crash', target: { hosts }, durationUs: forever });
    const run = ran(planOf({ phases, episodes: [crashed(1, 0, 1), crashed(2, 1, 2), crashed(3, 2)] }));
    expect(run.of('faultEnded').map((o) => [o['episode'], o.at])).toEqual([
      [1, 1_000_000],
      [2, 2_000_000],
      [3, 2_000_000],
    ]);
  });

  test('ends an episode only once', () => {
    const { world, of } = worldOf(
      planOf({ phases, episodes: [episode({ fault: 'mute', durationUs: 1_200_000 })] }),
    );
    world.run();
    expect(of('faultEnded')).toMatchObject([{ at: 1_000_000 }]);
  });
});
