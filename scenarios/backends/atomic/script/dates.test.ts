import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { madeUpDates } from './dates.ts';
import { scriptText } from './script-text.ts';

const DAY_MS = 86_400_000;
const nowMs = Date.parse('2023-11-14');
const request = { to: 'POST {{RACE_URL}}/stays', body: '{"from":"2023-11-20","to":"2023-11-21T10:00:00Z"}' };
const race = {
  logins: [],
  earlier: [],
  reads: [],
  variables: [],
  notes: [],
  expected: [],
  pair: [request, request],
  hold: { after: 'find', nth: 1 },
  probe: { to: 'GET {{RACE_URL}}/' },
  server: 'mongodb',
  waitMs: 0,
  changesData: true,
  needsReset: false,
};

/** Without flags, a script only prints its requests. */
function datesOf(more: object): readonly string[] {
  const input = scriptText('A race.', { ...race, ...more } as never);
  const { stdout } = spawnSync(process.execPath, ['--input-type=module'], { input, encoding: 'utf8' });
  return stdout.match(/\d{4}-\d\d-\d\d/g)!.slice(0, 2);
}

test('made-up dates stay in the near future, on their days of the week', () => {
  const [from, to] = datesOf({ dates: { nowMs, all: ['2023-11-20', '2023-11-21'] } }).map(
    (date) => new Date(date),
  );
  const daysAhead = (from!.getTime() - Date.now()) / DAY_MS;
  expect(daysAhead).toBeGreaterThan(5);
  expect(daysAhead).toBeLessThan(14);
  expect([from!.getUTCDay(), to!.getUTCDay()]).toEqual([1, 2]);
});

test('other dates stay as they are', () => {
  expect(datesOf({})).toEqual(['2023-11-20', '2023-11-21']);
});

test('a version, a far date, a wrong date and the date of a recording are not made up', () => {
  const searched = {
    f: 'POST /2023-11-01/stays',
    headers: { version: '2023-11-02' },
    query: { version: '2023-11-02' },
    body: { from: '2023-11-20', born: '1993-10-02', code: '2023-00-17' },
    returnsAll: true,
  };
  const walk = [searched, { f: 'book', body: { from: '2023-11-22' } }].map((op) => ({ client: 0, op }));
  expect(madeUpDates(walk, nowMs).all).toEqual(['2023-11-20']);
});
