export default {
  'POST /graphql': () => ({ data: { charge: { done: true } } }),
  'POST /charges': () => ({ done: true }),
};
