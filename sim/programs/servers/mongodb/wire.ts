/** Recognises the messages of MongoDB. The built-in server tells what they mean. */

const [OP_REPLY, OP_QUERY, OP_MSG] = [1, 2004, 2013];
/** A header, flags, the kind of a section, the length of a document, and the type of its first field. */
const NAME_AT = 26;
const decoder = new TextDecoder();

export function isMongodb(data: Uint8Array): boolean {
  if (data.length <= NAME_AT) return false;
  const view = new DataView(data.buffer, data.byteOffset);
  return view.getInt32(0, true) > NAME_AT && [OP_REPLY, OP_QUERY, OP_MSG].includes(view.getInt32(12, true));
}

/** `command find`, or `reply`. Null: it is no beginning of a message. */
export function formatMongodb(data: Uint8Array, asks: boolean): string | null {
  if (!isMongodb(data)) return null;
  if (!asks) return 'reply';
  const isLegacy = data[12] === (OP_QUERY & 0xff);
  return `command ${isLegacy ? 'hello' : decoder.decode(data.subarray(NAME_AT, data.indexOf(0, NAME_AT)))}`;
}

/** The driver's monitors greet the server all the time, so only other commands are worth a word. */
export function formatWithoutGreetings(data: Uint8Array, asks: boolean): string {
  return /^command (?!hello|ismaster).*/i.exec(formatMongodb(data, asks) ?? '')?.[0] ?? '';
}
