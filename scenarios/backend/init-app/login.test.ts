import { expect, test } from 'vitest';
import { loginText } from './login-text.ts';
import { appOf } from './project.test-support.ts';

const posting = (path: string, names = 'email, password'): string =>
  `app.post('${path}', (req) => { const { ${names} } = req.body; });\n`;
const loginOf = (text: string) => appOf({ 'src/server.js': text }).login;

test.each([
  [['/auth/sign-in', '/auth/sign-up'], '/auth/sign-up', false],
  [['/users/login', '/ldap/login', '/users'], '/users', false],
  [['/login', '/register', '/setup'], '/setup', true],
  [['/sessions'], undefined, false],
])('the login and the sign-up among %j', (paths, signUp, isShared) => {
  const login = loginOf(paths.map((path) => posting(path)).join(''))!;
  expect([login.logIn.path, login.signUp?.path, login.isShared]).toEqual([paths[0], signUp, isShared]);
});

test('a login without a password is none', () => {
  expect(loginOf(posting('/login', 'phone'))).toBeUndefined();
});

/** Runs the written client. Each response has a cookie and a token with its number. */
async function logIn(status: number) {
  const routes = `${posting('/login')}${posting('/register', 'email, password, fullName')}app.get('/csrf', give);`;
  const bodies: unknown[] = [];
  const fetch = (_: string, { body = 'null' }) => {
    const n = bodies.push(JSON.parse(body));
    const data = { refreshToken: 'no', user: { accessToken: `t${n}` } };
    return Response.json(data, { status, headers: { 'set-cookie': `id=${n}==; HttpOnly` } });
  };
  const text = loginText('http://api', loginOf(routes)!).replace('export ', 'return ');
  const login = new Function('fetch', 'console', text)(fetch, { warn() {} });
  return { ...(await login({ client: 1, attempt: 2 })), bodies };
}

test('the client signs up, and keeps its token, its cookies and a fresh token against CSRF', async () => {
  const { headers, bodies } = await logIn(200);
  expect(headers).toEqual({ authorization: 'Bearer t3', cookie: 'id=4==', 'x-csrf-token': 't4' });
  expect(bodies[1]).toEqual({ ...bodies[2], email: 'user1x2@example.com', fullName: 'user1x2' });
});

test('after a refusal the client goes on without a session, and after an error it tries again', async () => {
  expect((await logIn(401)).headers).not.toHaveProperty('authorization');
  await expect(logIn(503)).rejects.toThrow('status 503');
});
