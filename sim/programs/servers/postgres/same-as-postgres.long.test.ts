/** These tests take too long for `same-as-postgres.test.ts`. */
import { expect, test } from 'vitest';
import { linesOf } from './same-as-postgres.test-support.ts';

test('random values are drawn by the seed', async () => {
  const text = `await a.query('CREATE EXTENSION pgcrypto; CREATE EXTENSION "uuid-ossp"');
    for (const call of ['gen_random_uuid()', 'uuidv7()', 'uuid_generate_v4()', 'random()', "encode(gen_random_bytes(8), 'hex')", "gen_salt('bf')"])
      console.log((await b.query('SELECT ' + call + ' AS x')).rows[0].x);`;
  const [first, other, again] = [await linesOf(text), await linesOf(text, 2), await linesOf(text)];
  expect(first).toHaveLength(6);
  expect(again).toEqual(first);
  for (const [i, line] of first.entries()) expect(other[i]).not.toBe(line);
});

test('connections load extensions in any order, also one that the schema uses', async () => {
  const calls = {
    hstore: `SELECT 'a=>1'::hstore -> 'a' AS x`,
    ltree: `SELECT nlevel('a.b'::ltree)::text AS x`,
    pgcrypto: `SELECT encode(digest('a', 'md5'), 'hex') AS x`,
    fuzzystrmatch: `SELECT levenshtein('ab', 'cd')::text AS x`,
  };
  const schema = `CREATE EXTENSION pgcrypto; CREATE EXTENSION hstore; CREATE EXTENSION ltree;
    CREATE EXTENSION fuzzystrmatch; CREATE TABLE sums AS ${calls.pgcrypto};`;
  const program = (names: readonly string[]): string =>
    `const calls = ${JSON.stringify(calls)};
     const ask = async (one, name) => console.log(name, (await one.query(calls[name])).rows[0].x);
     const names = ${JSON.stringify(names)};
     for (const [i, name] of names.entries()) {
       await ask([a, b, c][i % 3], name);
       await ask([b, c, a][i % 3], names.at(-1 - i));
     }
     for (const one of [a, b, c]) for (const name of names) await ask(one, name);
     await ask(a, 'pgcrypto');`;
  const answers = new Set([
    'hstore 1',
    'ltree 2',
    'pgcrypto 0cc175b9c0f1b6a831c399e269772661',
    'fuzzystrmatch 2',
  ]);
  const names = Object.keys(calls);
  for (const order of [names, [...names].reverse(), names]) {
    const lines = await linesOf(program(order), 1, schema);
    expect(lines).toHaveLength(21);
    expect(new Set(lines)).toEqual(answers);
  }
});
