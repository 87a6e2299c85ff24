import { describe, expect, test } from 'vitest';
import { Watchers } from '../../watchers.ts';
import { converges, type ConvergesOptions } from './converges.ts';
import { detailOf } from '../../finding.ts';

const hostNames = ['a', 'b', 'c'];

/** The replicas a and b have opened. */
class SyncRun {
  readonly watchers: Watchers;
  readonly #boots = [1, 1, 1];
  #now = { at: 0, seq: 0 };

  constructor(options: ConvergesOptions = { additions: true }) {
    this.watchers = new Watchers(
      [converges(options)],
      { servers: [], hosts: 3, hostNames } as never,
      () => {},
    );
    for (const host of ['a', 'b']) this.opens(host);
  }

  note(host: string, name: string, fields: object = {}): this {
    const observation = { kind: 'recorded', name: `sync.${name}`, fields, number: this.#now.seq, program: 1 };
    this.watchers.observe(observation, this.#later(hostNames.indexOf(host)));
    return this;
  }

  opens(host: string): this {
    this.#boots[hostNames.indexOf(host)]! += 1;
    return this.note(host, 'started').note(host, 'opened').shows(host, []);
  }

  edits(host: string, id: string): this {
    return this.note(host, 'edits', { id }).note(host, 'edited', { id });
  }

  shows(hosts: string, state: unknown): this {
    for (const host of hosts) this.note(host, 'state', { json: JSON.stringify(state) });
    return this;
  }

  hears(kind: string): this {
    this.watchers.observe({ kind }, this.#later(0));
    return this;
  }

  /** The counters of a run that has ended. */
  get counts() {
    return this.watchers.counters.taken()?.['sync'];
  }

  waitsAfter(seconds: number, events = 1): boolean {
    this.#now = { at: this.#now.at + seconds * 1e6, seq: this.#now.seq + events };
    return this.watchers.waits(this.#later(0), 0);
  }

  end(): string {
    this.watchers.end(this.#later(0));
    const [[finding], [undecided]] = [this.watchers.findings, this.watchers.undecided];
    return finding ? `${finding.rule}: ${finding.message}` : undecided ? `? ${undecided.message}` : 'passes';
  }

  #later(node: number) {
    this.#now = { at: this.#now.at + 1_000, seq: this.#now.seq + 1 };
    return { ...this.#now, node, group: 0, boot: this.#boots[node]! };
  }
}

const edited = (options?: ConvergesOptions) => new SyncRun(options).edits('a', 'e1');

describe('with additions', () => {
  test.each<[string, () => SyncRun, RegExp]>([
    ['all have the edit', () => edited().shows('ab', ['e1']), /^passes/],
    [
      'one lacks it',
      () => edited().shows('a', ['e1']),
      /^lost-edit: The edit e1, which a made .* on b .* a has it/,
    ],
    ['all lack it', edited, /^lost-edit: .* No replica has it/],
    ['it went with its crashed author', () => edited().opens('a'), /^passes/],
    [
      'only its restarted author lacks it',
      () => edited().shows('b', ['e1']).opens('a'),
      /before a restart, is missing on a/,
    ],
    ['it never ended', () => new SyncRun().note('a', 'edits', { id: 'e1' }), /^passes/],
    ['all have it twice', () => edited().shows('ab', ['e1', 'e1']), /^doubled-edit: .* on a and b/],
    ['the order differs', () => edited().shows('a', ['e1', 'x']).shows('b', ['x', 'e1']), /^different-order/],
    ['a state is no list', () => edited().shows('ab', { e1: 1 }), /^\? .* must return an array or a Set/],
    ['an id comes again', () => edited().edits('b', 'e1'), /^\? .* an id that no other edit has/],
  ])('%s', (_, run, verdict) => expect(run().end()).toMatch(verdict));
});

describe('without additions', () => {
  test('an edit may vanish everywhere', () => expect(edited({}).end()).toBe('passes'));

  test('a difference is named by its path, and the newer edit is followed to the replica that lacks it', () => {
    const run = edited({}).edits('b', 'e12');
    run.shows('a', { map: { k: 'e1' } }).shows('b', { map: { k: 'e12' } });
    expect(run.end()).toMatch(/^different-states: .*, at map.k: a has "e1", but b has "e12"/);
    expect(detailOf(run.watchers.findings[0], 'sync')!.stuck).toMatchObject({
      replica: 0,
      edit: { id: 'e12', author: 1 },
    });
    expect(run.watchers.findings[0]!.details![0]).toMatch(
      /^a made e1 at .* and b made e12 at .* merged them/,
    );
  });

  test('an edit in the path is followed to the replica that differs from the others', () => {
    const run = edited({}).opens('c').edits('a', 'e2');
    run.shows('ac', { e1: 'right', e2: 'right' }).shows('b', { e1: 'wrong', e2: 'right' }).end();
    expect(detailOf(run.watchers.findings[0], 'sync')!.stuck).toMatchObject({
      replica: 1,
      edit: { id: 'e1' },
    });
  });

  test('no edit is followed if the difference names none', () => {
    const run = edited({}).shows('a', { count: 1, last: 'e1' }).shows('b', { count: 2, last: 'e0' });
    run.end();
    expect(detailOf(run.watchers.findings[0], 'sync')!.stuck).toEqual({ replica: 1, differing: [0, 1] });
  });
});

describe('a replica that does not work', () => {
  test('is a violation if others have opened', () => {
    const run = new SyncRun().note('c', 'started').note('c', 'not-opened', { error: 'Error: no' });
    expect(run.end()).toMatch(/^never-opened: The replica of c never opened.* rejected with Error: no/);
  });

  test("leaves the verdict open if the user's functions are the likelier reason", () => {
    expect(new SyncRun().opens('a').note('a', 'started').end()).toMatch(/^\? .*only once/);
    expect(new SyncRun().note('a', 'state', { error: 'TypeError' }).end()).toMatch(
      /^\? state\(\) failed on a/,
    );
  });
});

test('a state that is old proves nothing', () => {
  const hanging = edited().shows('a', ['e1']);
  hanging.waitsAfter(60);
  expect(hanging.note('a', 'unchanged').end()).toBe('? A call of state() on b never returned.');
});

describe('a run counts only if an edit has reached another replica', () => {
  const outcomeOf = (run: SyncRun) => [
    run.end(),
    ...Object.keys(run.counts ?? {}).filter((key) => key.endsWith('runs') && !key.startsWith('sent')),
  ];
  const [SYNCHRONISED, ISOLATED] = [
    ['passes', 'synchronised runs'],
    ['passes', 'isolated runs'],
  ];

  test('which an id shows, even if a later edit removes it', () => {
    expect(outcomeOf(edited({}).shows('ab', ['e1']).shows('ab', []))).toEqual(SYNCHRONISED);
    expect(outcomeOf(edited({}).shows('a', ['e1']).shows('a', []))).toEqual(ISOLATED);
    expect(outcomeOf(edited({}))).toEqual(ISOLATED);
  });

  test('or without ids, a new state on which all agree, and which one has reached without editing', () => {
    expect(outcomeOf(edited({}).shows('ab', 1).edits('a', 'e2').shows('ab', 2))).toEqual(SYNCHRONISED);
    expect(outcomeOf(edited({}).edits('b', 'e2').shows('ab', 1))).toEqual(ISOLATED);
    expect(outcomeOf(edited({}).shows('a', 1).shows('a', []))).toEqual(ISOLATED);
  });

  test('which a document that arrives late from the server is not', () => {
    expect(outcomeOf(edited({}).shows('ab', { title: 'Untitled' }))).toEqual(ISOLATED);
  });

  test('and if a pause stops the load after one edit that does not arrive, that is no violation', () => {
    const run = new SyncRun().note('a', 'edits', { id: 'e1', sent: 0 }).note('a', 'edited', { id: 'e1' });
    expect(outcomeOf(run.shows('a', ['e1']).hears('pauseBegan'))).toEqual(ISOLATED);
  });

  test('and if none of many has, their difference is no violation', () => {
    const run = new SyncRun();
    const ids = Array.from({ length: 10 }, (_, n) => `e${n}`);
    for (const id of ids) run.note('a', 'edits', { id, sent: 3 }).note('a', 'edited', { id });
    run.note('a', 'state', { json: JSON.stringify(ids), sent: 5 });
    expect(outcomeOf(run)).toEqual(ISOLATED);
  });
});

describe('an edit that goes with its crashed author', () => {
  const crashed = (options: ConvergesOptions) =>
    new SyncRun(options).edits('b', 'e0').shows('ab', ['e0']).edits('a', 'e1').opens('a').shows('a', ['e0']);

  test('is counted', () => {
    const run = crashed({ additions: true, durable: false });
    expect([run.end(), run.counts]).toEqual(['passes', { 'synchronised runs': 1, 'vanished edits': 1 }]);
  });

  test('is what tries durable, so a run without a crash counts none', () => {
    const run = edited({ additions: true, durable: true }).shows('ab', ['e1']);
    expect([run.end(), run.counts]).toMatchObject(['passes', { 'edits before a crash': 0 }]);
  });

  test('is a violation if the engine is durable, unless the edit had not ended', () => {
    const durable = { additions: true, durable: true };
    expect(crashed(durable).end()).toMatch(/^lost-in-crash: The edit e1, which a made .* before a restart/);
    expect(new SyncRun(durable).note('a', 'edits', { id: 'e1' }).opens('a').end()).toBe('passes');
    expect(() => converges({ durable: true })).toThrow('durable: true needs additions: true');
  });
});

test('a pause allows settleMs, and no more', () => {
  const synchronised = edited({ settleMs: 10_000 }).shows('ab', ['e1']);
  const run = synchronised.edits('a', 'e2').shows('a', ['e1', 'e2']).hears('pauseBegan');
  const looksAfter = (seconds: number) => {
    run.waitsAfter(seconds);
    return run.note('a', 'unchanged').note('b', 'unchanged').watchers.findings[0]?.message;
  };
  expect([looksAfter(9), looksAfter(8)]).toEqual([undefined, undefined]);
  expect(looksAfter(2)).toMatch(
    /^The replicas differ although the faults and the edits had stopped at 0\.\d+ s/,
  );
});

describe('the run goes on', () => {
  test('while the states differ, and for a while after their last change', () => {
    const run = edited().shows('a', ['e1']);
    expect(run.waitsAfter(100)).toBe(true);
    run.shows('b', ['e1']);
    expect([run.waitsAfter(30), run.waitsAfter(10)]).toEqual([true, false]);
  });

  test('but not while the programs only keep each other busy, which proves nothing', () => {
    const run = edited().shows('a', ['e1']);
    expect([run.waitsAfter(1), run.waitsAfter(5, 6_000)]).toEqual([true, false]);
    expect(run.end()).toMatch(/^\? The run was ended early.* is missing on b/);
  });
});
