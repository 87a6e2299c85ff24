import { describe, expect, test } from 'vitest';
import type { ReplicaOptions } from '../replica/options.ts';
import { Stage } from './stage.test-support.ts';

/** Five nodes under a load of writes, with a read round in progress. */
function loaded(options: ReplicaOptions = {}): Stage {
  const stage = new Stage(5, options);
  stage.tick(0);
  stage.settle([]);
  for (let n = 0; n < 50; n += 1) stage.propose(0, `w${n}`);
  stage.read(0);
  return stage;
}

/** Counts the messages of reads until all are answered, without those of the earlier round. */
function messagesOfReads(stage: Stage): Record<string, number> {
  const counts: Record<string, number> = {};
  const already = new Set(stage.wires);
  const seen = new Set(already);
  for (let left = 1_000; left > 0 && stage.wires.length > 0; left -= 1) {
    const [wire] = stage.wires.splice(0, 1);
    stage.arrive(wire!);
    for (const id of stage.players.keys()) stage.persistAll(id);
    for (const sent of stage.wires) {
      if (seen.has(sent)) continue;
      seen.add(sent);
      counts[sent.message.type] = (counts[sent.message.type] ?? 0) + 1;
    }
  }
  return counts;
}

const answers = (stage: Stage): number =>
  stage.takeEvents().filter((line) => /to the client: reply \d+ at \d+: "/.test(line)).length;

describe('a hundred reads under load, on five nodes', () => {
  test('take one round of the leader: four heartbeats and their answers', () => {
    const stage = loaded();
    for (let n = 0; n < 100; n += 1) stage.read(0);
    const { heartbeat, heartbeatReply, readIndex } = messagesOfReads(stage);
    // Four more answers are those of the round that was under way.
    expect({ heartbeat, heartbeatReply: heartbeatReply! - 4, readIndex }).toEqual({
      heartbeat: 4,
      heartbeatReply: 4,
      readIndex: undefined,
    });
    expect(answers(stage)).toBe(101);
  });

  test('take one more request from a follower', () => {
    const stage = loaded();
    // The first read's question is on its way: the hundred share the next.
    stage.read(3);
    for (let n = 0; n < 100; n += 1) stage.read(3);
    const { heartbeat, heartbeatReply, readIndex, readIndexReply } = messagesOfReads(stage);
    // The question before the hundred's, and a round of its own, if it does not share the leader's, are not
    // theirs.
    expect(readIndex).toBe(1);
    expect(readIndexReply).toBe(2);
    expect(heartbeat).toBe(8);
    expect(heartbeatReply! - 4).toBe(8);
    expect(answers(stage)).toBe(102);
  });

  test('take no message while the leader has a lease', () => {
    const stage = loaded({ leaseReads: true });
    // The answers to the first round are the lease.
    stage.settle([]);
    const before = answers(stage);
    for (let n = 0; n < 100; n += 1) stage.read(0);
    expect(stage.wires).toEqual([]);
    expect({ before, now: answers(stage) }).toEqual({ before: 1, now: 100 });
  });
});
