/** `node:tty`. A program has no terminal. */
import type net from 'node:net';
import type { Guest } from '../../program/guest.ts';

/** The module's classes are made when a program asks for them, because many packages only ask `isatty`. */
export function makeTerminal(guest: Guest): object {
  const socket = (): typeof net.Socket => guest.builtin('net').Socket;
  return {
    isatty: () => false,
    get ReadStream() {
      return class ReadStream extends socket() {};
    },
    get WriteStream() {
      return class WriteStream extends socket() {};
    },
  };
}
