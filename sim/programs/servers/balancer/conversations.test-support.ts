import { join } from 'node:path';
import { folderWith } from '../../harness.test-support.ts';
import { httpConversations } from '../http-conversations.test-support.ts';
import { builtIn, type Subject } from '../unruly-clients.test-support.ts';
import type { BalancerSettings } from './settings.ts';

/** It drops its connections for a while, so that the balancer has to refuse requests. */
const SHOP = `
  import { createServer } from 'node:http';
  const isDown = () => performance.now() > 1_000 && performance.now() < 1_500;
  createServer((request, response) =>
    isDown() ? request.socket.destroy() : request.resume().on('end', () => response.end('ok')),
  )
    .on('upgrade', (_, socket) => {
      socket.write('HTTP/1.1 101 Switching Protocols\\r\\nConnection: upgrade\\r\\nUpgrade: websocket\\r\\n\\r\\n');
      socket.on('error', () => {}).pipe(socket);
    })
    .listen(80);`;

const settings: BalancerSettings = {
  to: 'shop',
  port: 80,
  idleMs: 5_000,
  clientIdleMs: 5_000,
  timeoutMs: 5_000,
  healthPath: '/',
  healthEveryMs: 100,
  resend: true,
  failOpen: false,
  afterSigtermMs: 0,
};

export function subject(): Subject {
  const server = builtIn('balancer', { env: { BALANCER: JSON.stringify(settings) } });
  const shop = { file: join(folderWith({ 'shop.mjs': SHOP }), 'shop.mjs') };
  return { hosts: { server, shop }, conversations: httpConversations('/items/%E2%82%AC') };
}
