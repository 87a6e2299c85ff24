async function ask(url: string, init?: RequestInit) {
  const answer = await fetch(url, init);
  if (!answer.ok) throw new Error(`status ${answer.status}: ${await answer.text()}`);
  return (await answer.json()) as { price: number };
}

export const look = ({ id }: { id: string }) => ask(`http://shop/products/${id}`);

export const change = ({ id, price }: { id: string; price: number }) =>
  ask(`http://shop/products/${id}`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ price }),
  });

export async function pricesAreCurrent() {
  for (const id of ['tea', 'milk', 'rice', 'salt', 'soap']) {
    const { price: shown } = await look({ id });
    const { price } = await ask(`http://catalog/${id}`);
    if (shown !== price) throw new Error(`the shop shows ${shown} for ${id}, which costs ${price}`);
  }
}
