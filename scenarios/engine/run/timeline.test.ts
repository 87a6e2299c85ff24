/** Timelines of real runs with planted bugs. Each contains the steps that a person would name. */
import { describe, expect, test } from 'vitest';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { buildTimeline } from '../../../reports/timeline/timeline.ts';
import { timelineSentence } from '../../../reports/timeline/step.ts';
import type { Timeline } from '../../../reports/timeline/step.ts';
import { plant } from '../../bugs/bug.ts';
import { catalogued } from '../../bugs/catch.ts';
import { bugs } from '../../bugs/all.ts';
import { runSeed } from './run-seed.ts';
import { recorderOf } from './what-led-to.ts';

/**
 * Runs the bug until the property reports it, and records that run. (`runSeed` makes its timeline from a
 * repeated run.)
 */
function runOf(property: string, bugId: string, name: string, known: number) {
  const scenario = catalogued(name);
  const alone = scenario.properties.filter((one) => one.id === property);
  const planted = plant(
    { ...scenario, properties: alone },
    bugs.find((bug) => bug.id === bugId)!,
  );
  for (let seed = known; seed < known + 60; seed += 1) {
    const plan = planted.plan(seed);
    const recorder = recorderOf(planted, plan);
    const result = runSeed(planted, seed, { plan, recorder });
    const [finding] = result.findings;
    if (finding === undefined) continue;
    const { servers } = plan.world;
    return { record: recorder.record(name, seed, plan.world), finding, timeline: result.timeline!, servers };
  }
  throw new Error(`${bugId} was not caught`);
}

/** All steps that happened before a step of these events. */
function pastOf({ steps, messages }: RunRecord, events: ReadonlySet<number>): Set<string> {
  const open = [...steps.seq.keys()].filter((step) => events.has(steps.seq[step]!));
  const seen = new Set(open);
  for (let step = open.pop(); step !== undefined; step = open.pop()) {
    const causes: number[] = [];
    for (let before = step - 1; before >= 0; before -= 1) {
      if (steps.host[before] !== steps.host[step]) continue;
      causes.push(before);
      break;
    }
    if (steps.message[step]! >= 0) causes.push(messages.step[steps.message[step]!]!);
    for (const cause of causes) {
      if (seen.has(cause)) continue;
      seen.add(cause);
      open.push(cause);
    }
  }
  return new Set([...seen].map((step) => `${steps.seq[step]} ${steps.host[step]}`));
}

/** Must hold for every timeline. */
function checkTimeline({ record, finding, timeline }: ReturnType<typeof runOf>): void {
  expect(timeline.length).toBeGreaterThanOrEqual(5);
  expect(timeline.length).toBeLessThanOrEqual(12);
  expect(timeline.map((step) => step.number)).toEqual(timeline.map((_, i) => i + 1));
  expect(timeline.every((step, i) => i === 0 || timeline[i - 1]!.seq <= step.seq)).toBe(true);
  expect(timeline.filter(({ text }) => text.endsWith('…'))).toEqual([]);
  expect(timeline.at(-1)).toMatchObject({ rule: 'conflict', at: finding.evidence.at(-1)!.at });
  const past = pastOf(
    record,
    new Set(timeline.filter((step) => step.rule === 'conflict').map((step) => step.seq)),
  );
  for (const step of timeline) {
    if (step.node !== null) expect(past).toContain(`${step.seq} ${step.node}`);
    else expect(record.faults.map((fault) => fault.seq)).toContain(step.seq);
  }
  // The record goes beyond the violation, and must give the same timeline as the repeated run, which ends
  // there.
  expect(buildTimeline(record, finding)).toEqual(timeline);
}

/** The timeline must have these sentences in this order. Others may stand between them. */
function expectSteps(timeline: Timeline, servers: number, sentences: readonly RegExp[]): void {
  let from = 0;
  const lines = timeline.map((step) => timelineSentence(step, { servers }));
  for (const sentence of sentences) {
    const at = lines.findIndex((text, i) => i >= from && sentence.test(text));
    if (at < 0) throw new Error(`no ${String(sentence)} from ${from} on in:\n${lines.join('\n')}`);
    from = at + 1;
  }
}

describe('the timeline of a planted bug has the decisive steps', () => {
  test.each([
    {
      bug: ['vote-once', 'vote-not-persisted', 'crash-during-fsync', 2],
      what: 'a vote, a power cut, and the vote forgotten',
      sentences: [
        /^(n\d) voted for n\d in term \d+/,
        /^n\d lost power before what it wrote at .* was durable$/,
        /^n\d recovered term \d+$/,
      ],
    },
    {
      bug: ['election-safety', 'stale-vote-counted', 'lossy-and-slow', 46],
      what: 'a vote of an earlier term, and an election in a later one',
      sentences: [/voted for n2 in term 5/, /started an election in term 6/, /was elected leader of term 6/],
    },
    {
      bug: ['leader-completeness', 'log-recency-by-index', 'leader-isolated', 86],
      what: 'an old leader that goes on alone, a commit elsewhere, and the old one elected',
      sentences: [
        /^A fault began: isolated-at-election \(n2\)/,
        /^n2 appended entry \d+ \(term 6\) as leader/,
        /^n1 appended entry \d+ \(term 7\) as leader/,
        /^n1 committed entry \d+ \(term 7\)/,
        /^A fault began: isolated-at-election \(n1\)/,
        /^n0 voted for n2 in term 8/,
        /^n2 was elected leader of term 8/,
      ],
    },
    {
      bug: ['no-stale-write', 'no-fence', 'zombie-holder', 1],
      what: 'a holder that stands still, its lease over, another holder, and its late write',
      sentences: [
        /^c\d stood still/,
        /^n\d granted l\d to c3, token 45/,
        /^n\d freed l\d, token 45 of c3 .*expired/,
        /^n\d granted lock l0 to c2 with token 78/,
        /^c\d ran on/,
        /^c\d asked: put \S+ = \d+ under token 45/,
        /^n\d let through a write under token 45 of l0, whose token was 78/,
      ],
    },
    {
      bug: ['lease-not-late', 'lease-restarts-on-election', 'lease-failover', 1],
      what: 'a lease, a crash of the leader, another leader, and the lock still held',
      sentences: [
        /granted lock l0 .* token 44/,
        /^n\d crashed/,
        /became leader of term 2/,
        /^n\d appended entry 54 while lock l0 was still held/,
      ],
    },
    {
      bug: ['barrier-not-early', 'barrier-generation-ignored', 'barrier-resets', 1],
      what: 'two arrivals for the generation, a third for another one, and the trip',
      sentences: [
        /counted p3.* generation 7/,
        /counted p2.* generation 7/,
        /asked: arrive b for generation 6/,
        /tripped generation 7 of barrier b when p3, p2 had arrived/,
      ],
    },
    {
      bug: ['linearizable-register', 'read-by-role', 'follower-reads', 4],
      what: 'a leader cut off, another one elected, a newer value, and the read from the old one',
      sentences: [
        /^A fault began: isolated-leader \(n2\)/,
        /^n\d became leader of term 2/,
        /^c\d got the response: get k0 → 4000435/,
        /^c\d asked: get k0/,
        /^n2 served a read/,
        /^c\d got the response: get k0/,
      ],
    },
  ] as const)('$bug.0: $what', ({ bug: [property, bug, name, seed], sentences }) => {
    const run = runOf(property, bug, name, seed);
    checkTimeline(run);
    expectSteps(run.timeline, run.servers, sentences);
  });

  test('linearizable-lock: the grant that stood when another holding was released', () => {
    const run = runOf('linearizable-lock', 'unlock-by-name', 'zombie-holder', 1);
    checkTimeline(run);
    expectSteps(run.timeline, run.servers, [
      /granted l0 .* token 88/,
      /asked: release l0 under token 45/,
      /freed l0, token 45/,
    ]);
  });
});

describe('where nothing went on, the timeline shows what was sent, refused and voted', () => {
  test.each([
    {
      bug: ['inflight-bytes-leak', 'slow-follower', 1],
      what: 'a follower that gets no more entries',
      sentences: [
        /^n3 sent n2 entries for the last time: append term 2 /,
        /^n3 had sent n2 no entries since \d+\.\d+ s, but \d+ heartbeats$/,
        /^n2 had still not caught up with entry \d+$/,
      ],
    },
    {
      bug: ['log-recency-needs-both', 'leader-isolated', 27],
      what: 'two candidates that refuse each other',
      sentences: [
        /^n2 asked for votes, \d+ times since .* last 842@8$/,
        /^n1 answered n2: preVoteReply term 8 refused \(its own log ends at 918@7\)$/,
        /^n1 asked for votes, \d+ times since .* last 918@7$/,
        /^n2 answered n1: preVoteReply term 8 refused \(its own log ends at 842@8\)$/,
      ],
    },
    {
      bug: ['uncommitted-size-leak', 'slow-follower', 1],
      what: 'a leader that refuses requests',
      sentences: [/^n3 refused c0, \d+ times since .*: UNCOMMITTED_FULL \(committed: 280 of 280\)$/],
    },
    {
      bug: ['inflight-bytes-leak', 'slow-follower', 2],
      what: 'an operation without an answer',
      sentences: [
        /^n0 answered n1: appendReply term 2 refused/,
        /^n1 had sent n0 no entries since /,
        /^c0 had still not finished operation 256$/,
      ],
    },
    {
      bug: ['no-check-quorum', 'bridge', 5],
      what: 'a leader that hears nobody, and is still followed',
      sentences: [/^n1 still sent n2: heartbeat/, /^n2 sent n1 \d+ messages since .*, and all were lost$/],
    },
  ] as const)('$bug.0: $what', ({ bug: [bug, name, seed], sentences }) => {
    const run = runOf('progress', bug, name, seed);
    expectSteps(run.timeline, run.servers, sentences);
    expect(run.timeline.length).toBeLessThanOrEqual(12);
  });
});

test('a run that holds has no timeline', () => {
  expect(runSeed(catalogued('leader-crash'), 1, { checkHistory: false })).not.toHaveProperty('timeline');
});
