import type { Answers } from 'stormglass';

export default {
  'POST /v1/charges': ({ body, requests }) => {
    const amount = Number(new URLSearchParams(body as string).get('amount'));
    if (amount <= 1_000) return { id: `ch_${requests.length + 1}`, amount };
    return Response.json({ error: { type: 'card_error', code: 'card_declined' } }, { status: 402 });
  },
  'GET /v1/charges/:id': ({ params }) => ({ id: params['id'], paid: true }),
} satisfies Answers;
