const sender =
  (method, name, headers) =>
  async ({ id = '', user, ...body }) => {
    const response = await fetch(`http://api/${name}/${id}`, {
      method,
      headers: { 'content-type': 'application/json', ...headers, ...(user && { 'x-auth': user }) },
      body: method === 'GET' ? undefined : JSON.stringify(body),
    });
    return response.text();
  };

export const add = sender('POST', 'add');
export const change = sender('POST', 'change');
export const look = sender('GET', 'look');

/** The provider of a webhook chooses these headers, so no program can call them otherwise. */
export function deliver(given) {
  const headers = { 'webhook-id': given.purchase, 'webhook-signature': 'v1,made-up' };
  return sender('POST', 'deliver', headers)(given);
}
