let cookie = '';

async function ask(method, path, body) {
  const headers = { 'content-type': 'application/json', ...(cookie && { cookie }) };
  const response = await fetch(`http://library${path}`, { method, headers, body: JSON.stringify(body) });
  cookie = response.headers.getSetCookie()[0]?.split(';')[0] ?? cookie;
  return response.json().catch(() => null);
}

export const login = () => ask('POST', '/login', { user: 'admin', password: 'Open-sesame-1' });

export const join = ({ name }) =>
  ask('POST', '/members', { email: `${name}@example.com`, password: 'Hunter-2' });

export async function lend({ name }) {
  // A script must leave such a text as it is.
  const { book } = await ask('POST', '/books', { title: `{{new}} \`\${x}\` '${name}' */ \u202e é` });
  await ask('POST', `/books/${book.id}/reviews`, { text: 'Good' });
  await ask('POST', `/books/${book.id}/loans`, {});
  await ask('GET', `/books/${book.id}`);
}
