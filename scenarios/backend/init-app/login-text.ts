/** The text of a client that logs in at the routes which the code shows. */
import type { CodeRoute, Field } from './code-routes/code-route.ts';
import { indented, key, object, quote } from './literals.ts';
import type { Login } from './login.ts';

/** Generated calls send the same one, so a call that changes the password locks nobody out. */
const password = 'Storm9Glass!pw';

export function loginText(url: string, login: Login): string {
  const { logIn, signUp, csrf, cookie } = login;
  const post = (route: CodeRoute): string => `await send(session, ${quote(route.path)}, ${bodyOf(route)});`;
  const askForCsrf = csrf
    ? [`session.headers[${quote(csrf.header)}] = tokenIn((await send(session, ${quote(csrf.path)})).data);`]
    : [];
  const lines = [
    ...accountLines(login),
    'const session = { headers: {}, cookies: new Map() };',
    ...askForCsrf,
    ...(signUp ? [post(signUp)] : []),
    `const { status, data } = ${post(logIn)}`,
    'if (status >= 400) console.warn(`The login got status ${status}, so this client has no session.`, data);',
    ...askForCsrf,
    'const token = status < 400 && tokenIn(data);',
    'if (token) session.headers.authorization = `Bearer ${token}`;',
    ...(cookie
      ? [`if (token && session.cookies.size === 0) session.cookies.set(${quote(cookie)}, token);`]
      : []),
    'return { ...data, headers: headersOf(session) };',
  ];
  return `// Each client calls login() once. The headers that it returns go with all its calls.
// The routes and their fields come from the text of your sources. Check them.
export async function login({ client, attempt }) {
${indented(lines.join('\n'))}
}

${helpers(url)}`;
}

function accountLines({ signUp, isShared }: Login): string[] {
  const fixed = `const [username, email, password] = ['owner', 'owner@example.com', ${quote(password)}];`;
  if (signUp === undefined)
    return ['// No sign-up was found. Put in an account that the set-up makes:', fixed];
  if (isShared)
    return [
      '// All clients share the first account. They come in turn, so that only one of them makes it.',
      'if (attempt === 1 && client > 0) await new Promise((resolve) => setTimeout(resolve, 2_000));',
      fixed,
    ];
  return [
    '// A new account each time: a generated call may have deleted the last one.',
    'const username = `user${client}x${attempt}`;',
    `const [email, password] = [\`\${username}@example.com\`, ${quote(password)}];`,
  ];
}

function bodyOf({ fields }: CodeRoute): string {
  if (fields.length === 0) return '{ username, email, password }';
  const sent = fields.filter(
    ({ name, isRequired }) => isRequired || /^(email|(user)?name|password)$/i.test(name),
  );
  return object(
    sent.map((one) => (valueOf(one) === one.name ? one.name : `${key(one.name)}: ${valueOf(one)}`)),
  );
}

function valueOf({ name, schema }: Field): string {
  if (schema.enum !== undefined) return quote(schema.enum[0]!);
  if (schema.type !== 'string') return { boolean: 'true', array: '[]', object: '{}' }[schema.type] ?? '1';
  if (/pass|confirm/i.test(name)) return 'password';
  return schema.format === 'email' || /mail|^identifier$/i.test(name) ? 'email' : 'username';
}

function helpers(url: string): string {
  return `// A POST, or without a body a GET. After an error, the next call tries the login again.
async function send(session, path, body) {
  const response = await fetch(${quote(url)} + path, {
    method: body ? 'POST' : 'GET',
    headers: { accept: 'application/json', ...(body && { 'content-type': 'application/json' }), ...headersOf(session) },
    body: JSON.stringify(body),
    redirect: 'manual',
  });
  const { status, headers } = response;
  const text = await response.text();
  if (status >= 500 || status === 429) throw new Error(\`\${path}: status \${status}: \${text}\`);
  for (const line of headers.getSetCookie()) session.cookies.set(...line.split(';')[0].split(/=(.*)/, 2));
  return { status, data: text.startsWith('{') ? JSON.parse(text) : {} };
}

function headersOf({ headers, cookies }) {
  return cookies.size === 0 ? headers : { ...headers, cookie: [...cookies].map((one) => one.join('=')).join('; ') };
}

function tokenIn(data) {
  for (const [name, value] of Object.entries(data ?? {})) {
    if (typeof value === 'string' && /token$|^jwt$/i.test(name) && !/refresh/i.test(name)) return value;
    if (typeof value === 'object' && !/refresh/i.test(name) && tokenIn(value)) return tokenIn(value);
  }
}
`;
}
