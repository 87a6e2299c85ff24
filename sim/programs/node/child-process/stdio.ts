/** The standard streams of a child process, where they lead to a pipe or a file. */
import { Buffer } from 'node:buffer';
import type net from 'node:net';
import { Writable } from 'node:stream';
import { SharedSocket } from '../../network/shared-socket.ts';
import type { Descriptors, Device } from '../../program/descriptors.ts';
import { nullDevice, writeNow } from '../../program/descriptors.ts';
import type { Guest } from '../../program/guest.ts';
import { processOf } from '../../program/process-table.ts';

const names = ['stdin', 'stdout', 'stderr'] as const;

/** Streams that lead to the log stay as they are. The others are created on first use, as on Node. */
export function connectStdio(guest: Guest, descriptors: Descriptors): void {
  for (const [fd, name] of names.entries()) {
    const target = descriptors.get(fd);
    if (target === undefined || target === 'log' || (fd === 0 && target === nullDevice)) continue;
    let stream: object | undefined;
    const get = (): object => (stream ??= Object.assign(streamOf(guest, fd, target), { fd }));
    Object.defineProperty(guest.globals['process'], name, { get, enumerable: true, configurable: true });
  }
}

function streamOf(guest: Guest, fd: number, target: SharedSocket | Device): object {
  if (target instanceof SharedSocket) return fd === 0 ? inputOf(guest) : outputOf(guest, fd);
  if (fd === 0) return guest.builtin('fs').createReadStream('', { fd, autoClose: false });
  return new Writable({
    write(chunk: Uint8Array, _encoding, callback) {
      target.write(chunk);
      callback();
    },
  });
}

interface Reading {
  readonly _handle: { reading: boolean; readStop(): void } | null;
  readonly _readableState: { reading: boolean };
}

/** As on Node, a paused input does not keep the process running. */
function inputOf(guest: Guest): net.Socket {
  const { Socket } = guest.builtin('net');
  const options = { fd: 0, readable: true, writable: false, manualStart: true };
  const socket = new Socket(options);
  const stop = (): void => {
    const { _handle: handle, _readableState: state } = socket as unknown as Reading;
    if (handle === null || socket.readableFlowing === true) return;
    handle.reading = state.reading = false;
    handle.readStop();
  };
  return socket.on('pause', () => (guest.globals['process'] as NodeJS.Process).nextTick(stop));
}

function outputOf(guest: Guest, fd: number): net.Socket {
  const { Socket } = guest.builtin('net');
  return Object.assign(new Socket({ fd, readable: false, writable: true }), { _isStdio: true });
}

/**
 * Writes a message of Node itself, such as an uncaught error, to the pipe or file of a child.
 * @returns false if the stream leads to the log
 */
export function redirects(guest: Guest, level: 'log' | 'warn' | 'error', text: string): boolean {
  const target = processOf(guest).descriptors.get(level === 'log' ? 1 : 2);
  if (typeof target !== 'object') return false;
  writeNow(target, Buffer.from(`${text}\n`));
  return true;
}
