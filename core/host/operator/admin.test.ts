/** Real replicas, as their operator sees them. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { waitMs } from '../../../dev/build/time-limits.ts';
import { createMachine } from '../../machine/machine.ts';
import { machineRules } from '../../machine/rules.ts';
import type { HostOptions, RunningReplica } from '../index.ts';
import { freePorts, logOf, RealGroup } from '../real-group.test-support.ts';
import { groupStatus } from './group-status.ts';
import { decodeAdmin, encodeAdmin } from './messages.ts';
import type { AdminMessage } from './messages.ts';

let group: RealGroup;
let spare: string;
beforeEach(async () => {
  const [port, ...ports] = await freePorts(4);
  group = RealGroup.at(ports);
  spare = `127.0.0.1:${port}`;
});
afterEach(() => group.end());

const statusFrom = (address: string) =>
  groupStatus({ peers: [address], cluster: group.cluster, timeoutMs: waitMs });
const others = ({ id }: RunningReplica): RunningReplica[] => group.running.filter((one) => one.id !== id);

describe('a removed replica', () => {
  test('ends after it has answered, if it led, and refuses to start again', async () => {
    await group.startAll();
    const leader = await group.leader();
    const client = group.client();
    expect((await client.changeMembers({ remove: [leader.id] })).members).toHaveLength(2);
    expect(await leader.stopped).toMatchObject({ code: 'REMOVED' });
    await group.stop(leader);
    await client.put('a', 1);
    await expect(group.start(leader.id)).rejects.toThrow(/REMOVED: .* Do not start it again/);
  });

  test('ends if it was down during the change, or only a learner', async () => {
    const all = await group.startAll();
    const client = group.client();
    const joining = group.join(spare);
    await client.changeMembers({ addLearners: [spare] });
    const learner = await joining;
    await expect.poll(() => learner.status().role).toBe('learner');
    await group.stop(all[2]!);
    await client.changeMembers({ remove: [2, learner.id] });
    const ended = await Promise.all([learner.stopped, (await group.start(2)).stopped]);
    expect(ended.map(({ code }) => code)).toEqual(['REMOVED', 'REMOVED']);
  });
});

describe('a state that differs', () => {
  /** This replica's machine ignores the writes of one key. */
  const forgetful: Partial<HostOptions> = {
    replica: {
      machine: (number) => {
        const machine = createMachine(machineRules, number);
        const apply = machine.apply.bind(machine);
        machine.apply = (index, command, effects) =>
          machine.describe(command).includes('forgotten')
            ? { reply: null, session: 0, repeated: false }
            : apply(index, command, effects);
        return machine;
      },
    },
  };

  test('raises an alarm without a majority, and stops the minority once there is one', async () => {
    const [good, bad] = await Promise.all([group.start(0), group.start(1, forgetful)]);
    const client = group.client();
    await client.transfer(0);
    await client.execute({ f: 'put', key: 'forgotten', value: 1 });
    await group.noticed(/n0: alarm STATE_DIFFERS: .* replica 0 has \w{8}, replica 1 has \w{8}/);
    await group.noticed(/n1: alarm STATE_DIFFERS/);
    expect(await statusFrom(good.address)).toMatchObject({
      health: 'alarm',
      alarms: [expect.stringMatching('STATE_DIFFERS')],
    });
    expect(await good.whyNotReady()).toMatch('STATE_DIFFERS');

    await group.start(2);
    expect(await bad.stopped).toMatchObject({ code: 'STATE_DIFFERS' });
    await group.noticed(/n0: the alarm is over/);
    await group.stop(bad);
    await expect(group.start(1)).rejects.toThrow(/STATE_DIFFERS: .* Keep the folder/);
    expect((await client.get('forgotten')).value).toBe(1);
  });

  test('is not seen in snapshots, restarts and a change of members', async () => {
    const often = { replica: { snapshotEveryEntries: 20, entriesKeptBehindSnapshot: 2 } };
    const all = await group.startAll(often);
    const client = group.client();
    const write = (from: number) =>
      Promise.all(Array.from({ length: 40 }, (_, i) => client.put(`k${i}`, from + i)));
    await write(0);
    await group.observes(all[2]!, 'snapshotTaken');
    await group.stop(all[2]!);
    // A log is compacted some time after its writes were acknowledged. Until then, a leader sends entries.
    const missed = logOf(all[2]!).last + 1;
    do await write(100);
    while (group.running.some((replica) => logOf(replica).base <= missed));
    const restoredFrom: unknown[] = [];
    await group.start(2, {
      ...often,
      onObservation: (seen) => seen.kind === 'snapshotRestored' && restoredFrom.push(seen.from),
    });
    const joining = group.join(spare);
    await Promise.all([client.changeMembers({ add: [spare] }), joining, write(200)]);
    await expect.poll(() => restoredFrom.slice(0, 2)).toEqual(['disk', 'leader']);
    // The removal takes several rounds of comparisons.
    await client.changeMembers({ remove: [0] });
    expect((await all[0]!.stopped).code).toBe('REMOVED');
    await expect.poll(async () => (await statusFrom(spare)).health).toBe('healthy');
    expect(group.notices.join('\n')).not.toContain('STATE_DIFFERS');
  });
});

test('status and the log follow a group that loses its quorum and regains it', async () => {
  const levels = new Map<string, string>();
  await group.startAll({ onLog: (level, line) => levels.set(line.replace(/[:\d].*/, '').trim(), level) });
  await group.client().put('a', 1);
  const leader = await group.leader();
  const [first, second] = others(leader) as [RunningReplica, RunningReplica];
  await expect.poll(async () => (await statusFrom(first.address)).health).toBe('healthy');

  await group.stop(first);
  await expect
    .poll(() => statusFrom(second.address))
    .toMatchObject({
      health: 'degraded',
      quorum: true,
      voters: { all: 3, reachable: 2, needed: 2 },
    });
  const replicas = async () => (await statusFrom(second.address)).replicas;
  expect((await replicas())[first.id]).toMatchObject({
    role: 'unreachable',
    address: first.address,
    digest: null,
  });
  await expect.poll(replicas).toSatisfy((all) => all[second.id].digest === all[leader.id].digest);

  await group.stop(second);
  // A busy machine may have cost the group its quorum before.
  levels.clear();
  await expect.poll(() => levels.get('quorum lost')).toBe('warn');
  expect(await statusFrom(leader.address)).toMatchObject({ health: 'unavailable', leader: null });
  expect(await leader.whyNotReady()).toMatch('no quorum');

  await group.start(first.id);
  await expect.poll(() => levels.get('quorum regained after')).toBe('info');
  await expect.poll(() => leader.whyNotReady()).toBeNull();
});

test('a follower logs a lost quorum, and status answers if no replica does', async () => {
  await group.startAll();
  await group.client().put('a', 1);
  const follower = others(await group.leader())[0]!;
  for (const other of others(follower)) await group.stop(other);
  await group.noticed(new RegExp(`n${follower.id}: quorum lost: .* no message from replica \\d, \\d`));
  expect(await statusFrom(spare)).toMatchObject({
    health: 'unavailable',
    replicas: [{ id: null, address: spare, role: 'unreachable' }],
  });
});

test('a leader hands over to a voter that runs, and gives up if there is none', async () => {
  await group.startAll();
  await group.client().put('a', 1);
  const leader = await group.leader();
  const [down, up] = others(leader) as [RunningReplica, RunningReplica];
  await group.stop(down);
  await expect.poll(async () => (await leader.handOver()) && leader.leader).toBe(up.id);
  expect(group.observed).toContain(`n${leader.id}: transferStarted`);
  await group.stop(leader);
  // On a busy machine it may have stepped down already, and then has nothing to hand over.
  const led = up.leader === up.id;
  expect(await up.handOver()).toBe(!led);
});

test('a write during a hand-over is sent on to the new leader, and not told to wait', async () => {
  const codes: unknown[] = [];
  const onObservation: HostOptions['onObservation'] = (seen) => 'code' in seen && codes.push(seen.code);
  await group.startAll({ onObservation });
  const client = group.client();
  await client.put('a', 1);
  const leader = await group.leader();
  await Promise.all([leader.handOver(), client.put('a', 2)]);
  expect(codes).not.toContain('TRANSFERRING');
});

test('damaged and malformed messages of operators decode to nothing', () => {
  const frame = encodeAdmin({ type: 'compare', index: 7 });
  expect(decodeAdmin(frame)).toEqual({ type: 'compare', index: 7 });
  expect(decodeAdmin(frame.map((byte, i) => (i === frame.length - 2 ? byte + 1 : byte)))).toBeNull();
  const wrong = [
    { type: 'compare', index: 'x' },
    { type: 'notMember' },
    { type: 'report' },
    { type: 'other' },
  ];
  for (const message of wrong) expect(decodeAdmin(encodeAdmin(message as AdminMessage))).toBeNull();
});
