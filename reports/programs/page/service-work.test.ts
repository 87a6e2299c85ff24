import { expect, test } from 'vitest';
import { RecordedServices } from '../recorded-services.test-support.ts';
import { serviceHtml } from './service-html.ts';
import { serviceWork } from './service-work.ts';

const long = 'k'.repeat(300);

/** Two calls of which the timeline tells the second one, which waits for a lock. */
function payments(): NonNullable<ReturnType<typeof serviceWork>> {
  const run = new RecordedServices('redis', 'shop', 'client');
  run.ask('client', 'shop', 'POST /pay/1', { cause: run.call({ f: 'pay', order: 1 }), answer: '200 OK' });
  const cause = run.ask('client', 'shop', 'POST /pay/2', { cause: run.call({ f: 'pay', order: 2 }) });
  run.ask('shop', 'redis', 'CLIENT SETINFO LIB-NAME ioredis', { cause, answer: 'OK' });
  for (let i = 0; i < 3; i += 1) run.ask('shop', 'redis', 'SET lock:2 on NX', { cause, answer: 'nil' });
  run.ask('shop', 'redis', `GET ${long}`, { cause, answer: 'nil' });
  run.ask('shop', 'redis', 'SET paid:2 <b>', { cause, answer: 'OK', used: { 'paid:2': [null, '<b>'] } });
  const paid = run.record().steps.seq.at(-3)!;
  run.answer('client', 'shop', cause, '200 OK');
  const reported = {
    number: 1,
    seq: paid,
    at: 0,
    node: 0,
    text: '',
    rule: 'object',
  } as const;
  return serviceWork(run.record(), [reported])!;
}

test('the calls of the timeline are trees of requests', () => {
  const { calls, changes } = payments();
  expect(calls.map(({ title }) => title)).toEqual(['client: pay order 2']);
  expect(calls[0]!.requests).toMatchObject([
    { depth: 0, server: 'shop', text: 'POST /pay/2', answer: '200 OK', step: null },
    { depth: 1, server: 'redis', text: 'SET lock:2 on NX', times: 3 },
    { depth: 1, server: 'redis', text: `GET ${long}` },
    { depth: 1, server: 'redis', text: 'SET paid:2 <b>', times: 1, step: 1 },
  ]);
  expect(changes).toMatchObject([{ server: 'redis', by: 'shop', key: 'paid:2', before: null, after: '<b>' }]);
});

test('a request of another call is not told, though the same event took it', () => {
  const run = new RecordedServices('redis', 'shop', 'client');
  const [a, b] = ['a', 'b'].map((name) =>
    run.ask('client', 'shop', `POST /${name}`, { cause: run.call({ f: name }), answer: '200 OK' }),
  );
  run.ask('shop', 'redis', 'GET a', { cause: a!, answer: '1' });
  run.ask('shop', 'redis', 'GET b', { cause: b!, answer: '1' });
  const record = run.record();
  const taken = record.observations.filter(({ observation: { kind } }) => kind === 'requestTaken');
  // One event took both.
  const [first, second] = taken.slice(-2).map(({ step }) => step);
  const seq = record.steps.seq.map((one, step) => (step === second ? record.steps.seq[first!]! : one));
  const reported = {
    number: 1,
    seq: seq[first!]!,
    at: 0,
    node: 0,
    text: 'answered shop: GET b → 1',
    rule: 'object',
  } as const;
  const { calls } = serviceWork({ ...record, steps: { ...record.steps, seq } }, [reported])!;
  expect(calls.map(({ title }) => title)).toEqual(['client: b']);
});

test('rows have the values that statements name and return', () => {
  const run = new RecordedServices('db', 'points', 'client');
  const cause = run.ask('client', 'points', 'POST /1', { cause: run.call({ f: 'collect' }) });
  const ask = (text: string, answer: string, rows: readonly { points: string }[] = []): void =>
    void run.ask('points', 'db', text, { cause, values: ['1', '60'], answer, rows });
  ask('SELECT points FROM members WHERE id = $1', '(50) SELECT 1', [{ points: '50' }]);
  ask('UPDATE members SET points = $2 WHERE id = $1', 'UPDATE 1');
  ask('BEGIN', 'BEGIN');
  ask('UPDATE members SET points = 0 WHERE id = $1', 'UPDATE 1');
  ask('ROLLBACK', 'ROLLBACK');
  ask('UPDATE members SET points = points - 5, at = now() WHERE id = $1', 'UPDATE 1');
  ask('INSERT INTO bookings (member) VALUES ($1)', 'INSERT 0 1');
  ask('UPDATE members SET points = 0 WHERE id = 9', 'UPDATE 0');
  const reported = {
    number: 1,
    seq: run.record().steps.seq.at(-3)!,
    at: 0,
    node: 0,
    text: '',
    rule: 'object',
  } as const;
  const { changes } = serviceWork(run.record(), [reported])!;
  expect(changes.map(({ key, before, after }) => [key, before, after])).toEqual([
    ['members id 1', 'points 50', 'points 60'],
    ['members id 1', 'points 60, at ?', 'points 55, at ?'],
    ['bookings', null, 'member 1'],
  ]);
});

test('texts of programs are no HTML', () => {
  const { text } = serviceHtml(payments())!;
  expect(text).toContain('SET paid:2 &lt;b&gt;');
  expect(text).not.toContain('<b>&lt;');
  expect(text).not.toMatch(/ <b><\/?/);
});
