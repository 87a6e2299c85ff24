import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { episode, faultOf } from '../chatter.test-support.ts';
import { PIECE_MAX, WINDOW } from './outgoing.ts';
import { endOf } from './segment.ts';
import type { Segment } from './segment.ts';
import { talk } from './talkers.test-support.ts';
import type { Script } from './talkers.test-support.ts';

const S = 1_000_000;
const writes = (length: number, rest: Partial<Script> = {}): Script => ({
  writes: [{ atUs: 0, length }],
  endsAtUs: 100,
  ...rest,
});

/** Stops the process, but not its machine. */
const kill = faultOf(
  'kill',
  (control, hosts) => hosts.forEach((host) => control.crash(host, false)),
  (control, hosts) => hosts.forEach((host) => control.restart(host)),
);
const slow = faultOf(
  'slow',
  (control, hosts) => hosts.forEach((host) => control.degradeLink(host, 1 - host, { delayUs: 400_000 })),
  (control, hosts) => hosts.forEach((host) => control.degradeLink(host, 1 - host, { delayUs: -400_000 })),
);
const down = (host: number, atUs: number, durationUs: number, fault = 'crash') =>
  episode({ fault, when: { atUs }, durationUs, target: { hosts: [host] } });

/** The largest number of bytes in flight: sent, but not yet acknowledged. */
function mostOnItsWay(segments: readonly Segment[]): number {
  const acknowledged = new Map<number, number>();
  let most = 0;
  for (const segment of segments) {
    if (segment.type !== 'data') continue;
    const known = acknowledged.get(segment.from);
    if (known !== undefined) most = Math.max(most, endOf(segment) - known);
    acknowledged.set(segment.to, Math.max(acknowledged.get(segment.to) ?? 0, segment.ack));
  }
  return most;
}

describe('a connection', () => {
  test('carries data in both directions, and ends when both sides have ended', () => {
    const { ends, timersLeft, openLeft } = talk([writes(100_000), writes(5)]);
    expect(ends).toMatchObject([
      [{ received: 5, isWhole: true, peerEnded: true, closed: null }],
      [{ received: 100_000, isWhole: true, peerEnded: true, closed: null }],
    ]);
    expect([timersLeft, openLeft]).toEqual([0, 0]);
  });

  test('carries data in one direction after the other has ended', () => {
    const late = { writes: [{ atUs: 5 * S, length: 70_000 }], endsAtUs: 6 * S };
    const { ends } = talk([writes(10), late]);
    expect(ends).toMatchObject([[{ received: 70_000, closed: null }], [{ received: 10, closed: null }]]);
  });

  test('waits while the window of the peer is full, and continues when the peer reads', () => {
    const network = { lossPpm: 200_000 };
    for (const seed of [1, 2, 3]) {
      const { ends, segments } = talk([writes(3 * WINDOW), writes(1, { readsFromUs: 100 * S })], {
        seed,
        network,
      });
      const stopped = segments.slice(
        0,
        segments.findIndex(({ type }) => type === 'probe'),
      );
      const toServer = stopped.filter(({ to, type }) => to === 80 && type === 'data');
      expect(Math.max(...toServer.map(endOf))).toBeLessThan(WINDOW + PIECE_MAX);
      expect(ends[1]).toMatchObject([{ received: 3 * WINDOW, isWhole: true, closed: null }]);
    }
  });

  test('is reset if the peer closes it with unread data, and otherwise not', () => {
    const closes = (readsFromUs: number) => writes(0, { endsAtUs: null, readsFromUs, closesAtUs: 2 * S });
    expect(talk([writes(9, { endsAtUs: 5 * S }), closes(3 * S)]).ends[0]).toMatchObject([
      { closed: 'reset' },
    ]);
    expect(talk([writes(9, { endsAtUs: 5 * S }), closes(1 * S)]).ends[0]).toMatchObject([{ closed: null }]);
  });

  test('is reset when the peer resets it, or has restarted and does not know it', () => {
    const later = { writes: [{ atUs: 4 * S, length: 1 }], endsAtUs: 5 * S };
    const resets = talk([later, writes(9, { resetsAtUs: 1 * S })]);
    expect(resets.ends[0]).toMatchObject([{ received: 9, closed: 'reset' }]);
    const forgets = talk([later, writes(9, { endsAtUs: 9 * S })], { episodes: [down(1, 1 * S, 1 * S)] });
    expect(forgets.ends[0]).toMatchObject([{ received: 9, closed: 'reset' }]);
  });

  test('is refused if no process listens, and fails after two minutes if the host is silent', () => {
    expect(talk([writes(1, { port: 81 }), writes(1)]).ends).toMatchObject([[{ closed: 'refused' }], []]);
    const away = talk([writes(1), writes(1)], { episodes: [down(1, 0, 19 * S, 'mute')], lastsUs: 200 * S });
    expect(away.ends[0]).toMatchObject([{ closed: null }]);
    const silent = talk([writes(1), writes(1)], { network: { lossPpm: 1_000_000 }, lastsUs: 120 * S });
    expect(silent.ends[0]).toMatchObject([{ connected: 0, closed: 'timed-out' }]);
  });

  test('detects a restarted peer while idle only with keep-alive', () => {
    const waits = { writes: [], endsAtUs: null };
    const away = { episodes: [down(1, 1 * S, 5 * S)] };
    expect(talk([waits, waits], away).ends[0]).toMatchObject([{ closed: undefined }]);
    const asks = { ...waits, keepAliveUs: 2 * S };
    expect(talk([asks, waits], away).ends[0]).toMatchObject([{ closed: 'reset' }]);
    const gone = { episodes: [down(1, 1 * S, 18 * S)] };
    expect(talk([asks, waits], gone).ends[0]).toMatchObject([{ closed: 'timed-out' }]);
    const calm = talk([{ ...asks, endsAtUs: 100 * S }, waits]);
    expect(calm.ends[0]).toMatchObject([{ closed: null }]);
    expect(calm.timersLeft).toBe(0);
  });

  test('ends if the process of its peer is killed, even if the network loses the end', () => {
    const waits = writes(9, { endsAtUs: null });
    for (let seed = 1; seed <= 10; seed += 1) {
      // The process runs again before the end of the connection has arrived.
      const killed = { seed, faults: [kill], episodes: [down(1, 9 * S, 1_000, 'kill')] };
      const { ends, openLeft } = talk([waits, waits], { ...killed, network: { lossPpm: 300_000 } });
      expect(ends).toMatchObject([[{ received: 9, peerEnded: true }], [{ closed: 'killed' }]]);
      expect(openLeft).toBe(0);
    }
  });

  test('is refused at once if only the process of the host is down', () => {
    const killed = { faults: [kill], episodes: [down(1, 0, 19 * S, 'kill')] };
    const { ends, segments } = talk([writes(1), writes(1)], killed);
    expect(ends[0]).toMatchObject([{ closed: 'refused' }]);
    expect(segments.map(({ type }) => type)).toEqual(['connect', 'reset']);
  });

  test('waits if the host of a killed process then loses its power', () => {
    const episodes = [down(1, 0, 19 * S, 'kill'), { ...down(1, 100, 18 * S, 'crash'), id: 2 }];
    const { ends, segments } = talk([writes(1), writes(1)], { faults: [kill], episodes });
    expect(ends[0]).toMatchObject([{ connected: 1, closed: null }]);
    expect(segments.map(({ type }) => type)).not.toContain('reset');
  });

  test('is reset if it sends to a process that was killed', () => {
    const killed = { faults: [kill], episodes: [down(1, 1 * S, 19 * S, 'kill')] };
    const later = { writes: [{ atUs: 4 * S, length: 1 }], endsAtUs: 5 * S };
    const { ends } = talk([later, writes(0, { endsAtUs: null })], killed);
    expect(ends[0]).toMatchObject([{ peerEnded: true, closed: 'reset' }]);
  });

  test('is accepted once, even if the request is duplicated', () => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const doubled = { duplicationPpm: 900_000, reorderPpm: 500_000, reorderMaxUs: 2 * S };
      const { ends } = talk([writes(9), writes(9)], { seed, network: doubled });
      expect(ends).toMatchObject([[{ closed: null }], [{ connected: 1, received: 9, closed: null }]]);
    }
  });
});

const times = fc.integer({ min: 0, max: 10 * S });
const scripts = fc.record({
  writes: fc.array(fc.record({ atUs: times, length: fc.integer({ min: 1, max: 150_000 }) }), {
    maxLength: 6,
  }),
  endsAtUs: times,
});
const rates = fc.integer({ min: 0, max: 300_000 });
const qualities = fc.record({
  seed: fc.integer({ min: 1, max: 1_000_000 }),
  network: fc.record({ lossPpm: rates, duplicationPpm: rates, reorderPpm: rates }),
  episodes: fc
    .array(
      fc.record({
        fault: fc.constantFrom('crash', 'kill', 'mute', 'pause', 'slow'),
        atUs: times,
        durationUs: fc.integer({ min: 1_000, max: 5 * S }),
        host: fc.integer({ min: 0, max: 1 }),
      }),
      { maxLength: 3 },
    )
    .map((drawn) =>
      drawn.map(({ fault, atUs, durationUs, host }, i) => ({
        ...down(host, atUs, durationUs, fault),
        id: i + 1,
      })),
    ),
});

test('under all network faults data arrives in order and complete, or both ends are told', async () => {
  await fc.assert(
    fc.property(scripts, scripts, qualities, (client, server, quality) => {
      const { ends, segments, timersLeft, openLeft } = talk([client, server], {
        ...quality,
        faults: [kill, slow],
      });
      const all = ends.flat();
      expect(all.every(({ isWhole }) => isWhole)).toBe(true);
      const [[asked], [answered]] = ends as [[(typeof all)[0]], [(typeof all)[0]?]];
      if (asked.closed === null && answered?.closed !== 'killed')
        expect(answered).toMatchObject({ received: asked.written, peerEnded: true });
      if (answered?.closed === null && asked.closed !== 'killed')
        expect(asked).toMatchObject({ received: answered.written, peerEnded: true });
      expect(mostOnItsWay(segments)).toBeLessThanOrEqual(WINDOW + PIECE_MAX);
      expect(timersLeft).toBe(0);
      // An end that only reads never notices that its peer lost power, as on Linux.
      if (quality.episodes.some(({ fault }) => fault === 'crash' || fault === 'kill')) return;
      expect(openLeft).toBe(0);
      // All attempts to connect may get lost.
      if (asked.connected > 0) expect(all.map(({ closed }) => closed)).toEqual([null, null]);
    }),
    { numRuns: 50 },
  );
});
