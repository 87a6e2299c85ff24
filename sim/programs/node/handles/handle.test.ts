import { test } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('a handle keeps its program running until it is unreferenced', () =>
  expectSameAsNode(`
    import { createServer } from 'node:net';
    const server = createServer().listen(0, '127.0.0.1', () => {
      setTimeout(() => console.log('still running', server.unref().listening), 5).unref();
    });
    process.on('exit', () => console.log('ends', server.listening));`));
