import { test } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('a program has no terminal', () =>
  expectSameAsNode(`
    import { Socket } from 'node:net';
    import tty from 'node:tty';
    console.log(tty.isatty(1), process.stdout.isTTY, tty.WriteStream.prototype instanceof Socket);`));
