import { describe, expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { progress } from './progress.ts';

const client = 3;
const second = 1_000_000;
const script = (): ObservedRun => new ObservedRun([progress]);
const heal = (run: ObservedRun, phase: 'quorum' | 'all' = 'quorum', hosts = [0, 1, client]): ObservedRun =>
  run.see(0, { kind: 'healed', phase, hosts });
const invoke = (run: ObservedRun, id: number, node = client): ObservedRun =>
  run.see(node, { kind: 'invoked', process: node, id, op: null });
const complete = (
  run: ObservedRun,
  id: number,
  outcome: 'ok' | 'fail' | 'info',
  value: unknown = null,
  node = client,
): ObservedRun =>
  run.see(node, {
    kind: 'completed',
    process: node,
    id,
    outcome,
    value,
    place: 0,
    session: 0,
    number: 0,
  });
const message = (run: ObservedRun): string => run.findings[0]?.message ?? '';

describe('progress', () => {
  test('holds if operations end ok within the bound, in both phases', () => {
    const run = heal(script());
    complete(invoke(run, 1).wait(9 * second), 1, 'ok');
    heal(run, 'all', [0, 1, 2, client]);
    complete(invoke(run, 2).wait(second), 2, 'ok');
    expect(run.wait(20 * second).end().findings).toEqual([]);
  });

  test('ignores faults before the healing, and clients that are not healed', () => {
    const run = complete(invoke(script(), 1).wait(60 * second), 1, 'info');
    invoke(heal(run, 'quorum', [0, 1]), 2)
      .wait(60 * second)
      .end();
    expect(run.findings).toEqual([]);
  });

  test.each([
    { f: 'transfer', target: 2 },
    { f: 'renew' },
    { f: 'arrive' },
    { f: 'close' },
    { f: 'work', steps: 3, stepUs: 9 * second, withinUs: 60 * second },
  ])("gives no meaning to the names in a user's operation: %o", (op) => {
    const asked = () => heal(script()).see(client, { kind: 'invoked', process: client, id: 1, op });
    const lost = { error: 'SESSION_NOT_OPEN' };
    expect(complete(asked().wait(second), 1, 'info', lost).findings).toMatchObject([{ rule: 'no-success' }]);
    expect(
      asked()
        .wait(11 * second)
        .end().findings,
    ).toMatchObject([{ rule: 'no-answer' }]);
  });

  test('neither accuses nor passes an operation that gives up after the wait that it asked for', () => {
    const op = { f: 'meet', waitUs: 2 * second };
    const asked = () => heal(script()).see(client, { kind: 'invoked', process: client, id: 1, op });
    const { findings, watchers } = complete(asked().wait(2 * second), 1, 'info').end();
    expect(findings).toEqual([]);
    expect(watchers.counters.taken()).toMatchObject({ 'unchecked-waits': { progress: 1 } });
    expect(complete(asked().wait(second), 1, 'info').findings).toMatchObject([{ rule: 'no-success' }]);
  });

  test('reports an operation that never ends, and says that there was no leader', () => {
    const run = invoke(heal(script()), 1).see(0, { kind: 'campaigned', term: 7, pre: true });
    run.wait(11 * second).end();
    expect(run.findings[0]).toMatchObject({
      rule: 'no-answer',
      about: { operation: 1 },
      evidence: [{ operation: 1, at: 2_000, node: client }, { operation: 1 }],
    });
    expect(message(run)).toMatch(
      /^No progress after a quorum was healed: c0 has not finished operation 1 after 11\.\d+ s\. It had invoked that operation 0\.001 s after the healing\. Why: there was no leader in the 11\.\d+ s since, in 1 candidacies/,
    );
  });

  test('is checked during the run, at the next observation', () => {
    const run = invoke(heal(script()), 1)
      .wait(10 * second)
      .see(0, { kind: 'campaigned', term: 1, pre: true });
    expect(run.violated).toEqual(['progress']);
  });

  test('is undecided if healed clients ask nothing for as long as the bound', () => {
    const asked = complete(invoke(heal(script()), 1).wait(second), 1, 'ok')
      .wait(20 * second)
      .end();
    expect(asked.watchers.undecided).toEqual([]);
    const silent = heal(script())
      .wait(20 * second)
      .end();
    expect(silent.findings).toEqual([]);
    expect(silent.watchers.undecided).toMatchObject([
      { property: 'progress', message: expect.stringContaining('Nothing was asked') },
    ]);
  });

  test.each([
    ['ok', 0],
    ['info', 1],
  ] as const)(
    'counts a long operation from before the healing only if it is answered: %s',
    (outcome, open) => {
      const op = { f: 'lock', waitUs: 3 * second };
      const run = heal(script().see(client, { kind: 'invoked', process: client, id: 1, op }));
      complete(run.wait(4 * second), 1, outcome)
        .wait(20 * second)
        .end();
      expect(run.findings).toEqual([]);
      expect(run.watchers.undecided).toHaveLength(open);
    },
  );

  test('neither accuses nor passes an operation that may wait for ever', () => {
    const arrived = () =>
      script().see(client, { kind: 'invoked', process: client, id: 1, op: { waitUs: Infinity } });
    const { findings, watchers } = heal(arrived())
      .wait(60 * second)
      .end();
    expect(findings).toEqual([]);
    expect(watchers.undecided).toMatchObject([{ message: expect.stringContaining('still waited') }]);
    expect(watchers.counters.taken()).toMatchObject({ 'unchecked-waits': { progress: 1 } });
  });

  test('is not undecided if the only healed client never asks anything', () => {
    const asking = 4;
    const run = invoke(new ObservedRun([progress], 3, 2), 1, asking);
    complete(run, 1, 'ok', null, asking);
    heal(run)
      .wait(20 * second)
      .end();
    expect(run.findings).toEqual([]);
    expect(run.watchers.undecided).toEqual([]);
    const both = invoke(new ObservedRun([progress], 3, 2), 1, asking);
    complete(both, 1, 'ok', null, asking);
    heal(both, 'quorum', [0, 1, client, asking])
      .wait(20 * second)
      .end();
    expect(both.watchers.undecided).toHaveLength(1);
  });

  test('expects an operation that began before the healing to end, with any result', () => {
    const run = invoke(script(), 1);
    complete(heal(run).wait(5 * second), 1, 'info');
    expect(run.wait(20 * second).end().findings).toEqual([]);
    const stuck = heal(invoke(script(), 1))
      .wait(11 * second)
      .end();
    expect(message(stuck)).toContain('It had invoked that operation before the healing.');
    expect(message(stuck)).toMatch(/every client waits for its first response\.$/);
    expect(stuck.watchers.undecided).toEqual([]);
  });

  test('reports an operation that its client gave up, and names a leader that commits nothing', () => {
    const run = invoke(heal(script()), 1).see(1, {
      kind: 'leaderElected',
      term: 4,
      lastIndex: 0,
      lastTerm: 0,
    });
    complete(run.wait(5 * second), 1, 'info');
    expect(run.findings[0]).toMatchObject({
      rule: 'no-success',
      about: { operation: 1 },
      evidence: [{ operation: 1 }, { operation: 1, at: run.at }],
    });
    expect(message(run)).toContain('operation 1 of c0 was given up after');
    expect(message(run)).toContain('n1 leads term 4, but nothing was committed since');
  });

  test('reports operations that are always refused', () => {
    const run = complete(invoke(heal(script()), 1).wait(5 * second), 1, 'fail', { error: 'LOG_FULL' });
    expect(message(run)).toContain('failed after 5.001 s (LOG_FULL)');
  });

  test('does not expect a server to catch up that became a member after the healing', () => {
    const members = (voters: number[]) =>
      ({ kind: 'membersChanged', since: voters.length, voters, outgoing: [], learners: [] }) as const;
    const run = script()
      .see(0, members([0]))
      .append(0, 1, 1)
      .commit(0, 1, 1, true);
    heal(run)
      .wait(9 * second)
      .see(0, members([0, 1]))
      .wait(2 * second)
      .end();
    expect(run.findings).toEqual([]);
  });

  test('reports a healed server that does not catch up with committed entries', () => {
    const run = script().append(0, 1, 1).append(1, 1, 1).commit(0, 1, 1, true);
    heal(run)
      .wait(11 * second)
      .end();
    expect(message(run)).toContain('n1 has not caught up with entry 1 after 11.000 s.');
    expect(run.findings[0]).toMatchObject({
      rule: 'left-behind',
      about: { host: 'n1', entry: 1 },
      evidence: [{ node: 0, at: 3_000, observation: { kind: 'committed', index: 1 } }, { node: 1 }],
    });
    const well = script().append(0, 1, 1).append(1, 1, 1).commit(0, 1, 1, true);
    heal(well)
      .commit(1, 1, 1)
      .wait(11 * second)
      .end();
    expect(well.findings).toEqual([]);
  });

  test('expects nothing of a server that lost its term and vote to damage, but of any other stopped server', () => {
    const damaged = { kind: 'damaged', file: 'log/1', from: 0, to: 80 } as const;
    const behind = (code: string, hit: number): ObservedRun =>
      heal(
        script()
          .append(0, 1, 1)
          .append(1, 1, 1)
          .commit(0, 1, 1, true)
          .see(hit, damaged)
          .see(1, { kind: 'stopped', code, message: 'why' }),
      )
        .wait(11 * second)
        .end();
    expect(behind('IDENTITY_LOST', 1).findings).toEqual([]);
    expect(message(behind('IDENTITY_LOST', 0))).toContain('n1 has not caught up');
    expect(message(behind('LOG_CORRUPT', 1))).toContain('n1 has not caught up');
  });
});
