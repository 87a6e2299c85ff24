/** Wraps the codec of a process's messages with that of connections. */
import type { Codec } from '../../core/ports.ts';
import { mixed } from '../digest.ts';
import type { Sent } from './connected-process.ts';
import { digestOfSegment } from './segment.ts';
import type { SegmentType } from './segment.ts';

const types: readonly SegmentType[] = ['connect', 'accept', 'data', 'probe', 'reset'];

export type ByteCodec = Codec & Required<Pick<Codec, 'encode' | 'decode'>>;

export function isByteCodec(codec: Codec): codec is ByteCodec {
  return codec.encode !== undefined && codec.decode !== undefined;
}

/** @param codec of the messages. Connections can be sent as bytes only if it supports that */
export function withSegments(codec: Codec): Codec {
  const digestOf = (messages: readonly unknown[]): number =>
    messages.reduce<number>((h, message) => mixed(h, codec.digest(message)), messages.length);
  return {
    digest(message) {
      const sent = message as Sent;
      return 'datagram' in sent ? codec.digest(sent.datagram) : digestOfSegment(sent, digestOf);
    },
    describe(message) {
      const sent = message as Sent;
      const messages = 'datagram' in sent ? [sent.datagram] : (sent.data ?? []);
      const texts = messages.map((one) => codec.describe?.(one) ?? '');
      if ('datagram' in sent) return texts.join('');
      if (sent.type !== 'data') return sent.type;
      return [...texts, ...(sent.fin ? ['close'] : [])].join(', ') || 'ack';
    },
    ...(isByteCodec(codec) && {
      encode(message) {
        const sent = message as Sent;
        if ('datagram' in sent) return packed([], [codec.encode(sent.datagram)]);
        const { type, from, to, connection, seq, ack, room, fin, data } = sent;
        const flags = [fin ? 1 : 0, data === null ? 0 : 1];
        return packed(
          [types.indexOf(type), from, to, connection, seq, ack, room, ...flags],
          (data ?? []).map((one) => codec.encode(one)),
        );
      },
      decode(frame) {
        const { numbers, parts } = unpacked(frame);
        const messages = parts.map((part) => codec.decode(part));
        if (messages.includes(null)) return null;
        const [type, from, to, connection, seq, ack, room, fin, hasData] = numbers;
        if (type === undefined) return { datagram: messages[0] };
        const data = hasData === 1 ? messages : null;
        return { type: types[type], from, to, connection, seq, ack, room, fin: fin === 1, data };
      },
    }),
  };
}

/** Packs numbers and parts of any length into one frame. */
function packed(numbers: readonly number[], parts: readonly Uint8Array[]): Uint8Array {
  const head = Float64Array.of(
    numbers.length,
    parts.length,
    ...numbers,
    ...parts.map(({ length }) => length),
  );
  const frame = new Uint8Array(head.byteLength + parts.reduce((sum, { length }) => sum + length, 0));
  frame.set(new Uint8Array(head.buffer));
  let at = head.byteLength;
  for (const part of parts) {
    frame.set(part, at);
    at += part.length;
  }
  return frame;
}

function unpacked(frame: Uint8Array): {
  readonly numbers: readonly number[];
  readonly parts: readonly Uint8Array[];
} {
  const { buffer } = frame.slice();
  const [count, partCount] = new Float64Array(buffer, 0, 2) as unknown as [number, number];
  const head = [...new Float64Array(buffer, 0, 2 + count + partCount)];
  let at = head.length * 8;
  const parts = head.slice(2 + count).map((length) => frame.subarray(at, (at += length)));
  return { numbers: head.slice(2, 2 + count), parts };
}
