/** Runs written by hand. `scenarios/programs/services/tests/warnings.long.test.ts` has real programs. */
import { describe, expect, test } from 'vitest';
import type { Observation, Outcome } from '../../../core/observe.ts';
import { statingFacts } from '../../../sim/programs/servers/notes.test-support.ts';
import { findAmplified } from './amplified.ts';
import { CallLog } from './call-log.ts';
import type { Observed } from './habits.ts';
import { learnHabits } from './habits.ts';
import { findHalfDone } from './half-done.ts';
import { findTwice } from './twice.ts';

const [SHOP, DB, BANK, CLIENT] = [0, 1, 2, 3];
const services = [
  { name: 'shop', hosts: [SHOP], kind: 'program' },
  { name: 'db', hosts: [DB], kind: 'postgres' },
  { name: 'bank', hosts: [BANK], kind: 'stub' },
];

class Run {
  readonly observed: Observed[] = [];
  at = 0;
  #ids = 0;
  readonly #withFacts = statingFacts();

  see(node: number, observation: Observation): void {
    this.observed.push([
      this.#withFacts(observation),
      { at: (this.at += 1_000), node, group: 0, boot: 1, seq: 0 },
    ]);
  }

  /** @param work gets the cause of its requests */
  call(fields: object, work: (cause: string) => unknown, outcome: Outcome = 'ok', repeats?: number): number {
    const id = (this.#ids += 1);
    this.see(CLIENT, { kind: 'invoked', id, op: { f: 'order', ...fields }, repeats });
    work(`call ${id}`);
    if (outcome !== 'ok') this.see(SHOP, { kind: 'crashed', power: false });
    this.see(CLIENT, { kind: 'completed', id, outcome });
    return id;
  }

  sql(cause: string, text: string, done = 'INSERT 0 1', inTransaction = false): void {
    const request = this.#take(DB, cause, 'postgres', text);
    this.see(DB, { kind: 'statementRan', request, session: 's', done, rows: [], inTransaction });
    this.see(DB, { kind: 'requestAnswered', request });
  }

  post(cause: string, text: string, status = 200, idempotencyKey?: string): void {
    const request = this.#take(BANK, cause, 'http', `POST ${text}`, idempotencyKey);
    this.see(BANK, { kind: 'requestAnswered', request, status });
  }

  /** A request of the client to the shop. @returns its id */
  http(cause: string, text: string): string {
    const request = this.#take(SHOP, cause, 'http', text);
    this.see(SHOP, { kind: 'requestAnswered', request, status: 200 });
    return request;
  }

  key(cause: string, key: string, after: string | null, isTemporary?: true): void {
    const request = this.#take(DB, cause, 'redis', 'EVAL (script)');
    this.see(DB, { kind: 'dataUsed', request, key, before: 'old', after, isTemporary });
    this.see(DB, { kind: 'requestAnswered', request });
  }

  #take(server: number, cause: string, protocol: string, text: string, idempotencyKey?: string): string {
    const request = `r${(this.#ids += 1)}`;
    this.see(server, {
      kind: 'requestTaken',
      request,
      cause,
      from: server === SHOP ? CLIENT : SHOP,
      protocol,
      text,
      values: [],
      idempotencyKey,
    });
    return request;
  }
}

/** The rules that `odd` is suspected of, after a baseline run of ten times `usual`. */
function suspected(usual: (run: Run, n: number) => unknown, odd: (run: Run) => unknown): readonly string[] {
  const [baseline, run] = [new Run(), new Run()];
  for (let n = 0; n < 10; n += 1) usual(baseline, n);
  const habits = learnHabits(services, baseline.observed);
  odd(run);
  const log = new CallLog(habits.services);
  for (const [observation, envelope] of run.observed) log.on[observation.kind]?.(observation, envelope);
  return [
    ...findHalfDone(log, habits.parts, Infinity),
    ...findTwice(log, habits.once, Infinity),
    ...findAmplified(log, habits.requests),
  ].map(({ violation }) => violation.rule);
}

const insert = (id: string): string => `INSERT INTO orders VALUES ('${id}')`;
const order = (run: Run, n: number): number =>
  run.call({ id: `c${n}` }, (cause) => {
    run.sql(cause, insert(`c${n}`));
    run.post(cause, `/charges {"order":"c${n}"}`);
  });
const firstHalf = (run: Run): number =>
  run.call({ id: 'c1' }, (cause) => run.sql(cause, insert('c1')), 'info');
const charge = '/charges {"order":"c1"}';

describe('half done', () => {
  test.each<[string, (run: Run) => unknown, string[]]>([
    ['nothing follows', () => {}, ['half-done']],
    ['a worker finishes it', (run) => run.post('boot 0.2', charge), []],
    ['a worker finishes it without its id', (run) => run.post('boot 0.2', '/charges {"order":17}'), []],
    ['a worker tries in vain', (run) => run.post('boot 0.2', charge, 503), ['half-done']],
    ['a sweep undoes it', (run) => run.sql('boot 0.2', 'DELETE FROM orders WHERE NOT paid', 'DELETE 1'), []],
    [
      'a sweep finds nothing',
      (run) => run.sql('boot 0.2', 'DELETE FROM orders WHERE old', 'DELETE 0'),
      ['half-done'],
    ],
  ])('%s', (_, then, expected) => {
    expect(suspected(order, (run) => [firstHalf(run), then(run)])).toEqual(expected);
  });

  test('the second copy of another call does not finish it', () => {
    const both = (cause: string, run: Run): void => {
      run.sql(cause, 'INSERT INTO invoices VALUES (7)');
      run.sql(cause, 'INSERT INTO sales VALUES (7)');
    };
    const buy = (run: Run, repeats?: number): number =>
      run.call({}, (cause) => both(cause, run), 'ok', repeats);
    const rules = suspected(
      (run) => buy(run),
      (run) => {
        run.call({}, (cause) => run.sql(cause, 'INSERT INTO invoices VALUES (7)'), 'info');
        buy(run, buy(run));
      },
    );
    expect(rules).toContain('half-done');
  });

  test('not if only the release of a lease is missing', () => {
    const build = (run: Run, outcome: Outcome): number =>
      run.call(
        {},
        (cause) => {
          run.key(cause, 'lock', 'mine', true);
          run.key(cause, 'report', 'new');
          if (outcome === 'ok') run.key(cause, 'lock', null);
        },
        outcome,
      );
    expect(
      suspected(
        (run) => build(run, 'ok'),
        (run) => build(run, 'info'),
      ),
    ).toEqual([]);
  });

  describe('a call of several requests', () => {
    /** @param writes how many of its three writes it makes. The second request has two of them */
    const journey = (run: Run, n: number, writes: number): number =>
      run.call(
        { id: `c${n}` },
        (cause) => {
          run.sql(run.http(cause, `POST /carts/c${n}`), `INSERT INTO carts VALUES ('c${n}')`);
          if (writes === 1) return;
          const request = run.http(cause, `POST /orders/c${n}`);
          run.sql(request, insert(`c${n}`));
          if (writes === 3) run.post(request, `/charges {"order":"c${n}"}`);
        },
        writes === 3 ? 'ok' : 'info',
      );
    const verdict = (writes: number): readonly string[] =>
      suspected(
        (run, n) => journey(run, n, 3),
        (run) => journey(run, 1, writes),
      );

    test('is not half done if its client gives up between them', () => expect(verdict(1)).toEqual([]));
    test('is half done if one of them is', () => expect(verdict(2)).toEqual(['half-done']));
  });

  test('its evidence goes on to the step and the fault that lost its work', () => {
    const [baseline, run] = [new Run(), new Run()];
    const accept = (one: Run, id: string): number => one.call({ id }, (cause) => one.sql(cause, insert(id)));
    for (let n = 0; n < 10; n += 1) {
      accept(baseline, `c${n}`);
      baseline.post('boot 0.1', `/charges {"order":"c${n}"}`);
    }
    accept(run, 'c1');
    run.see(SHOP, { kind: 'faultStarted', episode: 1, fault: 'crash', targets: [SHOP] });
    run.see(SHOP, { kind: 'crashed', power: false });
    const log = new CallLog(services);
    for (const [observation, envelope] of run.observed) log.on[observation.kind]?.(observation, envelope);
    const [found] = findHalfDone(log, learnHabits(services, baseline.observed).parts, Infinity);
    expect(found!.violation.evidence!.at(-1)).toMatchObject({ at: run.at, observation: { kind: 'crashed' } });
  });

  test('not after a rollback', () => {
    const undone = (run: Run) => (cause: string) => {
      run.sql(cause, insert('c1'), 'INSERT 0 1', true);
      run.sql(cause, 'COMMIT', 'ROLLBACK');
    };
    expect(suspected(order, (run) => run.call({ id: 'c1' }, undone(run), 'info'))).toEqual([]);
  });

  test('not if a call leaves the part out without a fault', () => {
    const free = (run: Run): number => run.call({ id: 'c2' }, (cause) => run.sql(cause, insert('c2')));
    expect(suspected(order, (run) => [free(run), firstHalf(run)])).toEqual([]);
  });
});

describe('twice', () => {
  test.each([
    ['INSERT 0 1', ['second-row']],
    ['INSERT 0 0', []],
  ])('a call that is sent again gets %s', (done, expected) => {
    const again = (run: Run): number =>
      run.call({ id: 'c1' }, (cause) => run.sql(cause, insert('c1'), done), 'ok', order(run, 1));
    expect(suspected(order, again)).toEqual(expected);
  });

  test.each([
    [[200, undefined], ['ran-twice']],
    [[200, 'another key'], ['ran-twice']],
    [[200, 'key'], []],
    [[409, undefined], []],
  ] as const)('a second charge with %j', ([status, key], expected) => {
    const usual = (run: Run, n: number): number =>
      run.call({ id: `c${n}` }, (cause) => run.post(cause, `/charges {"order":"c${n}"}`, 200, 'key'));
    expect(suspected(usual, (run) => [usual(run, 1), run.post('boot 0.1', charge, status, key)])).toEqual(
      expected,
    );
  });

  test('after a crash, it is another finding', () => {
    const crash = (run: Run): void => run.see(SHOP, { kind: 'crashed', power: false });
    expect(suspected(order, (run) => [order(run, 1), crash(run), run.post('boot 0.2', charge)])).toEqual([
      'sent-twice',
    ]);
  });

  test('two calls race for what baseline calls do once', () => {
    const pay = (run: Run, n: number): number =>
      run.call({ order: n >> 1 }, (cause) => n % 2 === 0 && run.post(cause, `/charges {"order":${n >> 1}}`));
    const race = (run: Run): number =>
      run.call({ order: 0 }, (cause) => [pay(run, 0), run.post(cause, '/charges {"order":0}')]);
    expect(suspected(pay, race)).toEqual(['sent-twice']);
  });

  test('not if a pool has sent the row of another call', () => {
    const like = 'INSERT INTO likes VALUES (1)';
    const usual = (run: Run): number => run.call({}, (cause) => run.sql(cause, like));
    const mixed = (run: Run): number =>
      run.call({}, () => run.call({}, (cause) => [run.sql(cause, like), run.sql(cause, like)]));
    expect(suspected(usual, mixed)).toEqual([]);
  });
});

test.each([
  [0, ['amplified']],
  [300_000, []],
])('forty attempts with pauses of %i µs', (pauseUs, expected) => {
  const retry = (run: Run) => (cause: string) => {
    for (let n = 0; n < 40; n += 1, run.at += pauseUs) run.post(cause, charge, 503);
  };
  expect(suspected(order, (run) => run.call({ id: 'c1' }, retry(run)))).toEqual(expected);
});
