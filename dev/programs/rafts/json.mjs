/** Helpers for messages in JSON, which the server and the transports share. */

/** Undefined if the bytes are no JSON, so that a stray message does not end the process. */
export function parse(bytes) {
  try {
    return JSON.parse(bytes.toString());
  } catch {
    return undefined;
  }
}

/** Calls back with the parsed body of an HTTP request or response, unless its connection breaks. */
export function readBody(stream, onBody) {
  const chunks = [];
  stream.on('data', (chunk) => chunks.push(chunk));
  stream.on('end', () => onBody(parse(Buffer.concat(chunks))));
  stream.on('error', () => {});
}

export function respond(response, status, body, headers = {}) {
  const text = JSON.stringify(body);
  const length = Buffer.byteLength(text);
  response.writeHead(status, { 'content-type': 'application/json', 'content-length': length, ...headers });
  response.end(text);
}

/** Renames the fields of a message and of its entries. Commands and snapshots keep their own names. */
export function renameFields(message, rename) {
  return Object.fromEntries(
    Object.entries(message).map(([name, value]) => [
      rename(name),
      Array.isArray(value) ? value.map((entry) => renameFields(entry, rename)) : value,
    ]),
  );
}

/** The key under which `table` has `value`. */
export const keyOf = (table, value) => Object.keys(table).find((key) => table[key] === value);
