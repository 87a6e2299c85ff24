/**
 * The files of Unix sockets. As on Linux, they stay when a program is killed, and then nobody can listen
 * there until they are removed.
 */
import { resolve } from 'node:path/posix';
import { newNotes } from './notes.ts';
import { Problem } from './problems.ts';
import type { Volume } from './volume.ts';

export interface SocketFiles {
  /** The full path. Abstract sockets, whose names begin with a zero, have no file. */
  nameOf(path: string): string;
  /**
   * @param isTaken whether a server listens there; its file may have been removed
   * @returns the name of an error; null: none
   */
  create(name: string, isTaken: boolean): string | null;
  /** @param bits for libuv: 1: all users can read; 2: all can write */
  permit(name: string, bits: number): void;
  remove(name: string): void;
  has(name: string): boolean;
}

const READABLE = 0o444;
const WRITABLE = 0o222;
const isAbstract = (name: string): boolean => name.startsWith('\0');

/** @param at returns the full path of one that may be relative to the program's working directory */
export function makeSocketFiles(volume: Volume, at: (path: string) => string): SocketFiles {
  return {
    nameOf: (path) => (isAbstract(path) ? path : resolve(at(path))),
    create(name, isTaken) {
      if (isAbstract(name)) return isTaken ? 'EADDRINUSE' : null;
      try {
        const place = volume.locate(name);
        const notes = newNotes('socket', 0o777 & ~volume.mask, volume.nowMs);
        volume.disk.close(volume.createFile(place, notes));
        return null;
      } catch (error) {
        if (!(error instanceof Problem)) throw error;
        // libuv reports these two as on Windows.
        return error.code === 'EEXIST' ? 'EADDRINUSE' : error.code === 'ENOENT' ? 'EACCES' : error.code;
      }
    },
    permit(name, bits) {
      const place = find(name);
      if (place === null) return;
      const added = ((bits & 1) === 0 ? 0 : READABLE) | ((bits & 2) === 0 ? 0 : WRITABLE);
      const { path, found } = place;
      volume.changeNotes(path, found.kind, found.notes, (notes) => void (notes.mode |= added));
    },
    remove(name) {
      const place = find(name);
      if (place?.found.kind === 'socket') volume.remove(place);
    },
    has: (name) => find(name) !== null,
  };

  function find(name: string): ReturnType<Volume['find']> | null {
    try {
      return isAbstract(name) ? null : volume.find(name);
    } catch {
      return null;
    }
  }
}
