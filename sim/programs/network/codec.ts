/** The codec of the messages between machines. */
import type { Codec } from '../../../core/ports.ts';
import { mixed } from '../../digest.ts';
import { digestOfBytes, digestOfSegment, isSegment } from '../../streams/segment.ts';
import { formatBytes } from '../wire/format.ts';
import type { NamedProtocol } from '../wire/protocol.ts';
import type { Datagram } from './machine-network.ts';

/** @param protocols those in which it describes data, beside HTTP */
export const machineCodec = (protocols: readonly NamedProtocol[] = []): Codec => ({
  digest(message) {
    if (isSegment(message)) return digestOfSegment(message, digestOfBytes);
    const { from, to, data, isRefusal } = message as Datagram;
    return mixed(mixed(from, to), isRefusal === true ? -1 : digestOfBytes(data));
  },
  describe(message) {
    if (!isSegment(message)) {
      const { from, to, data, isRefusal } = message as Datagram;
      return isRefusal === true
        ? `no program receives datagrams on :${from}`
        : `datagram to :${to} ${formatBytes(data, true, protocols)}`;
    }
    const { type, from, to, data, fin } = message;
    if (type === 'probe') return `asks :${to} for room`;
    if (type !== 'data') return `${type} :${type === 'connect' ? to : from}`;
    if (data === null) return fin ? `:${from} closes` : `ack :${to}`;
    return `${formatBytes(data, message.isFromClient, protocols)}${fin ? ' and closes' : ''}`;
  },
  label(message) {
    if (!isSegment(message)) return (message as Datagram).isRefusal === true ? 'refusal' : 'datagram';
    const { type, data, fin } = message;
    if (type !== 'data') return type;
    if (data === null) return fin ? 'close' : 'ack';
    return message.isFromClient ? 'request' : 'response';
  },
  identity(message) {
    if (!isSegment(message) || message.data === null) return null;
    const { from, to, connection, seq } = message;
    return `${from}>${to} ${connection} ${seq}`;
  },
});
