import { describe, expect, test } from 'vitest';
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import type { Stated } from '../options.ts';
import type { SampleRow } from '../rows.ts';
import { listOf, placeOf } from '../schedule.ts';
import type { Setting } from '../setting.ts';
import type { LearntScene } from './learn-scenes.ts';
import { scriptsOf } from './list.ts';
import type { SceneName } from './script.ts';
import { stepsIn, type Step } from './steps.ts';

describe('the steps in a record', () => {
  const [SERVER, VICTIM] = [0, 1];
  const frames = (...lines: string[]) =>
    lines.map((line) => ({ line, owner: line.includes('/') ? line.split('/')[0] : '', start: line }));
  const sends = (at: number, bytes = 10) =>
    [at, VICTIM, { kind: 'cardMoment', phase: 'takes', what: 'sends', to: SERVER, bytes }] as const;
  const taken = (at: number, name: string, stack: object[], more = {}, text = `${name} orders`) => {
    const facts = { kind: 'command', name, shape: `${name} orders`, ...more };
    return [
      at,
      SERVER,
      {
        kind: 'requestTaken',
        request: `r${at}`,
        cause: 'call 1',
        from: VICTIM,
        place: '',
        text,
        facts,
        stack,
      },
    ] as const;
  };
  const read = (...events: (readonly [number, number, object])[]) =>
    stepsIn({
      observations: events.map(([, , observation], step) => ({ step, observation })),
      steps: { at: events.map(([at]) => at), host: events.map(([, host]) => host), seq: [...events.keys()] },
    } as unknown as RunRecord).steps;

  test("have the library's line, and neither that of the driver, of a helper, nor of the adapter", () => {
    const stack = (line: string) => frames('driver/a.js:1', 'lock/send.js:5', line, 'adapter.js:3');
    const steps = read(
      sends(0),
      taken(500, 'GET', stack('lock/index.js:41')),
      sends(1_000),
      taken(1_500, 'DEL', stack('lock/index.js:44')),
    );
    expect(steps.map(({ name, line }) => `${name} ${line}`)).toEqual([
      'GET lock/index.js:41',
      'DEL lock/index.js:44',
    ]);
  });

  test('are the same for a script, whether its text or its digest is sent', () => {
    const script = { scriptHash: 'abc' };
    const [byText, byDigest] = read(
      sends(0),
      taken(500, 'EVAL', [], script),
      sends(1_000),
      taken(1_500, 'EVALSHA', [], script),
    );
    expect(byText!.label).toBe(byDigest!.label);
  });

  test('are told apart by their arguments if they share a name and a line', () => {
    const namesOf = (...sent: (readonly [facts: object, text: string])[]) =>
      read(
        ...sent.flatMap(([facts, text], i) => [
          sends(i * 1_000),
          taken(i * 1_000 + 500, 'EVAL', frames('lock.js:5'), facts, `EVAL (script) 1 ${text}`),
        ]),
      ).map(({ name }) => name);
    const take = { scriptHash: 'a', scriptCalls: ['GET', 'SET'] };
    const release = { scriptHash: 'b', scriptCalls: ['GET', 'DEL'] };
    expect(namesOf([take, 'orders call-1'], [release, 'orders call-1'])).toEqual([
      'EVAL with SET',
      'EVAL with DEL',
    ]);
    expect(namesOf([take, 'orders renew'], [take, 'orders free'])).toEqual([
      'EVAL with renew',
      'EVAL with free',
    ]);
    expect(namesOf([take, 'orders call-1'], [take, 'orders call-2'])).toEqual(['EVAL', 'EVAL']);
  });

  test("leave out a driver's heartbeat, but not the messages of an unknown protocol", () => {
    expect(
      read(sends(0), sends(100_000), taken(100_500, 'GET', [])).map(({ isRoutine }) => isRoutine),
    ).toEqual([true, false]);
    expect(read(sends(0, 57))).toMatchObject([{ isRoutine: false, name: 'a message of 57 bytes' }]);
  });
});

describe('the list of scripts', () => {
  const stepsOf = (...all: string[]): Step[] =>
    all.map((text, atUs) => {
      const [phase, name] = text.split(' ') as [Step['phase'], string];
      const kind = name === 'work' ? 'works' : 'sends';
      return { kind, phase, atUs, label: name, name, line: '', isRoutine: false };
    });
  const scene = (name: SceneName, steps: Step[], more: Partial<LearntScene> = {}): LearntScene => ({
    scene: { name, victim: 'write', rivals: 'write' },
    seed: 1,
    caller: 1,
    hasWorked: true,
    fills: true,
    mistakes: [],
    lines: {},
    names: {},
    steps,
    ...more,
  });
  const turn = ['keeps work', 'releases GET', 'releases DEL'];
  const alone = scene('alone', stepsOf('takes SET', ...turn));
  const queue = scene('queue', stepsOf('waits SET', 'waits SET', 'waits SET', 'takes-over SET', ...turn));
  const scripts = (learnt: LearntScene[], serverHosts = [0], failoverUs = 0) =>
    scriptsOf(
      learnt,
      { kind: 'lock' } as Stated,
      { kind: 'lock', serverHosts, failoverUs, masterHost: 1 } as unknown as Setting,
      ['a', 'b', 'c'],
    );
  const namesIn = (row: string, all = scripts([alone, queue])) =>
    all.filter((one) => one.row === row).map(({ script }) => script.aim.name);

  test('has each gap once, which folds a loop and what the scenes have in common', () => {
    expect(namesIn('long-pauses')).toEqual([
      'taking the free lock, between SET and its work',
      'holding the lock, in its work, before GET',
      'releasing the lock, between GET and DEL',
      'releasing the lock, after DEL',
      'waiting in the middle of a queue, between SET and SET',
    ]);
    expect(namesIn('held-requests')).toHaveLength(4);
  });

  test('has no steps of a victim that never got in, but reports the mistake of its scene', () => {
    const orphan = scene('orphan', stepsOf('takes PTTL', 'takes PTTL'), {
      hasWorked: false,
      doomedUs: 1,
      mistakes: ['stall'],
    });
    expect(namesIn('worker-killed', scripts([orphan]))).toEqual([
      expect.stringContaining('before the next caller asks'),
    ]);
  });

  test('takes each server away while the lock is free, and at each step of a holder', () => {
    const names = namesIn('minority-away', scripts([alone, queue], [0, 1, 2]));
    expect(names.slice(0, 6).join()).toBe('a cut off,b cut off,c cut off,a killed,b killed,c killed');
    expect(names).toContain('c cut off while holding the lock, in its work, before GET');
    expect(names).toHaveLength(6 + 6 * alone.steps.length);
  });

  test('restarts a server at each step of a holder, and replaces the master if another can take over', () => {
    expect(namesIn('restart-at-step').slice(0, 2)).toEqual([
      'a restarted while taking the free lock, between SET and its work',
      'a restarted by a power cut while taking the free lock, between SET and its work',
    ]);
    const failovers = namesIn('failover-at-step', scripts([alone], [0, 1, 2], 6_000_000));
    expect(failovers).toHaveLength(2 * alone.steps.length);
    expect(failovers).toContain('b killed while releasing the lock, between GET and DEL');
    expect(namesIn('failover-at-step')).toEqual([]);
  });

  test('is gone through once by any stretch of seeds, with the pauses right after the first sample', () => {
    const list = listOf([{ id: 'no-faults' }, { id: 'mixed' }] as SampleRow[], scripts([alone]));
    const rows = list.map((one) => ('round' in one ? one.row.id : one.row));
    expect(rows.slice(0, 6)).toEqual(['no-faults', ...Array(4).fill('long-pauses'), 'mixed']);
    const places = list.map((_, i) => placeOf(1_000 + i, list.length).index);
    expect(new Set(places).size).toBe(list.length);
  });
});
