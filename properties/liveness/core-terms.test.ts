import { describe, expect, test } from 'vitest';
import { progress } from './progress.ts';
import { defaultTimings } from '../raft/timings.ts';
import {
  answered,
  asks,
  atBarrier,
  atLock,
  CLIENT,
  coreRun,
  entry,
  healed,
  hears,
  rulesBroken,
  SECOND,
  type Step,
} from './core-run.test-support.ts';

const quorum = healed(0, 1, CLIENT);
const told: Step = (run) => run.see(CLIENT, { kind: 'queued', process: 0, id: 1, place: 2 });
const arrives = (waitS = 0): Step[] => [
  asks({ f: 'arrive', ...(waitS > 0 && { waitUs: waitS * SECOND }) }),
  entry(2, atBarrier('barrierArrived')),
  told,
];
const acquires: Step[] = [asks({ f: 'acquire', waitUs: 60 * SECOND }), entry(2, atLock('lockQueued')), told];
const ends = (reason: string): Step => entry(2, { kind: 'sessionEnded', reason });
const lost = (id = 1): Step => hears('info', { error: 'SESSION_NOT_OPEN' }, id);
const put = (id = 1): Step => asks({ f: 'put' }, id);
const turn = asks({ f: 'withLock', waitUs: 4 * SECOND, steps: 4, stepUs: SECOND });
const transfer = (target: number): Step => asks({ f: 'transfer', target });
const missedRenewal: Step[] = [asks({ f: 'renew' }), 0.6, hears('info')];
const renewal: Step[] = [asks({ f: 'renew' }), hears('ok', {})];
const change = (voters: number[], error?: string): Step[] => [
  asks({ f: 'changeMembers', voters, withinUs: 6 * SECOND }),
  6,
  hears('ok', { error }),
];
const times = (count: number, steps: Step[]): Step[] => Array.from({ length: count }, () => steps).flat();

describe('progress in the built-in replica', () => {
  test.each<[string, string, Step[]]>([
    [
      'an arrival that was never told to wait',
      'no-success',
      [quorum, asks({ f: 'arrive' }), 5, hears('info')],
    ],
    ['an arrival that is given up too soon', 'no-success', [quorum, ...arrives(), 1, hears('info')]],
    ['an arrival that is never given up', 'no-answer', [quorum, ...arrives(), 16]],
    [
      'an arrival that does not hear its answer',
      'no-answer',
      [quorum, ...arrives(60), entry(3, answered), 11],
    ],
    [
      'an acquire that is not told to wait',
      'no-answer',
      [quorum, asks({ f: 'acquire', waitUs: 60 * SECOND }), 11],
    ],
    [
      'an acquire that does not hear its grant',
      'no-answer',
      [...acquires, entry(3, answered), 20, quorum, 11],
    ],
    [
      'a waiter that does not hear that its session has ended',
      'no-answer',
      [quorum, ...acquires, ends('expired'), 11],
    ],
    ['an acquire that is given up in its queue', 'no-success', [quorum, ...acquires, 30, hears('info')]],
    ['a turn under a lock that never ends', 'no-answer', [quorum, turn, 29]],
    ['a failed transfer to a healthy server', 'no-success', [quorum, transfer(1), 6, hears('fail')]],
    ['a transfer to a server that is away, if it never ends', 'no-answer', [quorum, transfer(2), 21]],
    ['a close that is given up', 'no-success', [quorum, asks({ f: 'close' }), 5, hears('info')]],
    [
      'a renewal that is given up after the usual time',
      'no-success',
      [quorum, asks({ f: 'renew' }), 5, hears('info')],
    ],
    ['renewals that fail again and again', 'no-success', [quorum, ...times(4, missedRenewal)]],
    ['the loss of a session that is open', 'no-success', [quorum, put(), lost()]],
    [
      'the loss of a session long after the faults',
      'no-success',
      [quorum, 11, ends('expired'), put(), lost()],
    ],
    [
      'a second use of a lost session',
      'no-success',
      [ends('expired'), quorum, put(), lost(), put(2), lost(2)],
    ],
    [
      'changes that never reach healthy voters',
      'no-success',
      [quorum, ...times(2, change([0, 1], 'LEARNER_BEHIND'))],
    ],
    [
      'a failure long after the healing',
      'no-success',
      [asks({ f: 'changeMembers', withinUs: 9 * SECOND }), quorum, 14, hears('info')],
    ],
  ])('reports %s', (_, rule, steps) => {
    expect(rulesBroken(progress, steps)).toEqual([rule]);
  });

  test.each<[string, Step[]]>([
    ['an arrival for which the others do not come', [quorum, ...arrives(), 5, hears('info')]],
    [
      'an arrival that is given up soon after its answer',
      [quorum, ...arrives(), 4, entry(3, answered), 1, hears('info')],
    ],
    ['a long wait for a lock', [quorum, ...acquires, 59, entry(3, answered), 9, hears('ok')]],
    ['a wait that a restart has begun anew', [...acquires, 30, quorum, 35, hears('info')]],
    ['a turn under a lock that takes its time', [quorum, turn, 27, hears('ok')]],
    ['a close whose answer was lost', [quorum, 20, asks({ f: 'close' }), ends('closed'), lost()]],
    ['a session that the faults have ended', [ends('expired'), quorum, 20, put(), put(2), lost(), lost(2)]],
    ['short leases that are lost at times', [quorum, ...times(3, [...times(3, missedRenewal), ...renewal])]],
    ['changes for a voter that is away', [quorum, ...times(3, change([0, 2], 'LEARNER_BEHIND'))]],
    [
      'a change that misses its deadline once',
      [quorum, ...times(2, [...change([0, 1], 'NO_QUORUM'), ...change([0, 1])])],
    ],
    [
      'a renewal that fails because too little is left of its lease',
      [quorum, asks({ f: 'renew' }), 0.06, hears('fail')],
    ],
    [
      'a change from the time of the faults whose new voter is still cut off',
      [asks({ f: 'changeMembers', voters: [0, 2], withinUs: 9 * SECOND }), quorum, 14, hears('info')],
    ],
    ['a failed transfer to a server that is away', [quorum, transfer(2), 16, hears('fail')]],
    ['a failure that began during the faults', [put(), 1, quorum, 4, hears('info')]],
  ])('accepts %s', (_, steps) => {
    expect(rulesBroken(progress, steps)).toEqual([]);
  });

  test("accepts an arrival whenever a scenario's own client gives it up, as long as the log has it", () => {
    const timings = { ...defaultTimings, hasOwnClients: true };
    for (const seconds of [1, 60])
      expect(coreRun(progress, [quorum, ...arrives(), seconds, hears('info')], timings).findings).toEqual([]);
  });

  test('reports a request that is told to wait in no queue, also without the checker waits-end', () => {
    expect(rulesBroken(progress, [...acquires, entry(3, { kind: 'waitStranded' })])).toEqual(['in-no-queue']);
  });

  test('says when the log had answered a wait', () => {
    const [finding] = coreRun(progress, [quorum, ...acquires, entry(3, answered), 11]).findings;
    expect(finding?.message).toContain('Entry 3 had ended its wait for lock l 11.001 s before');
  });

  test('counts a wait whose time had not run out as not checked', () => {
    const { findings, watchers } = coreRun(progress, [quorum, ...acquires, 30]);
    expect(findings).toEqual([]);
    expect(watchers.counters.taken()).toMatchObject({
      'unchecked-waits': { progress: 1 },
      checked: { 'progress operations and logs after a healing': 0 },
    });
  });
});

describe('the leader of a healed group', () => {
  const stepsDown = { kind: 'steppedDown', term: 1, reason: 'check-quorum' };
  const election = (term: number, ...before: Step[]): Step[] => [
    ...before,
    1,
    { kind: 'leaderElected', term },
  ];
  const elections = (...before: Step[]): Step[] =>
    [2, 3, 4, 5, 6, 7].flatMap((term) => election(term, ...before));

  test('must be elected within the bound', () => {
    expect(rulesBroken(progress, [healed(0, 1), 20, stepsDown, 11])).toEqual(['no-leader']);
    expect(rulesBroken(progress, [stepsDown, 20, healed(0, 1), 8, ...election(2), 20])).toEqual([]);
  });

  test('must stay, unless a transfer was asked for', () => {
    expect(rulesBroken(progress, [healed(0, 1), ...elections()])).toEqual(['elections-go-on']);
    expect(rulesBroken(progress, [healed(0, 1), ...elections({ kind: 'transferStarted' })])).toEqual([]);
    expect(rulesBroken(progress, [...elections(), healed(0, 1)])).toEqual([]);
  });
});

describe('a change of the members', () => {
  const asked = (attempt = 1, voters = [0, 1]): Step => ({
    kind: 'attemptArrived',
    type: 'change',
    client: CLIENT,
    attempt,
    patienceUs: SECOND,
    voters,
    watched: null,
  });
  const answer = (code: string, attempt = 1): Step => ({
    kind: 'attemptAnswered',
    client: CLIENT,
    attempt,
    how: 'final',
    code,
    leader: null,
  });
  const commits = (...indexes: number[]): Step[] =>
    indexes.map(
      (index) => (run) =>
        run.see(0, { kind: 'entryAppended', index, term: 1, leading: true }).commit(0, index, 1, true),
    );
  const holds = (index: number, follower = 1): Step[] => [
    (run) => run.restart(follower, { term: 1, votedFor: 0, terms: [] }),
    { kind: 'appendAnswered', follower, term: 1, success: true, index, boot: 2 },
  ];
  const rounds = (count: number, followers = [1]): Step[] =>
    Array.from({ length: count }, (_, i) => [
      { kind: 'roundSent', term: 1, round: i + 1 },
      ...followers.map((follower) => ({ kind: 'roundAnswered', follower, term: 1, round: i + 1 })),
    ]).flat();
  const members = (outgoing: number[]): Step => ({
    kind: 'membersChanged',
    since: 1,
    voters: [0],
    outgoing,
    learners: [],
  });

  test.each<[string, Step[]]>([
    ['change-not-ended', [asked(), 2, ...commits(1, 2)]],
    ['change-not-carried-out', [asked(), ...commits(1), ...holds(1), ...rounds(5)]],
    ['joint-not-left', [members([1]), ...commits(1, 2)]],
    ['joint-not-left', [members([1]), ...commits(1), ...rounds(3)]],
    ['change-blocked', [asked(), answer('LEARNER_BEHIND'), asked(2), answer('CHANGING', 2)]],
  ])('is reported as %s during the faults (%#)', (rule, steps) => {
    expect(rulesBroken(progress, steps)).toEqual([rule]);
  });

  test.each<[string, Step[]]>([
    ['its time has not run out', [asked(), ...commits(1, 2, 3)]],
    [
      'it is given up with the next commit',
      [asked(), 2, ...commits(1), answer('NO_QUORUM'), ...commits(2, 3)],
    ],
    ['a new voter lacks an entry', [asked(), ...commits(1, 2), ...holds(1), ...rounds(9)]],
    ['a new voter has fallen silent', [asked(), ...commits(1), ...holds(1), ...rounds(9, [2])]],
    ['its joint configuration is not committed', [members([1]), ...rounds(9)]],
    ['its leader commits nothing', [asked(), 60]],
    ['a transfer holds it up', [asked(), 2, { kind: 'transferStarted' }, ...commits(1, 2)]],
    [
      'it takes one step after another',
      [asked(), 2, ...commits(1), members([1]), ...commits(2), members([]), ...commits(3)],
    ],
    ['it blocks another one', [asked(), asked(2), answer('CHANGING', 2)]],
    ['a joint configuration blocks it', [members([1]), asked(), answer('CHANGING')]],
  ])('is accepted if %s', (_, steps) => {
    expect(rulesBroken(progress, steps)).toEqual([]);
  });

  test('may take one more round of heartbeats for each further new voter', () => {
    const ready = [members([]), asked(1, [0, 1, 2]), ...commits(1), ...holds(1), ...holds(1, 2)];
    expect(rulesBroken(progress, [...ready, ...rounds(5, [1, 2])])).toEqual([]);
    expect(rulesBroken(progress, [...ready, ...rounds(6, [1, 2])])).toEqual(['change-not-carried-out']);
  });
});

describe('a client that gets no session', () => {
  const refusal = { kind: 'sessionRefused', error: 'TOO_MANY_SESSIONS', client: CLIENT, ttlUs: 30 * SECOND };
  /** The run has one session, which lives for 30 s. */
  const refused = (limit: number): Step[] => [
    put(),
    4,
    entry(2, refusal),
    7,
    hears('fail', { error: 'TOO_MANY_SESSIONS', limit }),
  ];

  test.each<[string, string[], Step[]]>([
    ['while the limit is reached', [], [quorum, ...refused(1)]],
    ['although there is room', ['no-success'], [quorum, ...refused(2)]],
    ['after the sessions of dead clients must have expired', ['no-answer'], [quorum, 45, ...refused(1)]],
  ])('%s', (_, rules, steps) => {
    expect(rulesBroken(progress, steps)).toEqual(rules);
  });
});
