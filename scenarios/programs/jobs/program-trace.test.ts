import { expect, test } from 'vitest';
import { machineCodec } from '../../../sim/programs/index.ts';
import { ProgramTrace } from './program-trace.ts';

test('a trace decodes WebSocket frames, also when they are lost and sent again', () => {
  const lines = new ProgramTrace(machineCodec());
  const send = (from: number, number: number, seq: number, data: Uint8Array, copies = 1): void => {
    const message = {
      type: 'data',
      from: 1,
      to: 2,
      connection: 7,
      isFromClient: from === 0,
      seq,
      data,
      fin: false,
    };
    lines.sent({ from, to: 1 - from, number, copies, message, delayUs: 1, seq: 1, at: 0 });
  };
  const upgrade = 'Connection: Upgrade\r\nUpgrade: websocket\r\n\r\n';
  const masked = Uint8Array.of(0x81, 0x82, 1, 1, 1, 1, 'h'.charCodeAt(0) ^ 1, 'i'.charCodeAt(0) ^ 1);
  send(0, 1, 0, Buffer.from(`GET /chat HTTP/1.1\r\n${upgrade}`));
  send(1, 1, 0, Buffer.from(`HTTP/1.1 101 Switching Protocols\r\n${upgrade}`));
  send(0, 2, 60, masked, 0);
  send(0, 3, 60, masked, 2);
  const deliver = () =>
    lines.linesOf({ seq: 2, at: 1, host: 1, kind: 'deliver', text: '', hash: '' }, { from: 0, number: 3 });
  expect(deliver()).toMatchObject([
    { shown: { text: '0>1 #3 hi  [conn 1]' } },
    { kind: 'sent', text: '0>1 #1 GET /chat  [conn 1]' },
    { kind: 'sent', host: 1 },
    { kind: 'lost', text: '0>1 #2 hi  [conn 1]' },
    { kind: 'sent', to: 1 },
  ]);
  expect(deliver()).toMatchObject([{ shown: { text: '0>1 #3 hi  [conn 1] (duplicate)' } }]);
});
