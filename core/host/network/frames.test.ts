import { describe, expect, test } from 'vitest';
import { limits } from '../../errors.ts';
import { replicaCodec } from '../../codec.ts';
import { FrameReader } from './frames.ts';
import { decodeHandshake, encodeHandshake, protocolVersion } from './handshake.ts';

const messages = [
  { type: 'hello', nonce: 7 },
  { type: 'welcome', nonce: 7, boot: 2, leader: 1 },
  { type: 'readIndex', boot: 3, id: 9 },
];

describe('a stream is split into frames', () => {
  const stream = Buffer.concat(messages.map((message) => replicaCodec.encode(message)));

  test.each([1, 2, 3, 5, 7, 11, 64, 1000])('from chunks of %i bytes', (size) => {
    const reader = new FrameReader();
    const got: unknown[] = [];
    for (let at = 0; at < stream.length; at += size) {
      const problem = reader.push(stream.subarray(at, at + size), (frame) => {
        got.push(replicaCodec.decode(frame));
        return true;
      });
      expect(problem).toBeNull();
    }
    expect(got).toEqual(messages);
  });

  test('until the receiver stops', () => {
    let taken = 0;
    new FrameReader().push(stream, () => (taken += 1) < 2);
    expect(taken).toBe(2);
  });

  test('a frame that is too large is refused because of its length', () => {
    const header = new Uint8Array(4);
    new DataView(header.buffer).setUint32(0, limits.messageBytes + 1, true);
    expect(new FrameReader().push(header, () => true)).toMatch('more bytes than a message may have');
  });

  test('a frame without a kind is refused', () => {
    expect(new FrameReader().push(new Uint8Array(8), () => true)).toMatch('too short');
  });
});

describe('a handshake', () => {
  const greeting = {
    kind: 'greeting',
    protocol: protocolVersion,
    cluster: 'c',
    role: 'replica',
    id: 2,
    instance: 'i',
    boot: 3,
    target: 1,
    report: {
      founders: 3,
      starts: [{ boot: 3, mark: 7 }],
      lastIndex: 9,
      repairing: true,
      level: 3,
      machines: [{ name: 'ledger', version: 2, fingerprint: 'f' }],
    },
  } as const;

  test('is decoded as it was encoded', () => {
    for (const one of [
      greeting,
      { ...greeting, report: null },
      { kind: 'accepted', id: 1, instance: 'x', boot: 4, report: null } as const,
      { kind: 'reached', index: 5 } as const,
      { kind: 'refused', code: 'OLD_BOOT', text: 'why' } as const,
    ]) {
      expect(decodeHandshake(encodeHandshake(one))).toEqual(one);
    }
  });

  test('of another version is decoded as far as its version', () => {
    const frame = encodeHandshake({ ...greeting, protocol: 9 });
    expect(decodeHandshake(frame)).toMatchObject({ kind: 'greeting', protocol: 9 });
  });

  test('is refused if it was changed, or is a message', () => {
    const frame = encodeHandshake(greeting);
    frame[20]! ^= 1;
    expect(decodeHandshake(frame)).toBeNull();
    expect(decodeHandshake(replicaCodec.encode(messages[0]))).toBeNull();
    expect(replicaCodec.decode(encodeHandshake(greeting))).toBeNull();
  });
});
