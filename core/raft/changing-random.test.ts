/** Groups that change under random faults: lost, late and repeated messages, slow disks, crashes. */
import { expect, test } from 'vitest';
import { Table } from './cluster.test-support.ts';
import type { RaftRules } from './rules.ts';

const hosts = 6;

/** Numbers from a seed (mulberry32). */
function drawn(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (state + 0x6d2b79f5) | 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) % below;
  };
}

/**
 * Checks every step: one leader a term, and one entry at each committed index.
 * @returns a function that names what is wrong
 */
function check(): (table: Table) => string | null {
  const leaders: number[] = [];
  const committed: string[] = [];
  const seen = new Map<number, number>();
  return (table) => {
    for (const [id, node] of table.nodes.entries()) {
      if (node.role === 'leader' && (leaders[node.term] ??= id) !== id)
        return `two leaders in term ${node.term}`;
      // A restarted replica learns its commit index anew.
      for (
        let index = Math.min(seen.get(id) ?? 0, node.commitIndex) + 1;
        index <= node.commitIndex;
        index += 1
      ) {
        const { term, sum } = node.entryAt(index);
        if ((committed[index] ??= `${term}:${sum}`) !== `${term}:${sum}`) return `two entries at ${index}`;
      }
      seen.set(id, node.commitIndex);
    }
    return null;
  };
}

/** @param quality `apart`: the hosts that hear only each other, as bits */
function step(table: Table, draw: (below: number) => number, quality: { apart: number }): void {
  const id = draw(hosts);
  const node = table.node(id);
  const kind = draw(100);
  if (draw(80) === 0) quality.apart = draw(2) === 0 ? 0 : draw(1 << hosts);
  const sideOf = (host: number): number => (quality.apart >> host) & 1;
  if (kind < 55 && table.wires.length > 0) {
    const wire = table.wires[draw(Math.min(table.wires.length, 12))]!;
    if (draw(12) !== 0) table.wires.splice(table.wires.indexOf(wire), 1);
    if (sideOf(wire.from) === sideOf(wire.to) && draw(12) !== 0) table.send(wire.from, wire.to, wire.message);
  } else if (kind < 80) table.persist(id);
  else if (kind < 92) {
    const next = Math.min(...table.nodes.map((one) => one.nextDeadline()));
    table.now = Math.max(table.now, next);
    for (const [other, one] of table.nodes.entries())
      if (one.nextDeadline() <= table.now && draw(4) !== 0) table.wake(other, table.now);
  } else if (kind < 95) table.restart(id);
  else if (node.role === 'leader' && kind < 97) table.propose(id, `${id}:${node.lastIndex}`);
  else if (node.role === 'leader') {
    const voters = [...table.nodes.keys()].filter(() => draw(2) === 0);
    const learners = [...table.nodes.keys()].filter((one) => !voters.includes(one) && draw(5) === 0);
    const wish = { voters, learners, hosts: '' };
    if (node.changeRefusal(wish, node.members.since) === null)
      node.step(table.now, { kind: 'change', wish, withinUs: 400_000 });
    table.collect();
  }
}

/** All hosts are up and heard: the group must commit something new. */
function heal(table: Table): boolean {
  const before = Math.max(...table.nodes.map((node) => node.commitIndex));
  for (let rounds = 0; rounds < 200; rounds += 1) {
    table.settle();
    const leader = table.nodes.findIndex((node) => node.role === 'leader');
    if (leader >= 0 && table.node(leader).refusalOf(1, false) === null) table.propose(leader, 'after');
    table.settle();
    if (Math.max(...table.nodes.map((node) => node.commitIndex)) > before + 1) return true;
    table.now = Math.min(...table.nodes.map((node) => node.nextDeadline()));
    for (const [id, node] of table.nodes.entries())
      if (node.nextDeadline() <= table.now) table.wake(id, table.now);
  }
  return false;
}

/** @returns what went wrong, or how often the members changed */
function play(seed: number, rules: Partial<RaftRules> = {}): string | number {
  const draw = drawn(seed);
  const table = new Table({ voters: 3, spare: hosts - 3, rules });
  const wrong = check();
  const quality = { apart: 0 };
  for (let steps = 0; steps < 1_500; steps += 1) {
    step(table, draw, quality);
    const what = wrong(table);
    if (what !== null) return what;
  }
  if (!heal(table)) return 'it does not go on';
  return (
    wrong(table) ?? table.observed.filter(({ observation }) => observation.kind === 'membersChanged').length
  );
}

test('a group that changes stays safe, and goes on when the faults end', () => {
  const ends = Array.from({ length: 300 }, (_, i) => play(i + 1));
  expect(ends.filter((end) => typeof end === 'string')).toEqual([]);
  expect(ends.reduce((sum: number, changes) => sum + Number(changes), 0)).toBeGreaterThan(5_000);
});

test.each([
  ['new voters decide before the old ones agree', { changeIsJoint: () => false }],
  ['a change begins before the last one is committed', { mayAppendMembers: () => true }],
])('random faults find it if %s', (_, rules) => {
  const seeds = Array.from({ length: 300 }, (_, i) => i + 1);
  expect(seeds.some((seed) => typeof attempt(() => play(seed, rules)) === 'string')).toBe(true);
});

/** An invariant of the core may notice first. */
function attempt(run: () => string | number): string | number {
  try {
    return run();
  } catch (error) {
    return (error as Error).message;
  }
}
