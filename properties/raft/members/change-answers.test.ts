import { expect, test } from 'vitest';
import type { Outcome } from '../../../core/observe.ts';
import { ObservedRun } from '../../observed-run.test-support.ts';
import { changeAnswers } from './change-answers.ts';

const client = 5;

/** n0 leads a group that n0, n1 and n2 have founded. */
class Changing extends ObservedRun {
  constructor() {
    super([changeAnswers], client);
    this.see(0, { kind: 'membersChanged', since: 0, voters: [0, 1, 2], outgoing: [], learners: [] });
  }

  ask(id: number, replaces: number, voters: number[], learners: number[] = []): this {
    const op = { f: 'changeMembers', voters, learners, replaces };
    return this.see(client, { kind: 'invoked', process: 0, id, op });
  }

  hear(id: number, value: unknown, outcome: Outcome = 'ok'): this {
    return this.see(client, {
      kind: 'completed',
      process: 0,
      id,
      outcome,
      value,
      place: 0,
      session: 0,
      number: 0,
    });
  }

  propose(since: number, voters: number[], learners: number[] = [], outgoing: number[] = []): this {
    this.see(0, {
      kind: 'entryAppended',
      index: since,
      term: 1,
      sum: 0,
      entry: 'configuration',
      leading: true,
    });
    return this.see(0, { kind: 'membersChanged', since, voters, outgoing, learners });
  }

  step(since: number, voters: number[], learners: number[] = [], outgoing: number[] = []): this {
    const rest = { digest: 0, reply: 0, session: 0, number: 0, repeated: false };
    this.propose(since, voters, learners, outgoing);
    return this.see(0, { kind: 'applied', index: since, term: 1, entry: 'configuration', ...rest });
  }
}

const told = (since: number, voters: number[], learners: number[] = []) => ({ voters, learners, since });

/** Operation 1 wants n3 in place of n2, and has made it a learner. */
const begun = () => new Changing().ask(1, 0, [0, 1, 3]).step(2, [0, 1, 2], [3]);
const finish = (run: Changing) => run.step(3, [0, 1, 3], [], [0, 1, 2]).step(4, [0, 1, 3]);
const replaced = () => finish(begun()).hear(1, told(4, [0, 1, 3]));

test('a change, its repetition, a newer change, and the refusal of the old one hold', () => {
  const run = replaced()
    .ask(2, 0, [0, 1, 3])
    .hear(2, told(4, [0, 1, 3]));
  run
    .ask(3, 4, [0, 1, 3], [4])
    .step(5, [0, 1, 3], [4])
    .hear(3, told(5, [0, 1, 3], [4]));
  run.ask(4, 0, [0, 1, 3]).hear(4, { error: 'MEMBERS_CHANGED', ...told(5, [0, 1, 3], [4]) });
  run.ask(5, 5, [0, 1, 2]).hear(5, { error: 'MEMBER_WAS_REMOVED', ...told(5, [0, 1, 3], [4]) });
  expect(run.findings).toEqual([]);
});

test('a change whose outcome is unknown may happen later, and one that was given up leaves its learners', () => {
  expect(finish(begun().hear(1, null, 'info')).findings).toEqual([]);
  expect(begun().hear(1, { error: 'LEARNER_BEHIND', ...told(2, [0, 1, 2], [3]) }).findings).toEqual([]);
});

const withLearner = () => replaced().ask(2, 4, [0, 1, 3], [4]).step(5, [0, 1, 3], [4]);

test.each<[string, string, () => Changing]>([
  ['not-done', 'half a change is answered as done', () => begun().hear(1, told(2, [0, 1, 2], [3]))],
  [
    'not-done',
    'the answer comes before the commit',
    () =>
      begun()
        .propose(3, [0, 1, 3])
        .hear(1, told(3, [0, 1, 3])),
  ],
  [
    'old-request',
    'an old request undoes a newer change',
    () => withLearner().ask(3, 0, [0, 1, 3]).step(6, [0, 1, 3]),
  ],
  ['not-asked', 'the members change by themselves', () => replaced().step(5, [0, 1, 3], [4])],
  [
    'removed-returns',
    'a removed server is back',
    () => replaced().ask(2, 4, [0, 1, 3], [2]).step(5, [0, 1, 3], [2]),
  ],
  ['denied-but-done', 'a change that failed has happened', () => begun().hear(1, null, 'fail')],
  [
    'denied-but-done',
    'a change that was given up goes on',
    () => finish(begun().hear(1, { error: 'NO_QUORUM', ...told(2, [0, 1, 2], [3]) })),
  ],
  [
    'outdated',
    'a deposed leader says done',
    () =>
      withLearner()
        .ask(3, 5, [0, 1, 3])
        .hear(3, told(4, [0, 1, 3])),
  ],
  [
    'false-refusal',
    'the named members are said to have changed',
    () =>
      replaced()
        .ask(2, 4, [0, 1])
        .hear(2, { error: 'MEMBERS_CHANGED', ...told(4, [0, 1, 3]) }),
  ],
  [
    'unknown-members',
    'a refusal tells members that never were',
    () => begun().hear(1, { error: 'CHANGING', ...told(7, [0]) }),
  ],
])('%s: %s', (rule, _, run) => {
  const found = run().only();
  expect(found.rule).toBe(rule);
  expect(found.proof.join()).not.toContain('not observed');
});

test.each([
  [[], [], 'NO_VOTERS'],
  [[0, 1], [1], 'MEMBER_TWICE'],
  [[...Array(52).keys()], [], 'TOO_MANY_MEMBERS'],
])(
  'the voters %j with the learners %j are refused with %s, and a valid list is not',
  (voters, learners, error) => {
    const founders = told(0, [0, 1, 2]);
    const invalid = () => new Changing().ask(1, 0, voters, learners);
    expect(invalid().hear(1, { error, ...founders }).findings).toEqual([]);
    expect(
      invalid()
        .hear(1, { error: 'NO_QUORUM', ...founders })
        .only().rule,
    ).toBe('invalid-list');
    expect(
      new Changing()
        .ask(1, 0, [0, 1])
        .hear(1, { error, ...founders })
        .only().rule,
    ).toBe('false-refusal');
  },
);

test('a change is done when it is committed, even if nobody has applied it', () => {
  const proposed = () => new Changing().append(0, 1, 1).ask(1, 0, [0, 1, 2], [3]).propose(2, [0, 1, 2], [3]);
  const done = told(2, [0, 1, 2], [3]);
  expect(proposed().commit(0, 2, 1, true).hear(1, done).findings).toEqual([]);
  expect(proposed().commit(0, 1, 1, true).hear(1, done).only().rule).toBe('not-done');
  const overwritten = proposed().append(1, 1, 1).append(1, 2, 2).commit(1, 2, 2, true);
  expect(overwritten.hear(1, done).only().rule).toBe('not-done');
});
