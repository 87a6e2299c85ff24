import { describe, expect, test } from 'vitest';
import { planLengthUs } from '../../../sim/plan.ts';
import { catalogued } from '../../bugs/catch.ts';
import { runSeed } from '../run/run-seed.ts';
import { violating, whatIf } from './what-if.test-support.ts';
import type { WhatIfOutcome } from './what-if.ts';
import { answerWhatIf, askWhatIf, brokenAgain, graceUs, runWhatIf, standardEventsMax } from './what-if.ts';

describe('a lease that starts again when its leader is lost', () => {
  const { scenario, facts } = violating('lease-not-late', 'lease-restarts-on-election', 'lease-failover', 1);
  const question = askWhatIf(facts);
  const reported = whatIf(scenario, { ...facts }, { eventsMax: 100_000 });

  test('holds without the crash of the leader', () => {
    expect(reported.without.find(({ fault }) => fault === 'leader-crash (n0) at 5.298 s')).toEqual({
      episode: expect.any(Number),
      fault: 'leader-crash (n0) at 5.298 s',
      fromUs: 5_297_654,
      outcome: 'held',
      property: null,
      atUs: null,
    });
  });

  test('is violated with any random numbers, because faults are its cause', () => {
    const { reseeded } = reported;
    expect(reseeded!.instants.every(({ violated }) => violated === reseeded!.runs)).toBe(true);
    expect(reseeded).toMatchObject({ inevitableStep: 1, inevitableUs: facts.timeline[0]!.at });
  });

  test('is repeated only until a little after the violation', () => {
    expect(question.subject).toMatchObject({ property: 'lease-not-late', atUs: facts.timeline.at(-1)!.at });
    expect(question.subject.untilUs).toBe(facts.result.findings[0]!.at + graceUs);
    expect(question.instants.every(({ seq }) => seq < question.subject.seq)).toBe(true);
    expect(question.without.every(({ fromUs }) => fromUs <= question.subject.atUs)).toBe(true);
  });
});

describe('a stale vote that is counted', () => {
  const { scenario, facts } = violating('election-safety', 'stale-vote-counted', 'lossy-and-slow', 46);
  const question = askWhatIf(facts);
  const reported = whatIf(scenario, facts, { eventsMax: 450_000 });

  test('is inevitable from the candidacy in the next term on, but not before', () => {
    const { instants, runs, inevitableStep, inevitableUs } = reported.reseeded!;
    expect(instants[0]!.violated).toBe(0);
    expect(instants.at(-1)!.violated).toBe(runs);
    const step = facts.timeline.find(({ number }) => number === inevitableStep)!;
    expect(step.text).toBe('voted for n2 in term 6');
    expect(step.at).toBe(inevitableUs);
    // All runs that were reseeded later are violated, and some that were reseeded earlier are not.
    const from = instants.findIndex(({ seq }) => seq === step.seq);
    expect(instants.slice(from).every(({ violated }) => violated === runs)).toBe(true);
    expect(instants[from - 1]!.violated).toBeLessThan(runs);
  });

  test('is still violated without an unrelated fault', () => {
    expect(reported.without.find(({ fault }) => fault === 'lossy (n2) at 12.733 s')).toMatchObject({
      outcome: 'still',
      property: null,
    });
  });

  test('is reseeded at ten ascending instants, which include the steps of the timeline', () => {
    const { instants } = question;
    expect(instants).toHaveLength(10);
    expect(
      instants.every(
        ({ seq, atUs }, i) => i === 0 || (instants[i - 1]!.seq < seq && instants[i - 1]!.atUs <= atUs),
      ),
    ).toBe(true);
    expect(instants.filter(({ step }) => step > 0).map(({ step }) => step)).toEqual([
      1, 2, 3, 4, 5, 6, 7, 8, 9,
    ]);
    expect(question.runs).toBe(20);
  });

  test('has deterministic answers', () => {
    const once = question.tasks.slice(-40).map((task) => runWhatIf(scenario, question.subject, task));
    expect(question.tasks.slice(-40).map((task) => runWhatIf(scenario, question.subject, task))).toEqual(
      once,
    );
  });
});

describe('a server that does not catch up, and does nothing any more', () => {
  const { scenario, facts } = violating('progress', 'higher-term-never-spreads', 'leader-isolated', 23);
  const { subject } = askWhatIf(facts);

  test('is repeated until the finding, not only until its last step', () => {
    const [finding] = facts.result.findings;
    expect(facts.result.virtualUs).toBe(finding!.at);
    expect(subject).toMatchObject({ atUs: finding!.at, seq: finding!.seq });
  });

  test('is repeated until the bound for progress has passed after the finding', () => {
    const [finding] = facts.result.findings;
    expect(scenario.progressBoundUs).toBeGreaterThan(graceUs);
    expect(subject.untilUs).toBe(
      Math.min(planLengthUs(facts.plan.world), finding!.at + scenario.progressBoundUs),
    );
    expect(subject.untilUs).toBeGreaterThan(finding!.at + graceUs);
  });

  test('is violated again in an unchanged run', () => {
    const same = { reseedAt: { seq: subject.seq + 1, salt: 1 }, atUs: subject.atUs };
    expect(runWhatIf(scenario, subject, same)).toMatchObject({ outcome: 'still', property: null });
  });
});

test('a reseeded run has the checkpoints of the run up to its instant', () => {
  const { scenario, facts } = violating('linearizable-register', 'read-by-role', 'follower-reads', 2);
  const { seed, checkpoints } = facts.result;
  const options = { plan: facts.plan, withTimeline: false, untilUs: 5_000_000, checkHistory: false };
  const again = runSeed(scenario, seed, { ...options, reseedAt: { seq: 5_500, salt: 3 } });
  expect(again.checkpoints.slice(0, 5)).toEqual(checkpoints.slice(0, 5));
  expect(again.checkpoints[5]).not.toBe(checkpoints[5]);
  // The faults before that instant are pinned, so the past is the same with and without resolutions.
  const { resolutions } = facts.result;
  const pinned = runSeed(scenario, seed, { ...options, resolutions, reseedAt: { seq: 5_500, salt: 3 } });
  expect(pinned.checkpoints.slice(0, 5)).toEqual(checkpoints.slice(0, 5));
});

const staleWrite = violating('no-stale-write', 'no-fence', 'zombie-holder', 1);

describe('bounds', () => {
  const { scenario, facts } = staleWrite;

  test('a longer run is repeated less often, or not at all', () => {
    const cost = (eventsMax: number): number => {
      const { tasks, without, instants, runs } = askWhatIf(facts, eventsMax);
      expect(tasks).toHaveLength(without.length + instants.length * runs);
      return tasks.length;
    };
    expect(cost(8_000_000)).toBe(202);
    expect(cost(200_000)).toBeLessThanOrEqual(200_000 / facts.result.events);
    expect(cost(200_000)).toBeGreaterThan(20);
    expect(cost(30_000)).toBeGreaterThan(0);
    expect(cost(1_000)).toBe(0);
    expect(answerWhatIf(askWhatIf(facts, 1_000), [])).toEqual({ without: [], reseeded: null });
  });

  test('a property that is violated earlier does not hide the one in question', () => {
    const all = violating(null, 'no-fence', 'zombie-holder', 1);
    const question = askWhatIf(all.facts);
    const last = question.tasks.at(-1)!;
    expect(runWhatIf(all.scenario, question.subject, last)).toMatchObject({
      outcome: 'still',
      property: null,
    });
  });

  test('another property that is violated instead is named', () => {
    const question = askWhatIf(facts);
    const subject = { ...question.subject, property: 'election-safety' };
    expect(runWhatIf(scenario, subject, question.tasks[0]!)).toMatchObject({
      outcome: 'other',
      property: 'no-stale-write',
    });
  });

  test('pinned faults keep their hosts and times', () => {
    const { subject, without } = askWhatIf(facts);
    expect(subject.resolutions).toEqual([{ episode: 2, atUs: 8_774_175, hosts: [3] }]);
    expect(without.map(({ fault }) => fault)).toEqual([
      'holder-pause (c0) at 8.774 s',
      'client-pause (c3) at 2.818 s',
    ]);
    expect(planLengthUs(subject.plan.world)).toBeGreaterThan(subject.untilUs);
  });

  test('a run that held is refused', () => {
    const held = catalogued('leader-crash');
    const plan = held.plan(1);
    const result = runSeed(held, 1, { checkHistory: false });
    expect(() =>
      askWhatIf({ plan, result, timeline: [], steps: { seq: [], at: [] }, faults: [], progressBoundUs: 0 }),
    ).toThrow('this run passed');
  });
});

describe('a run that violates the same property', () => {
  const before = { rule: 'vote-forgotten', places: ['2'], atUs: 5_000_000 };

  test.each([
    ['by the same violation', before.rule, '2', 5_004_000, undefined],
    ['later', before.rule, '2', 6_027_000, '1.027 s later'],
    ['on another server', before.rule, '3', 5_000_000, 'elsewhere'],
    ['by another mistake', 'voted-twice', '2', 4_500_000, 'in another way, 0.500 s earlier'],
  ])('%s', (_, rule, place, atUs, difference) => {
    const outcome = difference === undefined ? 'still' : 'again';
    expect(brokenAgain(before, { rule, places: [place], atUs })).toEqual({
      outcome,
      property: null,
      atUs,
      ...(difference !== undefined && { difference }),
    });
  });
});

test('a violation by another fault a second later counts as another violation', () => {
  const { scenario, facts } = violating(null, 'reply-memo-not-in-snapshot', 'majority-restarts', 8);
  const { subject, tasks } = askWhatIf(facts, 100_000);
  expect(runWhatIf(scenario, subject, tasks[0]!)).toMatchObject({ outcome: 'again' });
});

test('a violation is inevitable only after the last instant with a run that holds', () => {
  const outcomes = (violated: readonly number[]): WhatIfOutcome[] =>
    violated.flatMap((n) =>
      [1, 2, 3, 4].map(
        (salt) => ({ outcome: salt <= n ? 'still' : 'held', property: null, atUs: null }) as const,
      ),
    );
  const { facts } = staleWrite;
  const asked = askWhatIf(facts);
  const instants = [0, 1, 2, 0, 3].map((step, i) => ({ seq: 10 * i + 1, atUs: 1_000 * i, step }));
  const answer = (violated: readonly number[]) =>
    answerWhatIf({ ...asked, without: [], instants, runs: 4 }, outcomes(violated)).reseeded;
  expect(answer([4, 4, 2, 4, 4])).toMatchObject({ inevitableStep: 3, inevitableUs: 4_000 });
  expect(answer([0, 4, 4, 4, 4])).toMatchObject({ inevitableStep: 1, inevitableUs: 1_000 });
  expect(answer([4, 4, 4, 4, 3])).toMatchObject({ inevitableStep: null, inevitableUs: null });
  expect(answer([4, 4, 4, 4, 3])!.instants.map(({ violated }) => violated)).toEqual([4, 4, 4, 4, 3]);
});

test('a reseeded run that is undecided, or that violates another property, counts as undecided', () => {
  const { facts } = staleWrite;
  const outcomes = (['still', 'undecided', 'other', 'held'] as const).map((outcome) => ({
    outcome,
    property: null,
    atUs: null,
  }));
  const question = { ...askWhatIf(facts), without: [], instants: [{ seq: 1, atUs: 1, step: 1 }], runs: 4 };
  expect(answerWhatIf(question, outcomes).reseeded).toMatchObject({
    instants: [{ violated: 1, undecided: 2 }],
    inevitableStep: null,
  });
});

test('for programs, every second run from an instant has no faults from then on', () => {
  const { scenario, facts } = violating('vote-once', 'vote-not-persisted', 'crash-during-fsync', 2);
  const question = askWhatIf({ ...facts, triesCalm: true }, standardEventsMax);
  const { tasks, subject, without, runs } = question;
  const calm = tasks.flatMap((task) => ('isCalm' in task && task.isCalm === true ? [task] : []));
  expect(calm).toHaveLength((tasks.length - without.length) / 2);
  // The vote is lost in a power cut. At first that is still to come.
  expect(runWhatIf(scenario, subject, calm[0]!).outcome).toBe('held');
  expect(runWhatIf(scenario, subject, calm.at(-1)!).outcome).toBe('still');
  const outcomes = tasks.map(() => ({ outcome: 'held', property: null, atUs: null }) as const);
  expect(answerWhatIf(question, outcomes).reseeded).toMatchObject({ runs, endsFaults: true });
  expect(askWhatIf(facts).endsFaults).toBe(false);
});
