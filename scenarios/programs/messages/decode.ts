/** Turns the bytes of a body or a message into JSON values. */
import { JsonObjects } from '../../../sim/wire/json-objects.ts';
import type { Payload } from '../../../sim/wire/payloads.ts';

const decoder = new TextDecoder();
/** An event (2) or its acknowledgement (3) of Socket.IO, with its namespace and its number. */
const socketIoPacket = /^4([23])(?:\/[^,]*,)?(\d*)(\[.*)$/s;
/** Engine.IO joins the packets of one HTTP body with this character. */
const PACKET_SEPARATOR = '\x1e';

/** Empty if the payload has no JSON, no form and no query. */
export function jsonIn({ data, route, transport, isResponse }: Payload): unknown[] {
  const text = decoder.decode(data);
  const whole = parsed(text);
  if (whole !== undefined) return [whole];
  const packets = text.split(PACKET_SEPARATOR).flatMap(fromSocketIo);
  if (packets.length > 0) return packets;
  if (transport === 'HTTP' && !isResponse) {
    const form = text === '' ? (route.split('?')[1] ?? '') : text;
    if (/^[\w%[\]]+=/.test(form)) return [Object.fromEntries(new URLSearchParams(form))];
  }
  return new JsonObjects().read(data).flatMap((one) => parsed(decoder.decode(one.data)) ?? []);
}

function fromSocketIo(packet: string): unknown[] {
  const [, kind, number, json] = socketIoPacket.exec(packet) ?? [];
  if (json === undefined) return [];
  const ids = number === '' ? {} : { [kind === '2' ? 'id' : 'replyTo']: `packet ${number}` };
  return [{ ...ids, body: parsed(json) }];
}

/** Undefined if the text is not JSON. */
export function parsed(text: string): unknown {
  // An exception costs more than all else that is done with a message.
  if (!/^\s*([[{"]|true|false)/.test(text)) return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
