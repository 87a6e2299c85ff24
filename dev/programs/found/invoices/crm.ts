import type { Answers } from '../../../../scenarios/backends/index.ts';

export default {
  'GET /customers/:id': ({ params }) => ({ id: params['id'], city: 'Bremen' }),
} satisfies Answers;
