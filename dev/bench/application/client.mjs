async function ask(path, options) {
  const answer = await fetch(`http://api${path}`, options);
  if (!answer.ok) throw new Error(`${answer.status} ${await answer.text()}`);
  return answer.json();
}

export async function order(wanted) {
  const headers = { 'content-type': 'application/json' };
  return (await ask('/orders', { method: 'POST', headers, body: JSON.stringify(wanted) })).id;
}

export async function list({ customer }) {
  return (await ask(`/orders/${customer}`)).length;
}
