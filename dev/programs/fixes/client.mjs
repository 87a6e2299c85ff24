import { add, open } from '../parties/client.mjs';

export { add, change } from '../parties/client.mjs';

export async function logInAndAdd(given) {
  const { token } = JSON.parse(await open({}));
  return add({ ...given, user: token });
}
