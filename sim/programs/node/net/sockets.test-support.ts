import { expect } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

/**
 * Resolvers send no request for a name with an empty part, so a test with it stays on loopback on Node, too.
 */
export const noName = 'no..name';

/**
 * The start of a program with sockets. Events of two sockets have no fixed order, so it prints one line for
 * each name.
 */
const start = `
  import { once } from 'node:events';
  import net from 'node:net';
  const stories = {};
  const tell = (name, ...words) => (stories[name] ??= []).push(words.join(' '));
  const events = ['lookup', 'connectionAttempt', 'connectionAttemptFailed', 'connect', 'ready', 'data', 'end', 'finish', 'drain', 'error', 'close'];
  const shown = (event, value) => (event === 'error' ? value.code + ' ' + value.message : ['data', 'close'].includes(event) ? value : '');
  const watch = (name, socket) => {
    for (const event of events) socket.on(event, (value) => tell(name, event, shown(event, value)));
    return socket;
  };
  const listen = async (...args) => {
    const server = net.createServer(...args).listen(0);
    await once(server, 'listening');
    return [server, server.address().port];
  };
  process.on('exit', () => Object.entries(stories).sort().forEach(([name, words]) => console.log(name + ': ' + words.join(', '))));
`;

/** `expectSameAsNode` for a program that uses the functions above. */
export async function expectSameSockets(text: string): Promise<void> {
  expect((await expectSameAsNode(start + text)).length).toBeGreaterThan(1);
}
