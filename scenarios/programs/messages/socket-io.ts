/**
 * Decodes the events and acknowledgements of Socket.IO (https://socket.io/docs/v4/socket-io-protocol/). It
 * replaces each Buffer by a placeholder, and sends the Buffers as further packets.
 */
import { isObject } from '../../../core/text/plain-data.ts';
import type { Payload } from '../../../sim/programs/wire/payload.ts';
import { parsed, type Decoded } from './decoded.ts';

/** Its type, the number of its attachments, its namespace, its number and its arguments. */
const eventOrAck = /^4(?:([23])|([56])(\d+)-)(?:(\/[^,]*),)?(\d*)(\[.*)$/s;
const EVENT_TYPES = ['2', '5'];
/** Engine.IO 4 joins the packets of one HTTP body with this character. */
const PACKET_SEPARATOR = '\x1e';
const ENGINE_PARAMETERS = ['EIO', 'transport', 'sid', 't', 'b64'];
const INCOMPLETE = 'a packet of Socket.IO lacks some of its binary data';

interface Packet {
  readonly bytes: Uint8Array;
  readonly ids: object;
  readonly namespace: string;
  readonly args: string;
  readonly expected: number;
  readonly attachments: Uint8Array[];
}

export function isOfEngineIo(query: string): boolean {
  return /(^|&)EIO=\d/.test(query);
}

export function withoutEngineParameters(query: string): string {
  const parameters = new URLSearchParams(query);
  for (const name of ENGINE_PARAMETERS) parameters.delete(name);
  return parameters.toString();
}

export class SocketIoPackets {
  /** By sender and session: the packet whose attachments are still to come. */
  readonly #waiting = new Map<string, Packet>();

  /** Returns the packets that the payload completes. Null: it has no part of any. */
  read(payload: Payload, text: string, from: number, connection: string): Decoded[] | null {
    const { data, route, transport, isBinary } = payload;
    const parameters = new URLSearchParams(route.split('?')[1]);
    // With polling, the packets of one session take many connections.
    const flow = `${from} ${parameters.get('sid') ?? connection}`;
    // Engine.IO 3 puts the type of a packet before its binary data.
    const isOld = parameters.get('EIO') === '3';
    if (isBinary === true) return this.#attach(flow, data.subarray(isOld ? 1 : 0));
    const packets = isOld && transport === 'HTTP' ? splitByLengths(text) : text.split(PACKET_SEPARATOR);
    const results = packets.map((packet) =>
      packet.startsWith('b')
        ? this.#attach(flow, Buffer.from(packet.slice(isOld ? 2 : 1), 'base64'))
        : this.#begin(flow, packet, data),
    );
    return results.every((one) => one === null) ? null : results.flatMap((one) => one ?? []);
  }

  #begin(flow: string, text: string, bytes: Uint8Array): Decoded[] | null {
    const [, plain, binary = '', count = '0', namespace = '', number, args] = eventOrAck.exec(text) ?? [];
    if (args === undefined) return null;
    const idName = EVENT_TYPES.includes(plain ?? binary) ? 'id' : 'replyTo';
    // Each namespace counts its own packets.
    const ids = number === '' ? {} : { [idName]: `packet ${number}${namespace}` };
    const unfinished = this.#waiting.get(flow);
    const packet = { bytes, ids, namespace, args, expected: Number(count), attachments: [] };
    const whole = this.#ifComplete(flow, packet);
    return unfinished === undefined ? whole : [{ bytes: unfinished.bytes, failure: INCOMPLETE }, ...whole];
  }

  #attach(flow: string, data: Uint8Array): Decoded[] | null {
    const packet = this.#waiting.get(flow);
    if (packet === undefined) return null;
    packet.attachments.push(Buffer.from(data));
    return this.#ifComplete(flow, packet);
  }

  #ifComplete(flow: string, packet: Packet): Decoded[] {
    this.#waiting.delete(flow);
    if (packet.attachments.length === packet.expected) return [assembled(packet)];
    this.#waiting.set(flow, packet);
    return [];
  }
}

function assembled({ bytes, ids, namespace, args, attachments }: Packet): Decoded {
  const about = { bytes, attachments, address: { namespace } };
  const plain = parsed(args);
  if (plain === undefined) return { ...about, failure: 'a packet of Socket.IO has invalid JSON' };
  if (!hasPlaceholder(args)) return { ...about, json: { ...ids, body: plain } };
  let isComplete = true;
  const body: unknown = JSON.parse(args, (_, value: unknown) => {
    if (!isObject(value) || value['_placeholder'] !== true) return value;
    const attachment = attachments[Number(value['num'])];
    isComplete &&= attachment !== undefined;
    return attachment;
  });
  return isComplete ? { ...about, json: { ...ids, body } } : { ...about, failure: INCOMPLETE };
}

export function hasPlaceholder(text: string): boolean {
  return text.includes('"_placeholder":true');
}

/** Engine.IO 3 sends each packet of an HTTP body as `LENGTH:PACKET`. */
function splitByLengths(text: string): string[] {
  const packets: string[] = [];
  const length = /(\d+):/y;
  for (let found = length.exec(text); found !== null; found = length.exec(text)) {
    const end = length.lastIndex + Number(found[1]);
    packets.push(text.slice(length.lastIndex, end));
    length.lastIndex = end;
  }
  return packets;
}
