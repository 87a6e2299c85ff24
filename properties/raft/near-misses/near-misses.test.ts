import { describe, expect, test } from 'vitest';
import type { Observation } from '../../../core/observe.ts';
import { Watchers } from '../../watchers.ts';
import { NearMisses } from './near-misses.ts';

const names = ['a', 'b', 'c', 'd', 'e'];

/** Feeds observations to the watch. Each takes a millisecond, and is an event of its own. */
class Run {
  readonly watch = new NearMisses();
  readonly #watchers: Watchers;
  readonly #boots = names.map(() => 1);
  #at = 0;
  #seq = 0;

  constructor(servers = 3, ofPrograms = true) {
    const network = { lossPpm: 0, delay: { maxUs: 1_000 } };
    this.#watchers = new Watchers([this.watch.property], {
      servers: [...Array(servers).keys()],
      hosts: servers,
      hostNames: names,
      progressBoundUs: 1,
      rhoPpm: 0,
      maxStates: 1,
      searchAnyway: false,
      traits: { showsByNotes: ofPrograms },
      ...(ofPrograms && { programs: { services: [], episodes: [], network, working: [], rotations: [] } }),
    });
  }

  /** @param hosts one letter for each host that observes it */
  see(hosts: string, observation: Observation, isSameEvent = false): this {
    for (const host of hosts) {
      const node = names.indexOf(host);
      if (!isSameEvent) this.wait(1);
      this.#watchers.observe(observation, {
        at: this.#at,
        node,
        group: 0,
        boot: this.#boots[node]!,
        seq: this.#seq,
      });
    }
    return this;
  }

  note(hosts: string, name: string, facts: object, isSameEvent = false): this {
    const protocol = { name: `raft.${name}`, group: null, command: null, ...facts };
    return this.see(hosts, { kind: 'recorded', number: this.#seq, program: 1, protocol }, isSameEvent);
  }

  /** Notes entries with these terms, from `index` on. */
  appended(hosts: string, index: number, ...terms: number[]): this {
    return this.note(hosts, 'appended', { entries: terms.map((term, i) => ({ index: index + i, term })) });
  }

  elects(voters: string, leader: string, term: number): this {
    return this.note(leader + voters, 'voted', { term, candidate: leader }).note(leader, 'leads', { term });
  }

  sent(from: string, to: string, message: object, more: object = {}): this {
    const sent = {
      kind: 'raftSent',
      number: this.#seq,
      to: names.indexOf(to),
      shows: [],
      doubt: null,
      breach: null,
    };
    return this.see(from, { ...sent, message: { group: null, ...message }, ...more });
  }

  restart(host: string): this {
    this.#boots[names.indexOf(host)]! += 1;
    return this.see(host, { kind: 'started' });
  }

  wait(ms: number): this {
    this.#at += ms * 1_000;
    this.#seq += 1;
    return this;
  }

  get kinds(): string[] {
    return this.watch.list().map(({ kind }) => kind);
  }
}

describe('in the observations of the core', () => {
  const core = (servers = 3) =>
    new Run(servers, false).see(names.slice(0, servers).join(''), recovered(0, []));
  const recovered = (base: number, terms: number[], repairing = false): Observation => ({
    kind: 'recovered',
    term: 1,
    base,
    baseTerm: Math.min(base, 1),
    terms,
    sums: terms,
    repairing,
  });
  const entry = (index: number, term: number): Observation => ({
    kind: 'entryAppended',
    index,
    term,
    sum: term,
  });
  const committed = (index: number): Observation => ({ kind: 'committed', index, term: 3, leading: true });
  const members = (voters: number[], outgoing: number[] = []): Observation => ({
    kind: 'membersChanged',
    since: 0,
    voters,
    outgoing,
    learners: [],
  });

  test('figure 8 is one, because the rival has the later term', () => {
    const run = core().see('ab', entry(1, 1)).see('c', entry(1, 2)).see('a', committed(1));
    expect(run.watch.list()).toMatchObject([
      {
        message:
          'a committed entry 1, but c does not have that entry and could win the next election: b would vote for it.',
        side: [2, 1],
        lacking: [2],
        isCertain: true,
      },
    ]);
  });

  test('an entry of the own term on a majority is none', () => {
    const run = core().see('ab', entry(1, 1)).see('c', entry(1, 2)).see('ab', entry(2, 3));
    expect(run.see('a', committed(2)).kinds).toEqual([]);
  });

  test('a replica that repairs its log does not vote, and a snapshot counts as the entries that it covers', () => {
    const before = () => core().see('abc', entry(1, 1)).see('a', committed(1)).see('ab', entry(2, 1));
    expect(before().see('b', recovered(0, [])).see('a', committed(2)).kinds).toHaveLength(1);
    expect(
      before()
        .see('b', recovered(0, [], true))
        .see('a', committed(2)).kinds,
    ).toEqual([]);
    expect(
      before()
        .see('b', recovered(1, [1]))
        .see('a', committed(2)).kinds,
    ).toEqual([]);
  });

  test('a candidate needs the majorities of the members that it knows', () => {
    const commit = (run: Run) => run.see('ab', entry(1, 1)).see('a', committed(1)).kinds;
    expect(commit(core(5))).toHaveLength(1);
    expect(commit(core(5).see('abcde', members([0, 1, 2])))).toEqual([]);
    expect(commit(core(5).see('abcde', members([2, 3, 4], [0, 1, 2])))).toEqual([]);
  });
});

describe('in the notes of logs', () => {
  const started = () => new Run().note('abc', 'recovered', { entries: [] }).elects('b', 'a', 1);
  const applied = (run: Run, index = 1) => run.note('a', 'applied', { index, term: null });

  test('an entry that only the leader has is one, but not a certain one', () => {
    const misses = applied(started().appended('a', 1, 1)).watch.list();
    expect(misses).toMatchObject([{ kind: 'could-win-without-entry', side: [1, 2], isCertain: false }]);
  });

  test('a follower that cuts off an applied entry is one, unless the same event appends it again', () => {
    const cut = () => applied(started().appended('ab', 1, 1)).note('b', 'truncated', { from: 1 });
    expect(cut().kinds).toEqual(['could-win-without-entry']);
    expect(cut().note('b', 'appended', { entries: [{ index: 1, term: 1 }] }, true).kinds).toEqual([]);
  });

  test('a log that is not known lacks no entry', () => {
    expect(applied(new Run().elects('bc', 'a', 1).appended('a', 1, 1)).kinds).toEqual([]);
    const restarted = () => applied(started().appended('ab', 1, 1, 1), 2).restart('b');
    expect(restarted().kinds).toEqual([]);
    // It may have all its entries in a snapshot.
    expect(restarted().note('b', 'recovered', { entries: [] }).kinds).toEqual([]);
    expect(restarted().note('b', 'recovered', { entries: [{ index: 1, term: 1 }] }).kinds).toHaveLength(1);
  });

  test('followers that apply entries which they have not noted are not trusted', () => {
    expect(applied(started().appended('a', 1, 1)).note('b', 'applied', { index: 1, term: 1 }).kinds).toEqual(
      [],
    );
  });

  test('a leader without the entry is one, until a late note shows that it has it', () => {
    const run = applied(started().appended('ab', 1, 1)).elects('b', 'c', 2);
    expect([run.kinds, run.watch.hasLeaderWithoutEntry]).toEqual([['won-without-entry'], true]);
    expect(run.appended('c', 1, 1).watch.hasLeaderWithoutEntry).toBe(false);
  });

  test('an invalid note leaves none', () => {
    const invalid = { kind: 'recorded', protocol: { name: 'invalid', of: 'raft.appended', problem: '' } };
    expect(applied(started().appended('a', 1, 1)).see('b', invalid).kinds).toEqual([]);
  });
});

describe('in the notes of votes', () => {
  /** In term 3, a leads with its own vote alone. */
  const alone = (run = new Run().elects('bc', 'a', 1)) => run.elects('', 'a', 3);
  const livesOn = (run: Run) => run.wait(1_000).appended('abc', 1, 3);

  test('a leader without a majority is a certain one, once the time for late notes has passed', () => {
    expect(alone().appended('abc', 1, 3).kinds).toEqual([]);
    expect(livesOn(alone()).watch.list()).toMatchObject([
      {
        message: 'a became leader of term 3 without a majority: b and c did not vote for it in that term.',
        isCertain: true,
      },
    ]);
  });

  test('a late note, or a crash that may have lost one, excuses it', () => {
    expect(livesOn(alone().wait(500).note('b', 'voted', { term: 3, candidate: 'a' })).kinds).toEqual([]);
    expect(livesOn(alone().restart('b')).kinds).toEqual([]);
  });

  test('a replica whose votes for others are never noted may have voted', () => {
    const run = new Run().elects('b', 'a', 1).note('c', 'voted', { term: 2, candidate: 'c' });
    expect(livesOn(alone(run)).kinds).toEqual([]);
  });

  test('half of the votes may be a majority of other members, which notes do not show', () => {
    const run = new Run(4).elects('bcd', 'a', 1).elects('b', 'a', 3);
    expect(livesOn(run).appended('d', 1, 3).watch.list()).toMatchObject([{ isCertain: false }]);
  });

  test('replicas that have left the group do not count', () => {
    const run = new Run(5).elects('bcde', 'a', 1).elects('b', 'a', 3);
    expect(livesOn(run).note('de', 'voted', { term: 1, candidate: 'a' }).kinds).toEqual([]);
  });
});

describe('in messages', () => {
  const asks = (term: number) => ({ type: 'RequestVote', term, isPreVote: false, lastIndex: 0, lastTerm: 0 });
  const grants = (term: number) => ({ type: 'VoteReply', term, isPreVote: false, isGranted: true });
  const appends = {
    type: 'AppendEntries',
    term: 1,
    entries: [{ index: 1, term: 1, command: null }],
    prevIndex: 0,
    prevTerm: 0,
    commit: 0,
  };
  const shows = (name: string, facts: object) => ({ name: `raft.${name}`, group: null, ...facts });
  function campaign(run: Run, term: number, asked: string, voters: string): Run {
    for (const to of asked) run.sent('a', to, asks(term));
    for (const voter of voters) run.sent(voter, 'a', grants(term));
    return run.sent('a', 'b', { ...appends, term }, { shows: [shows('leads', { term })] });
  }

  test('a leader without a majority of those that it has asked is one', () => {
    expect(campaign(campaign(new Run(), 1, 'bc', 'bc'), 2, 'bc', 'b').kinds).toEqual([]);
    expect(campaign(campaign(new Run(), 1, 'bc', 'bc'), 2, 'bc', '').watch.list()).toMatchObject([
      { isCertain: true },
    ]);
  });

  test('half of those that it has asked may be a quorum while the members change', () => {
    const run = campaign(campaign(new Run(4), 1, 'bc', 'bc'), 2, 'bcd', 'b');
    expect(campaign(run, 3, 'bd', 'd').watch.list()).toMatchObject([{ isCertain: false }]);
  });

  test('logs count only after a message has broken a rule about entries', () => {
    const commits = (breach: object | null) => {
      const run = new Run().sent('b', 'a', asks(1)).sent('c', 'a', asks(1));
      const facts = [
        shows('appended', { entries: appends.entries }),
        shows('applied', { index: 1, term: 1 }),
      ];
      return run.sent('a', 'b', appends, { shows: facts, breach }).kinds;
    };
    expect(commits(null)).toEqual([]);
    expect(commits({ rule: 'early-commit', entries: [1, 1] })).toEqual(['could-win-without-entry']);
  });

  test.each([
    ['one follower, before its own fsync', 'b', 100, ['unsynced-write']],
    ['one follower, after its own fsync', 'b', 150, []],
    ['both followers', 'bc', 100, []],
  ])('a leader that applies an entry with %s', (_, followers, syncedBytes, kinds) => {
    const got = (from: string, message: object, disk: object) => ({
      kind: 'raftGot',
      from: names.indexOf(from),
      message: { group: null, ...message },
      disk,
    });
    const run = new Run().see('abc', got('b', grants(1), { writtenBytes: 100, syncedBytes: 100 }));
    run.note('a', 'leads', { term: 1 }).appended('a', 1, 1);
    const reply = { type: 'AppendReply', term: 1, isSuccess: true, upTo: 1 };
    for (const from of followers) run.see('a', got(from, reply, { writtenBytes: 150, syncedBytes }));
    expect(run.note('a', 'applied', { index: 1, term: 1 }, true).kinds).toEqual(kinds);
  });

  test.each([
    ['without an fsync of its write', { writtenBytes: 150, syncedBytes: 100 }, ['unsynced-write']],
    ['after an fsync', { writtenBytes: 180, syncedBytes: 150 }, []],
    ['without a write', { writtenBytes: 100, syncedBytes: 100 }, []],
  ])('an acknowledgement %s', (_, disk, kinds) => {
    const got = { kind: 'raftGot', from: 0, message: { ...appends, group: null } };
    const run = new Run()
      .sent('a', 'b', appends)
      .see('b', { ...got, disk: { writtenBytes: 100, syncedBytes: 100 } });
    const reply = { type: 'AppendReply', term: 1, isSuccess: true, upTo: 1 };
    run.sent('b', 'a', reply, { disk, shows: [shows('appended', { entries: appends.entries })] });
    expect(run.kinds).toEqual(kinds);
  });
});
