/** Estimates the memory that a text of JSON needs once it is parsed, without parsing it. */

/** Whether this many more bytes fit into memory. */
export type HasRoom = (bytes: number) => boolean;

/** V8 has no longer strings. */
const textBytesMax = 2 ** 29 - 24;
/** Bytes for the text, for the parsed values, and for the copy that a schema makes of them. */
const costs = { byte: 4, container: 160, field: 64, element: 48 };
const [brace, bracket, colon, comma] = new TextEncoder().encode('{[:,');

/** Size alone says little: `{},` takes three bytes in the text, and over sixty as an object. */
export function fitsWhenParsed(json: Uint8Array, hasRoom: HasRoom): boolean {
  if (json.length > textBytesMax) return false;
  let bytes = costs.byte * json.length;
  for (let at = 0; at < json.length; at += 1) {
    const byte = json[at];
    if (byte === brace || byte === bracket) bytes += costs.container;
    else if (byte === colon) bytes += costs.field;
    else if (byte === comma) bytes += costs.element;
  }
  return hasRoom(bytes);
}
