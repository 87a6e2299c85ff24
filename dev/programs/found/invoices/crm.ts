import type { Answers } from '../../../../scenarios/index.ts';

export default {
  'GET /customers/:id': ({ params }) => ({ id: params['id'], city: 'Bremen' }),
} satisfies Answers;
