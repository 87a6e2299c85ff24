/** Tests the three views of the log. The notes are written by hand. */
import { expect, test } from 'vitest';
import type { KnownObservation, Observation } from '../../../core/observe.ts';
import { statingFacts } from '../../../sim/programs/servers/notes.test-support.ts';
import { StepLog } from '../../backends/atomic/steps.ts';
import { CallLog } from '../../backends/warnings/call-log.ts';
import type { StepTaken } from './steps.ts';
import { Steps } from './steps.ts';

const SHOP = 0;
const DB = 1;
const serviceOf = (host: number): string => (host === SHOP ? 'shop' : 'db');

class Views {
  readonly ofFaults: StepTaken[] = [];
  readonly trials = new StepLog((host) => ({ service: serviceOf(host), role: 'database' }));
  readonly calls = new CallLog([{ name: 'db', hosts: [DB], kind: 'postgres' }]);
  readonly steps = new Steps(serviceOf);
  readonly #withFacts = statingFacts();
  #requests = 0;

  see(plain: Observation): void {
    const note = this.#withFacts(plain) as KnownObservation;
    const envelope = { at: this.#requests, node: DB, group: 0, boot: 1, seq: 0 };
    const step = this.steps.hear(note, envelope);
    if (step !== null) this.ofFaults.push(step);
    this.trials.hear(note, envelope);
    this.calls.on[note.kind]?.(note as never, envelope);
  }

  take(protocol: string, text: string, more: object = {}): string {
    this.#requests += 1;
    const request = `r${this.#requests}`;
    const sent = { cause: 'call 1', from: SHOP, via: 'c1', values: [], ...more };
    this.see({ kind: 'requestTaken', request, protocol, text, ...sent });
    return request;
  }

  sql(text: string, done: string, inTransaction: boolean, more: object = {}): void {
    const request = this.take('postgres', text, more);
    this.see({ kind: 'statementRan', request, session: 's', done, rows: [], inTransaction });
    this.see({ kind: 'requestAnswered', request });
  }

  redis(text: string, answer: string, use?: object): void {
    const request = this.take('redis', text);
    if (use !== undefined) this.see({ kind: 'dataUsed', request, ...use });
    this.see({ kind: 'requestAnswered', request, text: answer });
  }
}

const INSERT = "INSERT INTO orders (id) VALUES ('a')";

test('the writes of a transaction count at its commit', () => {
  const views = new Views();
  views.sql('BEGIN', 'BEGIN', true);
  views.sql(INSERT, 'INSERT 0 1', true);
  views.sql('SELECT * FROM users', 'SELECT 1', true);
  expect(views.calls.writes).toEqual([]);
  views.sql('COMMIT', 'COMMIT', false);
  expect(views.ofFaults.map(({ isCommit }) => isCommit)).toEqual([false, false, false, true]);
  expect(views.ofFaults.at(-1)!.step).toMatch(/^shop → db: COMMIT after INSERT INTO orders/);
  expect(views.trials.answered.map(({ commits }) => commits)).toEqual([[], [], [], ['db/orders']]);
  expect(views.trials.answered.at(-1)!.name).toBe('shop → db: COMMIT of orders');
  expect(views.calls.writes).toMatchObject([
    { target: 'orders', isSure: true, commit: { taken: { text: 'COMMIT' } } },
  ]);
});

test('a rollback commits nothing, and leaves nothing to the next transaction', () => {
  const views = new Views();
  views.sql(INSERT, 'INSERT 0 1', true);
  views.sql('ROLLBACK', 'ROLLBACK', false);
  views.sql('COMMIT', 'COMMIT', false);
  expect(views.ofFaults.filter(({ isCommit }) => isCommit)).toEqual([]);
  expect(views.trials.answered.flatMap(({ commits }) => commits)).toEqual([]);
  expect(views.calls.writes).toEqual([]);
});

test('a write before a rollback to a savepoint is not sure', () => {
  const views = new Views();
  views.sql(INSERT, 'INSERT 0 1', true);
  views.sql('ROLLBACK TO SAVEPOINT a', 'ROLLBACK', true);
  views.sql(INSERT, 'INSERT 0 1', true);
  views.sql('COMMIT', 'COMMIT', false);
  expect(views.calls.writes.map(({ isSure }) => isSure)).toEqual([false, true]);
});

test('a statement without a call belongs to the call of its transaction', () => {
  const views = new Views();
  const ofPool = { cause: 'boot 0.1' };
  views.sql('BEGIN', 'BEGIN', true);
  views.sql('COMMIT', 'COMMIT', false, ofPool);
  views.sql(INSERT, 'INSERT 0 1', false, ofPool);
  expect(views.trials.answered.map(({ root }) => root.kind)).toEqual(['call', 'call', 'boot']);
});

test('a preparation is no step, and ends no transaction', () => {
  const views = new Views();
  views.sql(INSERT, 'INSERT 0 1', true);
  views.sql('COMMIT', '', false, { isPreparation: true });
  views.sql('COMMIT', 'COMMIT', false);
  expect(views.ofFaults.map(({ isCommit }) => isCommit)).toEqual([false, true]);
  expect(views.trials.answered.map(({ commits }) => commits)).toEqual([[], ['db/orders']]);
  expect(views.calls.writes).toHaveLength(1);
});

test('a statement is under way until its first answer, and a second answer is no step', () => {
  const views = new Views();
  const request = views.take('postgres', INSERT);
  expect(views.steps.underWay(request)).toMatchObject({ effect: 'writes', rows: 1 });
  views.see({ kind: 'requestAnswered', request });
  views.see({ kind: 'requestAnswered', request });
  expect(views.steps.underWay(request)).toBeNull();
  expect([views.ofFaults.length, views.trials.answered.length]).toEqual([1, 1]);
});

test('queued commands are one step, that of their EXEC', () => {
  const views = new Views();
  views.redis('MULTI', 'OK');
  views.redis('PING', 'QUEUED');
  views.redis('INCR stock', 'QUEUED');
  views.redis('DEL cart', 'QUEUED');
  views.redis('EXEC', '1', { key: 'stock', before: '1', after: '2' });
  views.redis('GET stock', '2');
  expect(views.ofFaults).toMatchObject([
    { step: 'shop → db: EXEC after DEL cart', isCommit: true },
    { step: 'shop → db: GET stock', isCommit: false },
  ]);
  expect(views.trials.answered.map(({ text }) => text)).toEqual(['EXEC of INCR stock', 'GET stock']);
});

test('a key is temporary up to its deletion, and until it is set without an expiry', () => {
  const views = new Views();
  views.redis('SET lock 1 EX 5', 'OK', { key: 'lock', before: null, after: '1', isTemporary: true });
  views.redis('DEL lock', '1', { key: 'lock', before: '1', after: null });
  views.redis('SET lock 2', 'OK', { key: 'lock', before: null, after: '2' });
  expect(views.trials.answered.map(({ keys }) => keys[0]!.isTemporary)).toEqual([true, true, false]);
  expect(views.calls.writes.map(({ request }) => request.taken.text)).toEqual(['SET lock 2']);
});
