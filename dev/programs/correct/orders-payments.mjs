/** A payment provider. It makes one charge for each idempotency key. */
export default {
  'POST /charges': ({ headers }) => ({ id: `ch_${headers['idempotency-key']}` }),
};
