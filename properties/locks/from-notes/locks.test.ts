import { describe, expect, test } from 'vitest';
import { NotedRun } from '../../from-notes/noted-run.test-support.ts';

type Host = 'a' | 'b' | 'c';
class LockRun extends NotedRun {
  gets(host: Host, facts = {}) {
    return this.note(host, 'lock.acquired', facts);
  }
  releasing(host: Host, facts = {}) {
    return this.note(host, 'lock.releasing', facts);
  }
  released(host: Host) {
    return this.note(host, 'lock.released');
  }
  writes(host: Host, token: number | bigint, facts = {}) {
    return this.note(host, 'lock.written', { token: String(token), ...facts });
  }
}
type Case = [name: string, make: (run: LockRun) => LockRun];

function cases(verdicts: string[], all: Case[]) {
  test.each(all)(`${verdicts.join() || 'passes'}: %s`, (_, make) => {
    expect(make(new LockRun()).verdicts()).toEqual(verdicts);
  });
}

const lease = { ttlUs: 500_000, waitedUs: 500 };
const underWay = { ...lease, waitedUs: 2_500 };
const fenced = (token: number) => ({ ...lease, token: String(token) });

cases(
  [],
  [
    [
      'one after the other',
      (run) => run.gets('a').releasing('a').gets('b').released('a').released('b').gets('c'),
    ],
    ['two locks', (run) => run.gets('a').gets('b', { lock: 'other' })],
    ['a holder that has crashed', (run) => run.gets('a').restart('a').gets('b')],
    [
      'a thread that has ended',
      (run) => run.gets('a').see('a', { kind: 'recorderEnded', program: 1 }).gets('b'),
    ],
    [
      'a release by another process',
      (run) => run.gets('a', { holder: 'x' }).releasing('c', { holder: 'x' }).gets('b'),
    ],
    [
      'a lease that runs out',
      (run) => run.gets('a', fenced(1)).wait(499).gets('b', fenced(2)).releasing('b'),
    ],
    [
      'a renewal whose response comes after the release',
      (run) =>
        run
          .gets('a', lease)
          .releasing('a')
          .gets('a', underWay)
          .gets('b', lease)
          .releasing('b')
          .gets('a', lease)
          .releasing('a'),
    ],
    [
      'the same, after the next grant',
      (run) =>
        run.gets('a', lease).releasing('a').gets('b', lease).gets('a', underWay).released('a').releasing('b'),
    ],
    ['a name in the release alone', (run) => run.gets('a').releasing('a', { holder: 'x' }).gets('b')],
    [
      'a writer whose slow clock has measured a pause',
      (run) =>
        run
          .pause('a', () => run.writes('b', 2, { waitedUs: 500 }).wait(5_000))
          .writes('a', 1, { waitedUs: 4_960_000 }),
    ],
    [
      'a writer whose clock has jumped back in a pause',
      (run) =>
        run
          .pause('a', () => run.writes('b', 2, { waitedUs: 500 }).wait(5_000))
          .see('a', { kind: 'faultStarted', episode: 99, fault: 'wall-jump', targets: [0] })
          .writes('a', 1, { waitedUs: 1e6 }),
    ],
    ['a renewal', (run) => run.gets('a', fenced(1)).wait(300).gets('a', fenced(1))],
    ['writes in the order of tokens', (run) => run.writes('c', 9).writes('c', 9).writes('c', 10)],
    ['two resources', (run) => run.writes('c', 2).writes('c', 1, { resource: 'other' })],
    [
      'the late note of a writer',
      (run) => run.writes('a', 2, { waitedUs: 500 }).writes('b', 1, { waitedUs: 5_000 }),
    ],
    [
      'a replica that writes its log again',
      (run) => run.note('c', 'raft.applied', { index: 1 }).writes('c', 2).restart('c').writes('c', 1),
    ],
  ],
);

cases(
  ['lock-exclusion'],
  [
    [
      'a new grant right after a release',
      (run) =>
        run
          .gets('a', lease)
          .releasing('a')
          .gets('b', lease)
          .gets('a', underWay)
          .releasing('b')
          .releasing('a'),
    ],
    ['two holders', (run) => run.gets('a').gets('b').releasing('a')],
    ['two holders in one process', (run) => run.gets('a', { holder: 'x' }).gets('a', { holder: 'y' })],
    [
      'a grant within a lease, in a pause',
      (run) =>
        run
          .gets('a', lease)
          .pause('a', () => run.gets('b', lease))
          .releasing('a'),
    ],
    [
      'a grant within a renewed lease',
      (run) => run.gets('a', lease).wait(400).gets('a', lease).wait(400).gets('b', lease),
    ],
    [
      'a long lease that a failover loses',
      (run) => run.gets('a', { ttlUs: 6e8 }).fault(() => run.gets('b', { ttlUs: 6e8 })),
    ],
    [
      'a holder that crashes afterwards',
      (run) => run.gets('c').releasing('c').gets('a').gets('b').restart('a'),
    ],
    [
      'a release that is too late for a late note',
      (run) => run.gets('a').gets('b').wait(1_100).released('a'),
    ],
  ],
);

cases(
  ['lock-exclusion?'],
  [
    [
      'a wait that is longer than the lease',
      (run) => run.gets('a', lease).gets('b', { ...lease, waitedUs: 2e6 }),
    ],
    [
      'a pause before the note of a grant',
      (run) =>
        run
          .pause('a', () => run.wait(600).gets('b', fenced(2)))
          .gets('a', { ...fenced(1), waitedUs: 610_000 })
          .releasing('b'),
    ],
    [
      'the late note of a renewal that shortens the lease',
      (run) =>
        run
          .gets('a', { ...lease, ttlUs: 6e7 })
          .pause('a', () => run.wait(600).gets('b', lease))
          .gets('a', { ...lease, waitedUs: 605_000 })
          .releasing('a'),
    ],
    ['two tasks without names', (run) => run.gets('a').gets('a').releasing('a').releasing('a')],
    ['the late note of a release', (run) => run.gets('a').gets('b').released('a')],
    [
      'a pause before the note of a release',
      (run) =>
        run
          .gets('a', lease)
          .pause('a', () => run.gets('b', lease).wait(3_000))
          .released('a'),
    ],
    ['a crash before the note of a release', (run) => run.gets('a').gets('b').restart('a')],
    [
      'a late grant without askedAt',
      (run) =>
        run
          .fault(() => run.wait(9_000))
          .wait(4_000)
          .gets('b', lease)
          .gets('a', { ttlUs: 5e6 })
          .releasing('b'),
    ],
    [
      'a paused holder without ttlMs',
      (run) =>
        run
          .gets('a')
          .pause('a', () => run.gets('b'))
          .releasing('a'),
    ],
    ['tokens without ttlMs', (run) => run.gets('a', { token: '1' }).gets('b', { token: '2' }).releasing('a')],
  ],
);

cases(
  ['fencing-monotonic'],
  [
    ['a lower token', (run) => run.gets('a', fenced(10)).releasing('a').gets('b', fenced(9))],
    [
      'a lower token, much later',
      (run) => run.gets('a', { token: '2' }).releasing('a').wait(1_100).gets('b', { token: '1' }),
    ],
    [
      'one token for two holders',
      (run) => run.gets('a', { token: '1' }).releasing('a').gets('b', { token: '1' }),
    ],
  ],
);

cases(
  ['fencing-monotonic?'],
  [
    [
      'one token for one name on two hosts',
      (run) =>
        run.gets('a', { token: '1', holder: 'x' }).releasing('a').gets('b', { token: '1', holder: 'x' }),
    ],
    [
      'a lower token after a pause',
      (run) =>
        run
          .pause('b', () => run.gets('a', { token: '2' }).releasing('a').wait(3_000))
          .gets('b', { token: '1' }),
    ],
  ],
);

cases(
  ['no-stale-write'],
  [
    ['an older token', (run) => run.writes('c', 2n ** 63n + 1n).writes('c', 2n ** 63n)],
    ['a resource that forgets its token', (run) => run.writes('c', 2).restart('c').writes('c', 1)],
    [
      'the notes of two writers',
      (run) => run.writes('a', 2, { waitedUs: 500 }).writes('b', 1, { waitedUs: 500 }),
    ],
    [
      'one resource behind two hosts',
      (run) => run.writes('a', 2, { resource: 'db' }).wait(1_100).writes('b', 1, { resource: 'db' }),
    ],
  ],
);

cases(
  ['no-stale-write?'],
  [['the notes of two hosts', (run) => run.writes('a', 2).wait(3_000).writes('b', 1)]],
);

/** The messages of a run's violations and warnings. */
function messagesOf(run: LockRun): string[] {
  run.verdicts();
  const warnings = [...run.watchers.warnings.values()].map(({ finding }) => finding);
  return [...run.watchers.findings, ...warnings].map(({ message }) => message);
}

describe('work beyond a lease', () => {
  const overtaken = (run: LockRun) => run.gets('a', lease).wait(600).gets('b', lease);

  cases(
    [],
    [
      ['nobody else wants the lock', (run) => run.gets('a', lease).wait(900).releasing('a').gets('b', lease)],
      ['the holder acquires it anew', (run) => overtaken(run).releasing('b').gets('a', lease).releasing('a')],
      ['the holder notes the loss at once', (run) => overtaken(run).released('a')],
      [
        'it notes the loss after a pause',
        (run) =>
          run
            .gets('a', lease)
            .pause('a', () => run.wait(600).gets('b', lease).wait(900))
            .released('a'),
      ],
      [
        'renewals',
        (run) =>
          run
            .gets('a', lease)
            .wait(400)
            .gets('a', lease)
            .wait(400)
            .releasing('a')
            .gets('b', lease)
            .released('a'),
      ],
    ],
  );
  cases(
    ['lock-exclusion?'],
    [
      ['a release long after the next grant', (run) => overtaken(run).wait(900).released('a')],
      ['the next holder has finished', (run) => overtaken(run).releasing('b').releasing('a')],
    ],
  );

  test('the warning has the times, and says whether a fault can explain it', () => {
    expect(messagesOf(overtaken(new LockRun()).wait(900).releasing('a'))).toEqual([
      expect.stringMatching(/^a outlived its lease of lock door, and b got .* 61\.503 s\. No fault delayed/),
    ]);
    const paused = new LockRun().gets('a', lease);
    paused.pause('a', () => paused.wait(600).gets('b', lease)).releasing('a');
    expect(messagesOf(paused)).toEqual([expect.stringContaining('A fault may have delayed the holder.')]);
  });
});

describe('an early askedAt', () => {
  const queued = { ttlUs: 2e6, waitedUs: 4e6 };

  cases([], [['one after the other', (run) => run.gets('a', queued).releasing('a').gets('b', queued)]]);
  cases(
    ['lock-exclusion?'],
    [
      ['of both, in a fault', (run) => run.fault(() => run.gets('a', queued).wait(50).gets('b', queued))],
      ['of the first', (run) => run.gets('a', queued).gets('b', lease)],
      ['of the second, in a fault', (run) => run.fault(() => run.gets('a', lease).gets('b', queued))],
      [
        'that leaves a part of the lease',
        (run) =>
          run
            .gets('a', { ...queued, waitedUs: 1.9e6 })
            .wait(200)
            .gets('b', lease),
      ],
      [
        'before its own last release',
        (run) => run.gets('a', queued).releasing('a').gets('b', lease).gets('a', queued),
      ],
    ],
  );

  test('notes after their lease are counted apart', () => {
    expect(new LockRun().gets('a', queued).watchers.counters.taken()).toMatchObject({
      checked: { 'lock-exclusion grants': 0 },
      'noted-after-lease': { 'lock-exclusion': 1 },
    });
  });
});

describe('permits and readers', () => {
  const permit = { ...lease, permits: 2 };
  const reader = { ...lease, shared: true };
  const two = (run: LockRun, facts: object) => run.gets('a', facts).gets('b', facts);

  cases(
    [],
    [
      ['a permit is handed on', (run) => two(run, permit).releasing('a').gets('c', permit).releasing('b')],
      [
        'a permit expires',
        (run) => run.gets('a', permit).wait(400).gets('b', permit).wait(200).gets('c', permit),
      ],
      [
        'renewals of permits with tokens',
        (run) =>
          run
            .gets('a', { ...permit, token: '1' })
            .gets('b', { ...permit, token: '2' })
            .wait(99)
            .gets('a', { ...permit, token: '1' }),
      ],
      ['a semaphore grows', (run) => two(run, permit).gets('c', { ...permit, permits: 3 })],
      ['readers with one token', (run) => two(run, { ...reader, token: '1' }).gets('c', reader)],
      [
        'a writer after the readers',
        (run) => two(run, reader).releasing('a').releasing('b').gets('c', lease),
      ],
      [
        'the late note of a downgrade',
        (run) =>
          run
            .gets('a', lease)
            .gets('b', reader)
            .gets('a', { ...underWay, shared: true })
            .releasing('a'),
      ],
    ],
  );
  cases(
    ['lock-exclusion'],
    [
      ['a writer beside a reader', (run) => run.gets('a', reader).gets('b', lease).releasing('a')],
      ['a reader beside a writer', (run) => run.gets('a', lease).gets('b', reader).releasing('a')],
      ['an upgrade beside a reader', (run) => two(run, reader).gets('a', lease).releasing('b')],
      [
        'more readers than permits',
        (run) => two(run, { ...permit, ...reader }).gets('c', { ...permit, ...reader }),
      ],
    ],
  );
  cases(
    ['lock-exclusion?'],
    [
      [
        'the late note of a release',
        (run) => two(run, permit).gets('c', permit).released('a').releasing('b'),
      ],
      [
        'work beyond the lease of a permit',
        (run) =>
          run.gets('a', permit).wait(600).gets('b', permit).gets('c', permit).releasing('a').releasing('b'),
      ],
      [
        'two permits without names',
        (run) => run.gets('a', permit).gets('a', permit).releasing('a').releasing('a'),
      ],
    ],
  );

  test('the finding names all holders, or else the options for sharing a lock', () => {
    expect(messagesOf(two(new LockRun(), permit).gets('c', permit))).toEqual([
      'Lock door was granted to c, while a and b held all its 2 permits.',
    ]);
    const exclusive = two(new LockRun(), lease);
    expect(messagesOf(exclusive)).toEqual([
      expect.stringMatching(/is exclusive, unless .* permits .* shared/),
    ]);
  });
});

describe('re-entrance', () => {
  const named = { ttlUs: Infinity, waitedUs: 500, holder: 'x' };
  const entry = { ...lease, reentrant: true };
  const leftInner = (run: LockRun, facts: object) =>
    run.gets('a', facts).gets('a', facts).releasing('a', facts);

  cases(
    [],
    [
      ['a correct lock', (run) => leftInner(run, entry).releasing('a').gets('b', entry)],
      ['the same without the option', (run) => leftInner(run, named).releasing('a', named).gets('b', lease)],
      ['a renewal inside', (run) => leftInner(run, entry).gets('a', lease).releasing('a').gets('b', entry)],
      [
        'renewals, each time with one release',
        (run) => leftInner(leftInner(run, named).gets('b').releasing('b'), named),
      ],
    ],
  );
  cases(
    ['lock-exclusion'],
    [
      ['the inner release frees the lock', (run) => leftInner(run, entry).gets('b', entry).releasing('a')],
      [
        'the same with two notes for a release',
        (run) => leftInner(run, entry).released('a').gets('b', entry).releasing('a'),
      ],
    ],
  );
  cases(
    ['lock-exclusion?'],
    [
      [
        'a renewal with the option',
        (run) => leftInner(leftInner(run, entry).gets('b', entry).releasing('b'), entry),
      ],
      [
        'an entry that may not have renewed the lease',
        (run) =>
          run
            .gets('a', entry)
            .wait(400)
            .gets('a', entry)
            .wait(200)
            .gets('b', entry)
            .releasing('a')
            .releasing('a'),
      ],
    ],
  );

  test('without the option, an inner release that frees the lock is a warning', () => {
    const run = leftInner(new LockRun(), named).gets('b').releasing('b').releasing('a', named);
    expect(messagesOf(run)).toEqual([
      expect.stringMatching(/^Not proved: .* the inner release freed the lock/),
    ]);
  });
});

describe('early and late notes in one system', () => {
  const overlap = (run: LockRun) => run.withLateNotesInCode().gets('c').releasing('c').gets('a').gets('b');
  cases(['lock-exclusion?'], [['a holder dies before its note', (run) => overlap(run).restart('a')]]);
  cases(
    ['lock-exclusion'],
    [
      ['its note is an early one', (run) => overlap(run).releasing('a')],
      ['it dies long after its note was due', (run) => overlap(run).wait(1_100).restart('a')],
    ],
  );
});
