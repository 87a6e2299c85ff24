/**
 * The descriptors that a process gets from its parent: standard input, output and error, and further ones.
 */
import { Buffer } from 'node:buffer';
import { SharedSocket } from '../network/shared-socket.ts';

/** A file of the parent, or `/dev/null`. */
export interface Device {
  read(length: number): Uint8Array;
  write(bytes: Uint8Array): void;
  /** @returns a function that releases it */
  hold(): () => void;
}

/** `log`: its lines appear in the timeline of a run. */
export type Target = SharedSocket | Device | 'log';

const nothing = new Uint8Array();
export const nullDevice: Device = { read: () => nothing, write() {}, hold: () => () => {} };

export class Descriptors {
  readonly #open = new Map<number, { readonly target: Target; readonly release: () => void }>();

  /** @param targets by descriptor; null: it is closed */
  constructor(targets: readonly (Target | null)[]) {
    for (const [fd, target] of targets.entries())
      if (target !== null)
        this.#open.set(fd, { target, release: target === 'log' ? () => {} : target.hold() });
  }

  get(fd: number): Target | undefined {
    return this.#open.get(fd)?.target;
  }
  close(fd: number): void {
    this.#open.get(fd)?.release();
    this.#open.delete(fd);
  }
  closeAll(): void {
    for (const fd of [...this.#open.keys()]) this.close(fd);
  }
}

/** Reads without waiting. @returns no bytes at the end; null: more may come later */
export function readNow(target: Target, length: number): Uint8Array | null {
  if (target === 'log') return nothing;
  if (!(target instanceof SharedSocket)) return target.read(length);
  if (!target.hasData && target.ending === null) return null;
  return Buffer.concat(target.read(length).map(({ data }) => data));
}

/** Writes without waiting. @returns the number of bytes that fit; null: the other end is closed */
export function writeNow(target: SharedSocket | Device, data: Uint8Array): number | null {
  if (target instanceof SharedSocket) return target.write({ data: new Uint8Array(data) });
  target.write(data);
  return data.length;
}
