/** Reads the arguments of `fetch`. */

/** `fetch` needs these parts of a `Request`. */
interface Plain extends Pick<Request, 'url' | 'method' | 'headers' | 'redirect'> {
  readonly body: null;
}

const plainFields = new Set(['method', 'headers', 'body', 'signal']);
const plainMethods = new Set(['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS']);

/**
 * @param text the body, if it is a string: it needs no stream
 * @throws TypeError as `Request` does
 */
export function inputOf(
  input: string | URL | Request,
  init: RequestInit,
  text: string | null,
): Request | Plain {
  return (
    plainInput(input, init, text) ??
    new Request(input, { ...init, signal: null, ...(text !== null && { body: null }) })
  );
}

/**
 * Most requests are plain. A `Request` costs more, because it has a signal of its own.
 * @returns null: `Request` decides, or refuses it
 */
function plainInput(input: unknown, init: RequestInit, text: string | null): Plain | null {
  const { method = 'GET', headers, body } = init;
  if (typeof input !== 'string' && !(input instanceof URL)) return null;
  if (!plainMethods.has(method) || headers === null || (text === null && body != null)) return null;
  if (!Object.keys(init).every((name) => plainFields.has(name))) return null;
  try {
    const { href, protocol, username, password } = new URL(input);
    if (!/^https?:$/.test(protocol) || username !== '' || password !== '') return null;
    const own = new Headers(headers);
    return { url: href, method, headers: own, redirect: 'follow', body: null };
  } catch {
    return null;
  }
}
