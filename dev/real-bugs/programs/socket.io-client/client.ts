import { io } from 'socket.io-client';
import { eventually } from '../common/eventually.ts';

const socket = io('http://notes', { transports: ['websocket'] });
let running = 0;

export async function save(): Promise<string> {
  running += 1;
  try {
    return await socket.emitWithAck('save', 'buy milk');
  } finally {
    running -= 1;
  }
}

export function everySaveEnds(): Promise<void> {
  return eventually(() => running === 0, 'a save has neither succeeded nor failed');
}
