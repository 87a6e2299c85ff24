/** A supplier whose prices are easy to check. */
export default {
  'GET /articles/:article': ({ params }) => ({ cents: Number(params.article) * 100 }),
};
