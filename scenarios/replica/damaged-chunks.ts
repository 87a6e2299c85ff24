/**
 * Damages chunks of snapshots on their way to a follower, as a bad network card or bad memory does. The
 * follower must refuse such a snapshot, and get it again.
 */
import type { Ports, Random } from '../../core/ports.ts';
import type { RaftMessage } from '../../core/raft/messages.ts';
import { oneOf } from '../../sim/random/distributions.ts';

/** Each returns a copy, because the chunk is a view of the leader's own snapshot. */
const damages: readonly ((bytes: Uint8Array, at: number, random: Random) => Uint8Array)[] = [
  (bytes, at, random) => bytes.map((byte, i) => (i === at ? byte ^ (1 << random.below(8)) : byte)),
  (bytes, at) => bytes.slice(0, at),
  (bytes, at) => bytes.filter((_, i) => i !== at),
  (bytes, at) => Uint8Array.from([...bytes.subarray(0, at + 1), ...bytes.subarray(at)]),
];

/** @param count how many chunks are damaged. The damage must end, because no healing reaches it */
export function withDamagedChunks(ports: Ports, count = 0): Ports {
  if (count === 0) return ports;
  const { random, transport } = ports;
  let left = count;
  const send = (to: number, message: unknown): void => {
    const m = message as RaftMessage;
    if (m.type !== 'snapshotChunk' || m.bytes.length === 0 || left === 0) return transport.send(to, m);
    // Two chunks of a snapshot on average, so that the damage also meets late ones.
    if (random.below(m.size) >= 2 * m.bytes.length) return transport.send(to, m);
    left -= 1;
    ports.emit({ kind: 'chunkDamaged', follower: to, term: m.term, offset: m.offset });
    transport.send(to, {
      ...m,
      bytes: oneOf(damages, random)(m.bytes, random.below(m.bytes.length), random),
    });
  };
  return { ...ports, transport: { send } };
}
