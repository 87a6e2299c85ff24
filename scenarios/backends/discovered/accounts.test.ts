/** The search may give an account a role in the database, and nothing else. */
import { expect, test } from 'vitest';
import { shared } from './learn.test-support.ts';
import { serverWith, signUp, storing, tokenLogin } from './programs.test-support.ts';

const guard = (passes: string): string =>
  `async (req, res, next) => (${passes} ? next() : refuse(res, 403, 'No'))`;

const learning = shared({
  server: serverWith(
    [
      tokenLogin,
      signUp.replace("role: 'guest'", "role: 'guest', credits: 0"),
      storing('/rules', 'member', guard("req.user.role === 'admin'")),
      storing('/orders', 'member', guard('req.user.credits >= 50')),
      storing(
        '/jobs',
        'member',
        guard("(await table('users').findOne({ _id: req.user._id, role: process.env.OPERATOR }))"),
      ),
    ].join(''),
  ),
  env: { DB_USER: 'admin', OPERATOR: 'correcthorse' },
});

test('a variable with the name of a role does not hide that role', async () => {
  const { working, edits } = await learning();
  expect(working).toContain('POST /rules');
  expect(edits).toEqual(['users.role = "admin"']);
});

test('no edit fills a balance', async () => {
  expect((await learning()).causes['POST /orders']).toBe('role');
});

test('no edit takes the value of a variable from a statement', async () => {
  const all = await learning();
  expect(all.causes['POST /jobs']).toBe('role');
  expect(JSON.stringify(all)).not.toContain('correcthorse');
});
