const sender =
  (method, name) =>
  async ({ id = '', user, ...body }) => {
    const response = await fetch(`http://api/${name}/${id}`, {
      method,
      headers: { 'content-type': 'application/json', ...(user && { authorization: user }) },
      body: method === 'GET' ? undefined : JSON.stringify(body),
    });
    return response.text();
  };

export const add = sender('POST', 'add');
export const change = sender('POST', 'change');
export const open = sender('POST', 'open');
export const reward = sender('POST', 'reward');
export const look = sender('GET', 'look');

export async function addAndChange(given) {
  await add(given);
  await change(given);
  await look(given);
}
