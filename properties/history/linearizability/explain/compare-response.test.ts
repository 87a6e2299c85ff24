import { describe, expect, test } from 'vitest';
import { checkLinearizable, type NotLinearizable } from '../check.ts';
import type { AnyModel } from '../model.ts';
import { modelNamed } from '../models-by-name.ts';
import { oneByOne, type Step } from '../models/collections/sequence.test-support.ts';

/** The steps are those of one session, a millisecond apart, so no lease runs out. */
function violationOf(model: string | AnyModel, steps: readonly Step[]): NotLinearizable {
  const history = oneByOne(...steps).map((one, i) => ({
    ...one,
    session: 1,
    invokedUs: 1_000 * i,
    completedUs: 1_000 * i + 500,
  }));
  const result = checkLinearizable(typeof model === 'string' ? modelNamed(model) : model, history);
  if (result.verdict !== 'violation') throw new Error(`the verdict is ${result.verdict}`);
  return result;
}

/** Each field that differs, as `name: expected / observed`. */
function differencesOf(model: string, steps: readonly Step[]): string {
  const { comparison, message } = violationOf(model, steps);
  const differing = comparison?.fields.filter(({ differs }) => differs) ?? [];
  for (const { name } of differing) expect(message).toContain(name);
  return differing.map(({ name, expected, observed }) => `${name}: ${expected} / ${observed}`).join('; ');
}

const acquire = (holder: string) => ({ f: 'acquire', lock: 'l', holder, waitUs: 0 });
const release = (holder: string, token = 7) => ({ f: 'release', lock: 'l', holder, token });
const renew = (token: number) => ({ f: 'renew', lock: 'l', holder: 'a', token, roundTripUs: 0 });
const granted = (token: number, count = 1) => ({ token, count, ttlUs: 4_000_000 });
const held: Step = [acquire('a'), granted(7)];
const freed: Step = [release('a'), { released: true, count: 0 }];

describe('the model lock', () => {
  test('a re-entry that is not counted', () => {
    const result = violationOf('lock', [held, held]);
    expect(result.reason).toBe(
      'Process 1’s “acquire l as a in session 1” returned count 1, but count 2 is right',
    );
    expect(result.details.slice(0, 4)).toEqual([
      '  field  expected  observed',
      '  token  7         7',
      '✗ count  2         1',
      '  ttlUs  any       4000000',
    ]);
  });

  test.each<[string, Step[]]>([
    ['token: 7 / 8', [held, [acquire('a'), granted(8, 2)]]],
    ['token: 8 or more / 7', [held, freed, held]],
    ['count: 2 / null', [held, [acquire('a'), { token: 7 }]]],
    ['count: 0 / 1', [held, [release('a'), { count: 1 }]]],
    ['error: NOT_OWNER / STALE_TOKEN', [held, [release('b'), { error: 'STALE_TOKEN' }]]],
    ['error: STALE_TOKEN / null; ttlUs: null / 9', [held, [renew(6), { ttlUs: 9 }]]],
    ['renewed: true / null; error: null / NOT_OWNER', [held, [renew(7), { error: 'NOT_OWNER' }]]],
    ['token: 1 or more / null; count: 1 / null; busy: null / true', [[acquire('a'), { busy: true }]]],
    ['busy: true / null; token: null / 8; count: null / 1', [held, [acquire('b'), { token: 8, count: 1 }]]],
  ])('%s', (differences, steps) => {
    expect(differencesOf('lock', steps)).toBe(differences);
  });
});

const at = { barrier: 'b', creation: 3, participant: 'p' };
const create = { f: 'createBarrier', barrier: 'b' };
const created: Step = [create, { creation: 3, generation: 1 }];
const registered: Step = [
  { f: 'register', ...at },
  { registered: true, generation: 1 },
];
const arrive = (generation: number) => ({ f: 'arrive', ...at, generation });

describe('the model barrier', () => {
  test.each<[string, Step[]]>([
    ['generation: 1 / 2', [created, registered, [arrive(1), { outcome: 'tripped', generation: 2 }]]],
    ['outcome: tripped / broken', [created, registered, [arrive(1), { outcome: 'broken', generation: 1 }]]],
    ['generation: 1 / 4', [[create, { creation: 3, generation: 4 }]]],
    ['creation: 3 / 4', [created, [create, { creation: 4, generation: 1 }]]],
    ['creation: 4 or more / 3', [created, [{ f: 'destroyBarrier', ...at }, { destroyed: true }], created]],
    [
      'current: 1 / 2',
      [
        created,
        registered,
        [arrive(5), { error: 'FUTURE_GENERATION', barrier: 'b', generation: 5, current: 2 }],
      ],
    ],
    [
      'reset: true / false',
      [
        created,
        [
          { f: 'reset', ...at, generation: 1 },
          { generation: 2, reset: false },
        ],
      ],
    ],
  ])('%s', (differences, steps) => {
    expect(differencesOf('barrier', steps)).toBe(differences);
  });
});

describe('a lock whose response is a single value', () => {
  const takes = (client: number, value: unknown): Step => [{ f: 'acquire', client, leaseUs: 9_000 }, value];

  test.each(['mutex', 'owned-mutex', 'reentrant-mutex', 'leased-lock'])('%s', (model) => {
    expect(violationOf(model, [takes(0, true), takes(1, true)]).message).toMatch(
      /The model allows “not acquired”\.$/,
    );
  });

  test('semaphore', () => {
    expect(violationOf('semaphore', [takes(0, false)]).message).toMatch(/The model allows “acquired”\.$/);
  });

  test('fenced-mutex', () => {
    const steps: Step[] = [takes(0, 5), [{ f: 'release', client: 0 }, true], takes(1, 5)];
    expect(violationOf('fenced-mutex', steps).message).toMatch(/The model allows “token 6 or more”\.$/);
  });

  test('a copy of the model with a step of its own does not list the responses of the original', () => {
    const copy = { ...modelNamed('owned-mutex'), step: () => null };
    expect(violationOf(copy, [takes(0, true)]).comparison).toBeUndefined();
  });
});
