import { describe, expect, test } from 'vitest';
import type { Ports, Process } from '../../../core/ports.ts';
import { property, raftSafety } from '../../../properties/index.ts';
import { scenario } from '../author/define.ts';
import type { Scenario } from '../author/scenario.ts';
import { plant } from '../../bugs/bug.ts';
import { voteNotPersisted } from '../../bugs/elections.ts';
import primaryBackup from '../../../dev/examples/primary-backup.ts';
import { replica } from '../../replica/replica-system.ts';
import { runSeed } from '../run/run-seed.ts';
import { boundsFor } from './bounds.ts';
import { explore } from './explore.ts';
import { Explorer } from './explorer.ts';
import { search } from './search.ts';

const once = property('added-once', {
  scope: 'world',
  start: () => 0,
  on: { added: (times, _, fail) => (times === 1 ? fail('It was added twice.') : times + 1) },
});

/** Host 0 asks host 1 to add something, and asks again after 100 ms without an answer. */
function adding(name: string, receiver: (ports: Ports) => Process): Scenario {
  const sender = ({ clock, timers, transport }: Ports): Process => {
    const ask = (): void => {
      transport.send(1, 'add');
      timers.set(0, clock.monotonicUs() + 100_000);
    };
    return { start: ask, wake: ask, receive: () => timers.cancel(0) };
  };
  const process = (ports: Ports): Process => (ports.node === 0 ? sender(ports) : receiver(ports));
  return scenario({ name, nodes: 2, durationMs: 1_000, process, properties: [once] });
}

const forgetful = adding('forgetful', ({ emit, transport }) => ({
  receive(from) {
    emit({ kind: 'added' });
    transport.send(from, 'added');
  },
  wake() {},
}));

const careful = adding('careful', ({ emit, transport }) => {
  let isAdded = false;
  return {
    receive(from) {
      if (!isAdded) emit({ kind: 'added' });
      isAdded = true;
      transport.send(from, 'added');
    },
    wake() {},
  };
});

const bounds = { crashes: 0, deviations: 3, events: 10 };

describe('two processes of a user', () => {
  test('the fewest deviations that violate a property are found', async () => {
    const { violation, complete } = await explore(forgetful, bounds);
    expect(complete).toBe(false);
    expect(violation?.deviations).toEqual([
      { seq: 3, at: 0, text: 'A message from n1 to n0 is lost: "added".' },
    ]);
    expect(violation?.result.findings[0]).toMatchObject({ property: 'added-once', rule: 'added' });
  });

  test('its plan runs it again', async () => {
    const { violation } = await explore(forgetful, bounds);
    const { plan, result } = violation!;
    const again = runSeed(forgetful, result.seed, { plan: JSON.parse(JSON.stringify(plan)) as typeof plan });
    expect(again.findings).toEqual(result.findings);
    expect(again.hash).toBe(result.hash);
  });

  test('the bounds say how many operations there were, not how many were allowed', async () => {
    const { bounds: covered } = await explore(careful, { operations: 2, crashes: 0, deviations: 0 });
    expect(covered.operations).toBe(0);
  });

  test('where nothing can go wrong, everything is covered', async () => {
    const { runs, same, complete, violation } = await explore(careful, bounds);
    expect({ runs, same, complete, violation }).toMatchInlineSnapshot(`
      {
        "complete": true,
        "runs": 392,
        "same": 386,
        "violation": null,
      }
    `);
  });

  test('the number of workers changes nothing', async () => {
    const whole = boundsFor(careful, bounds);
    const worker = () => {
      const explorer = new Explorer(careful, whole);
      return async (schedules: readonly Parameters<Explorer['run']>[0][]) =>
        schedules.map((one) => explorer.run(one));
    };
    const one = await search(whole, { workers: [worker()] });
    expect(await search(whole, { workers: [worker(), worker(), worker()] })).toEqual(one);
    expect(one.complete).toBe(true);
  });

  test('a process that is not deterministic is refused, with the first event that differs', async () => {
    let outside = 0;
    const leaky = adding('leaky', ({ transport }) => ({
      receive: (from) => transport.send(from, (outside += 1)),
      wake() {},
    }));
    const { difference, violation } = await explore(leaky, bounds);
    expect(difference).toMatch(/^event 4: deliver on node 0/);
    expect(violation).toBe(null);
  });
});

describe('a message that is held back', () => {
  const rises = property('version-rises', {
    start: () => 0,
    on: {
      stored: (last, { version }, fail) => (Number(version) < last ? fail('It fell.') : Number(version)),
    },
  });
  /** Host 0 sends version 1 at once, and version 2 at its tenth tick. Host 1 stores whatever arrives last. */
  const process = ({ node, clock, timers, transport, emit }: Ports): Process => {
    let ticks = 0;
    const tick = (): void => {
      if (node !== 0) return;
      if (ticks % 10 === 0) transport.send(1, 1 + ticks / 10);
      if (ticks < 10) timers.set(0, clock.monotonicUs() + 1_000);
      ticks += 1;
    };
    return { start: tick, wake: tick, receive: (_, version) => emit({ kind: 'stored', version }) };
  };
  const twoWrites = scenario({
    name: 'two-writes',
    nodes: 2,
    durationMs: 1_000,
    process,
    properties: [rises],
  });

  test('waits for one that is sent many timers later, as a single deviation that replays', async () => {
    const { violation } = await explore(twoWrites, { crashes: 0 });
    const { deviations, plan, result } = violation!;
    expect(deviations).toEqual([
      { seq: 2, at: 0, text: 'A message from n0 to n1 is held back, and arrives as event 14: 1.' },
    ]);
    const again = runSeed(twoWrites, result.seed, { plan: JSON.parse(JSON.stringify(plan)) as typeof plan });
    expect([again.findings, again.hash]).toEqual([result.findings, result.hash]);
  });

  test.each([
    [10, false],
    [11, true],
  ])('for 11 steps is combined with a crash if hold is %i: %s', async (hold, isFound) => {
    const crashesAfterFall = property('crashes-after-fall', {
      scope: 'world',
      start: () => '',
      on: {
        stored: (seen, { version }) => seen + String(version),
        crashed: (seen, _, fail) => (seen === '21' ? fail('It crashed.') : seen),
      },
    });
    const { violation } = await explore({ ...twoWrites, properties: [crashesAfterFall] }, { hold });
    expect(violation !== null).toBe(isFound);
  });
});

test('a lost copy and a crash lose a write of a primary without a quorum', async () => {
  const found = await explore(primaryBackup, { operations: 3, seed: 2, events: 40 });
  expect(found.violation?.deviations.map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "A message from n0 to n1 is lost: {"type":"copy","value":1}.",
      "n0 loses power, and what it has just sent is lost.",
    ]
  `);
});

test('a vote that leaves before it is durable is found', async () => {
  const group = scenario({
    name: 'group',
    nodes: 3,
    durationMs: 10_000,
    process: replica(),
    properties: raftSafety,
  });
  const { violation } = await explore(plant(group, voteNotPersisted), {
    crashes: 2,
    deviations: 0,
    events: 26,
  });
  expect(voteNotPersisted.breaks).toContain(violation?.result.findings[0]?.property);
});

test.each([
  [{ servers: 4 }, 'exploring "careful": it has 2 servers, not 4.'],
  [{ crashes: -1 }, 'exploring "careful": crashes takes a whole number from 0 to 9; got -1.'],
  [{ crash: 1 } as object, /crash/],
])('bounds %j are refused', async (given, message) => {
  await expect(explore(careful, given)).rejects.toThrow(message);
});

const nested = (n: number): unknown => JSON.parse(`${'['.repeat(20)}${n}${']'.repeat(20)}`);

test.each<[string, (n: number) => unknown]>([
  ['a date', (n) => ({ at: new Date(n) })],
  ['a deep field', nested],
])('messages that differ only in %s are different messages', async (_, message) => {
  const noGap = property('no-gap', {
    scope: 'world',
    start: () => 0,
    on: { gap: (_state, _seen, fail) => fail('The first message is missing, and the next two are swapped.') },
  });
  const process = ({ node, transport, emit, timers, clock }: Ports): Process => {
    const got: string[] = [];
    return {
      start() {
        if (node === 0) for (const n of [1, 2, 3]) transport.send(1, message(n));
        timers.set(0, clock.monotonicUs() + (node + 1) * 100_000);
      },
      receive: (_from, body) => void got.push(JSON.stringify(body)),
      wake() {
        if (node === 0) transport.send(1, message(4));
        else if (got.join() === [3, 2, 4].map((n) => JSON.stringify(message(n))).join())
          emit({ kind: 'gap' });
      },
    };
  };
  const four = scenario({ name: 'four', nodes: 2, durationMs: 1_000, process, properties: [noGap] });
  const { violation } = await explore(four, { crashes: 0, deviations: 2, events: 10, hold: 0 });
  expect(violation).not.toBeNull();
});

test('a search in which no property had anything to check has not passed', async () => {
  const misspelt = adding('misspelt', ({ emit }) => ({ receive: () => emit({ kind: 'addde' }), wake() {} }));
  await expect(explore(misspelt, { crashes: 0 })).rejects.toThrow('had nothing to check');
});

test('a property that never ran keeps a search from passing, also beside one that did', async () => {
  const deaf = property('deaf', { start: () => 0, on: { addde: (count) => count } });
  const process = ({ emit }: Ports): Process => ({
    start: () => emit({ kind: 'added' }),
    receive() {},
    wake() {},
  });
  const both = scenario({ name: 'both', nodes: 1, durationMs: 1_000, process, properties: [once, deaf] });
  await expect(explore(both, { crashes: 0 })).rejects.toThrow('tested: deaf had nothing to check');
});
