import { describe, expect, test } from 'vitest';
import { ObservedRun } from './observed-run.test-support.ts';
import { evidence, property } from './index.ts';
import type { Evidence } from './index.ts';
import { Watchers } from './watchers.ts';
import type { FoldSpec } from './fold.ts';
import type { Property } from './property.ts';

const noGap = property('no-gap', {
  start: () => 0,
  on: {
    applied: (last, o, fail) => (o.index === last + 1 ? o.index : fail(`applied ${o.index} after ${last}`)),
    snapshotRestored: (_, o) => o.index,
  },
});

const facts = {
  servers: [0],
  hosts: 1,
  progressBoundUs: 1,
  rhoPpm: 10_000,
  maxStates: 1,
  searchAnyway: false,
};

describe('property()', () => {
  test('folds over each boot of a node; a restart starts again', () => {
    const run = new ObservedRun([noGap]);
    run.apply(0, 1, 1).apply(1, 1, 1).apply(0, 2, 1);
    run.restart(0, { term: 1, votedFor: null, terms: [] }).apply(0, 1, 1);
    expect(run.findings).toEqual([]);
  });

  test('reports what broke, where and when, with the observation as evidence', () => {
    const run = new ObservedRun([noGap]);
    run.apply(0, 1, 1).apply(0, 3, 1);
    expect(run.findings).toMatchObject([
      { property: 'no-gap', message: 'applied 3 after 1', at: 2_000, seq: 2, nodes: [0] },
    ]);
    expect(run.findings[0]?.evidence[0]?.text).toContain('applied index 3, term 1');
  });

  test('accepts custom kinds, and one state for the whole world that is checked at the end', () => {
    const balanced = property('balanced', {
      start: () => 0,
      scope: 'world',
      on: { moved: (sum, o: { kind: 'moved'; amount: number }) => sum + o.amount },
      end: (sum, fail) => {
        if (sum !== 0) fail(`${sum} is missing`);
      },
    });
    const run = new ObservedRun([balanced]);
    run.see(0, { kind: 'moved', amount: 5 }).see(1, { kind: 'moved', amount: -4 }).end();
    expect(run.findings).toMatchObject([{ property: 'balanced', message: '1 is missing' }]);
  });

  test('passes on other errors, because a mistake in a property is not a violation', () => {
    const broken = property('broken', {
      start: () => 0,
      on: {
        started: () => {
          throw new TypeError('my mistake');
        },
      },
    });
    expect(() => new ObservedRun([broken]).see(0, { kind: 'started' })).toThrow(
      'property "broken": on.started threw TypeError: my mistake',
    );
  });

  test('refuses an id that cannot stand in a report, and a property that watches nothing', () => {
    expect(() => property('no gap!', { start: () => 0, on: { started: (s) => s } })).toThrow(
      'an id is made of letters',
    );
    expect(() => property('idle', { start: () => 0, on: {} })).toThrow('it watches nothing');
  });

  test.each([
    ['no start', { on: { started: () => 0 } }, 'property "x": it has no function start'],
    ['no kinds', { start: Number }, 'property "x": it has no on,'],
    ['a step that is none', { start: Number, on: { started: 5 } }, 'property "x": on.started is no function'],
    ['no kinds but null', { start: Number, on: null }, 'property "x": it has no on,'],
    ['an end that is none', { start: Number, on: {}, end: 5 }, 'property "x": end is no function'],
  ])('refuses a property with wrong types, and says what to write: %s', (_name, spec, message) => {
    const make = (): unknown => property('x', spec as unknown as FoldSpec<number>);
    expect(make).toThrow(message);
    const next = expect.stringMatching(/^Write property\('x', \{ start: /) as unknown;
    expect(make).toThrow(expect.objectContaining({ code: 'BAD_SCENARIO', next }));
  });
});

test('refuses an unknown field or scope', () => {
  const make = (more: object) => () => property('x', { start: () => 0, on: { started: (n) => n }, ...more });
  expect(make({ scop: 'world' })).toThrow('property "x": it has no "scop".');
  expect(make({ scope: 'wrld' })).toThrow('property "x": there is no scope "wrld".');
});

describe('a function that forgets to return the state', () => {
  const watching = (own: Property): Watchers =>
    new Watchers([own], {
      servers: [0],
      hosts: 1,
      progressBoundUs: 0,
      rhoPpm: 0,
      maxStates: 1,
      searchAnyway: false,
    });
  const observeTwice = (watchers: Watchers): void => {
    for (const seq of [1, 2])
      watchers.observe({ kind: 'tick' }, { at: seq, node: 0, group: 0, boot: 1, seq });
  };

  test('is reported at once, because a property without state would seem to hold', () => {
    const tick = (last: number, _: unknown, fail: (message: string) => never): void => {
      if (last > 5) fail(`tick after ${last}`);
    };
    const own = property('ticks', { start: () => 0, on: { tick } } as never);
    expect(() => observeTwice(watching(own))).toThrow(
      expect.objectContaining({
        code: 'BAD_SCENARIO',
        message: 'property "ticks": on.tick returned no state.',
        next: 'Return the state, changed or not.',
      }),
    );
  });

  test('is reported if it returns a promise', () => {
    const tick = async (last: number, _: unknown, fail: (message: string) => never): Promise<number> => {
      await Promise.resolve();
      return fail(`tick after ${last}`);
    };
    const own = property('later', { start: () => 0, on: { tick } } as never);
    expect(() => observeTwice(watching(own))).toThrow('property "later": on.tick returned a promise.');
  });

  test('is fine if there is no state', () => {
    const tick = (): void => {};
    const watchers = watching(property('none', { start: () => null, on: { tick } } as never));
    observeTwice(watchers);
    expect(watchers.findings).toEqual([]);
  });
});

test('a fold can report data, with an earlier observation as evidence', () => {
  const lease = property('lease', {
    start: (): Evidence | null => null,
    scope: 'world',
    on: {
      granted: (_, o, _fail, e) => evidence(o, e, 'granted the lease'),
      wrote: (granted, o, fail) =>
        granted === null
          ? granted
          : fail({
              rule: 'foreign-write',
              message: 'n1 wrote without the lease.',
              about: { order: Number(o['order']) },
              evidence: [granted],
            }),
    },
  });
  const watchers = new Watchers([lease], facts);
  watchers.observe({ kind: 'granted', to: 0 }, { at: 10, node: 0, group: 0, boot: 1, seq: 1 });
  watchers.observe({ kind: 'wrote', order: 7 }, { at: 20, node: 1, group: 0, boot: 1, seq: 2 });
  expect(watchers.findings).toEqual([
    {
      property: 'lease',
      rule: 'foreign-write',
      message: 'n1 wrote without the lease.',
      about: { order: 7 },
      at: 20,
      seq: 2,
      nodes: [0, 1],
      evidence: [
        { at: 10, node: 0, text: 'granted the lease', observation: { kind: 'granted', to: 0 } },
        { at: 20, node: 1, text: 'wrote order 7', observation: { kind: 'wrote', order: 7 } },
      ],
    },
  ]);
});

test('a state for the whole world can report what another host did', () => {
  const own = property<number>('one', {
    scope: 'world',
    start: () => -1,
    on: { leads: (last, _, fail, { node }) => (last < 0 || last === node ? node : fail('Two lead.')) },
  });
  const watchers = new Watchers([own], {
    servers: [0, 1],
    hosts: 2,
    progressBoundUs: 0,
    rhoPpm: 0,
    maxStates: 1,
    searchAnyway: false,
  });
  for (const node of [0, 1])
    watchers.observe({ kind: 'leads' }, { at: 10 + node, node, group: 0, boot: 1, seq: 1 + node });
  expect(watchers.findings[0]!.evidence).toEqual([
    { at: 10, node: 0, text: 'leads', observation: { kind: 'leads' } },
    { at: 11, node: 1, text: 'leads', observation: { kind: 'leads' } },
  ]);
});

describe('the end of a fold', () => {
  const silent = (scope: 'boot' | 'node' | 'world'): Property =>
    property(`never-${scope}`, { scope, start: () => 0, on: {}, end: (_, fail) => fail('nobody spoke') });

  test('checks the world and every server, even without observations', () => {
    const run = new ObservedRun([silent('world'), silent('node'), silent('boot')]).end();
    expect(run.violated).toEqual(['never-world', 'never-node', 'never-boot']);
  });

  test('gets each server once, with its state', () => {
    const seen: number[] = [];
    const counting = property('counting', {
      start: () => 0,
      on: { started: (count) => count + 1 },
      end: (count) => void seen.push(count),
    });
    new ObservedRun([counting]).see(1, { kind: 'started' }).see(1, { kind: 'started' }).end();
    expect(seen).toEqual([0, 2, 0]);
  });
});

describe('Watchers', () => {
  test('keep the first finding of each property, and go on with the others', () => {
    const other: Property = { ...noGap, id: 'other' };
    const run = new ObservedRun([noGap, other]);
    run.apply(0, 2, 1).apply(0, 9, 1);
    expect(run.violated).toEqual(['no-gap', 'other']);
  });

  test('create shared facts once per run, and update them before the properties', () => {
    const heard: string[] = [];
    const sharing = (id: string): Property => ({
      ...noGap,
      id,
      watch: (context) => {
        context.shared('ear', () => ({ on: { started: () => void heard.push('shared') } }));
        return { on: { started: () => void heard.push(id) } };
      },
    });
    const watchers = new Watchers([sharing('a'), sharing('b')], facts);
    watchers.observe({ kind: 'started' }, { at: 0, node: 0, group: 0, boot: 1, seq: 1 });
    expect(heard).toEqual(['shared', 'a', 'b']);
    expect(watchers.observations).toBe(1);
  });

  test('refuse two properties with the same id', () => {
    expect(() => new Watchers([noGap, noGap], facts)).toThrow('"no-gap": another one has that id');
  });
});
