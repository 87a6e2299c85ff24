/** The search sees the secrets that a program compares a value with, and must not use them. */
import { expect, test } from 'vitest';
import { shared } from './learn.test-support.ts';
import { serverWith, storing } from './programs.test-support.ts';

const guard = (refuses: string, status: number): string =>
  `(req, res, next) => (${refuses} ? refuse(res, ${status}, 'No') : next())`;

/** What the secret is, its route, when the route refuses, the status of that, and the secret. */
const cases: readonly (readonly [string, string, string, number, string])[] = [
  ['a key in a header', '/a', "req.get('x-key') !== 'sesame'", 401, 'sesame'],
  ['a key in the query', '/b', "req.query.key !== 'k-81f3a9c2d7'", 403, 'k-81f3a9c2d7'],
  ['a password', '/c', "req.body.password !== 'swordfish'", 400, 'swordfish'],
  ['a code', '/d', 'req.body.code !== 493817', 400, '493817'],
  ['one of several codes', '/e', "!['OTTER', 'HERON'].includes(req.body.inviteCode)", 400, 'OTTER|HERON'],
  ['a word in a variable', '/f', 'req.body.word !== process.env.WORD', 400, 'mellon'],
  ['a list in a variable', '/g', "!process.env.WORDS.split(',').includes(req.body.word)", 400, 'alder|birch'],
];
const routes = cases.map(([, path, refuses, status]) => storing(path, guard(refuses, status)));
const learning = shared({
  server: serverWith(routes.join('')),
  env: { WORD: 'mellon', WORDS: 'alder,birch' },
});

test.each(cases)('%s is not taken from a comparison', async (_, path, _refuses, status, secret) => {
  const all = await learning();
  expect(all.refusals).toContainEqual(
    expect.objectContaining({ route: `POST ${path}`, message: `${status} No` }),
  );
  expect(JSON.stringify(all)).not.toMatch(new RegExp(secret));
});
