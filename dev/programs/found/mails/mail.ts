import type { Answers } from '../../../../scenarios/backends/index.ts';

export default {
  'POST /messages': ({ requests }) => ({ id: requests.length + 1 }),
} satisfies Answers;
