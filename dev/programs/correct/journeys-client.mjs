/** Each function is the journey of one user, who gives up at the first request that fails. */
import { ask } from './ask.mjs';

async function visit(...paths) {
  for (const path of paths) await ask(`http://api${path}`, {}, 1);
}

export const checkout = ({ id }) =>
  visit(`/customers/${id}`, `/carts/${id}/1`, `/carts/${id}/2`, `/orders/${id}`, `/receipts/${id}`);

export const accounts = ({ id }) =>
  visit(`/users/${id}`, `/logins/${id}`, `/languages/${id}/de`, `/logouts/${id}`);

export const uploads = ({ id }) =>
  visit(`/uploads/${id}`, `/parts/${id}/1`, `/parts/${id}/2`, `/completions/${id}`, `/results/${id}`);
