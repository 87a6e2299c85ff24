import type { Answers } from '../../../../scenarios/backends/index.ts';

export default {
  'POST /parcels': ({ requests }) => ({ parcel: requests.length + 1 }),
} satisfies Answers;
