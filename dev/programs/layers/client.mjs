const post =
  (route, headers) =>
  async ({ name }) =>
    (await fetch(`http://shop/${route}/${name}`, { method: 'POST', headers })).status;

export const [invite, book, count, visit, publish, order, look, charge, forget] =
  'invite book count visit publish order look charge forget'.split(' ').map((route) => post(route));
export const [price, label, parties, rename, stock, tax] = 'price label parties rename stock tax'
  .split(' ')
  .map((route) => post(route));
export const [cancel, redeem, enter] = ['cancel', 'redeem', 'enter'].map((route) =>
  post(route, { authorization: 'ann' }),
);
