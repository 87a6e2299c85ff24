import { describe, expect, test } from 'vitest';
import { Watchers } from '../watchers.ts';
import { converges, type ConvergesOptions } from './converges.ts';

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
    expect(run.watchers.findings[0]!.stuck).toMatchObject({ replica: 0, edit: { id: 'e12', author: 1 } });
    expect(run.watchers.findings[0]!.details![0]).toMatch(
      /^a made e1 at .* and b made e12 at .* merged them/,
    );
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

test('a state that is old, or never changes, proves nothing', () => {
  const hanging = edited().shows('a', ['e1']);
  hanging.waitsAfter(60);
  expect(hanging.note('a', 'unchanged').end()).toBe('? A call of state() on b never returned.');
  const constant = new SyncRun({});
  for (let id = 0; id < 20; id += 1) constant.edits('a', `e${id}`);
  expect(constant.end()).toMatch(/^\? state\(\) returned the same before and after 20 edits/);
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
