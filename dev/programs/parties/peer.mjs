export default {
  'POST /invitations': ({ body }) => {
    setTimeout(() => fetch(`http://api/accept/${body.id}`, { method: 'POST' }).catch(() => {}), 100);
    return {};
  },
  'POST /prices': ({ body }) => ({ cents: body.name.length * 100 }),
  'POST /reports': () => ({}),
  'PUT /copies/:id': () => ({}),
};
