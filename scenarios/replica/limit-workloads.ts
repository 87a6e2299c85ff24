/**
 * Clients that take as much of one thing as they can. Each workload goes a little beyond a limit, and frees
 * something now and then, so that a run passes the limit often. It hurries until the limit is reached.
 */
import type { Words } from '../../sim/random/distributions.ts';
import { LAST_CREATION, LAST_TOKEN } from '../engine/author/last-read.ts';
import type { PlannedOperation, Workload } from '../engine/author/scenario.ts';
import { operationsMax } from '../engine/author/workload.ts';

/** An open loop. @param next makes an operation, and says how long its client waits before */
function openLoop(next: (client: number, random: Words, at: number) => PlannedOperation): Workload {
  return {
    draw({ client, totalUs, random }) {
      const operations: PlannedOperation[] = [];
      const most = operationsMax(totalUs);
      for (let spentUs = 0; spentUs < totalUs && operations.length < most;) {
        const operation = next(client, random, operations.length);
        operations.push(operation);
        spentUs += operation.waitUs;
      }
      return { mode: 'open', operations };
    },
  };
}

/**
 * Holds up to 180 locks of its own, and acquires one of them again and again. Two such clients want more than
 * a group allows.
 */
export function manyLocks(): Workload {
  return openLoop((client, random, at) => {
    const lock = `own${client}-${random.below(8) === 0 ? 0 : at % 180}`;
    const waitUs = at < 250 ? random.between(5_000, 25_000) : random.between(20_000, 100_000);
    const op =
      random.below(10) === 0
        ? { f: 'release', lock, holder: 'h', token: LAST_TOKEN }
        : { f: 'acquire', lock, holder: 'h', waitUs: 0, ttlUs: 20_000_000 };
    return { waitUs, op };
  });
}

/** Bursts of requests for three locks, more than fit into the window of a session. */
export function crowds(): Workload {
  const burst = 130;
  return openLoop((client, random, at) => ({
    waitUs: at % burst === 0 ? random.between(3_000_000, 6_000_000) : 500,
    op: {
      f: 'acquire',
      lock: `busy${at % 3}`,
      holder: `h${client}-${at}`,
      waitUs: random.between(1_000_000, 3_000_000),
      ttlUs: 1_000_000,
    },
  }));
}

/** Creates barriers, and registers participants at the first one. */
export function manyMembers(): Workload {
  return openLoop((client, random, at) => {
    const waitUs = at < 700 ? random.between(2_000, 12_000) : random.between(20_000, 80_000);
    const of = { barrier: 'hall', creation: LAST_CREATION };
    if (at % 100 === 0) return { waitUs, op: { f: 'createBarrier', barrier: 'hall' } };
    if (random.below(5) === 0) {
      const barrier = `room${random.below(80)}`;
      const op =
        random.below(8) === 0 ? { f: 'destroyBarrier', creation: LAST_CREATION } : { f: 'createBarrier' };
      return { waitUs, op: { ...op, barrier } };
    }
    const f = random.below(12) === 0 ? 'deregister' : 'register';
    return { waitUs, op: { f, ...of, participant: `p${client}-${random.below(400)}` } };
  });
}

/**
 * Writes concurrent values under many names, at times with a name or a value of the greatest length, or one
 * byte more.
 */
export function manyWriters(): Workload {
  return openLoop((client, random, at) => {
    const waitUs = random.between(10_000, 60_000);
    const value = client * 1_000_000 + at + 1;
    const more = random.below(2);
    switch (random.below(200)) {
      case 0:
        return { waitUs, op: { f: 'put', key: 'k'.repeat(256 + more), value } };
      case 1:
        return { waitUs, op: { f: 'put', key: 'long', value: `${value}`.padEnd(131_072 + more, '.') } };
      default: {
        const key = random.below(2) === 0 ? 'app:0' : 'max:0';
        return { waitUs, op: { f: 'putSiblings', key, actor: `a${random.below(90)}`, value } };
      }
    }
  });
}

/** Writes one new key after the other, and deletes some once it has written `count`. */
export function manyKeys(count: number): Workload {
  return openLoop((client, random, at) => {
    const waitUs = at < count ? random.between(500, 1_500) : random.between(20_000, 60_000);
    const isDelete = at > count && random.below(3) === 0;
    const key = `${client}-${isDelete ? random.below(count) : at}`;
    return {
      waitUs,
      op: isDelete ? { f: 'delete', key } : { f: 'put', key, value: client * 1_000_000 + at + 1 },
    };
  });
}
