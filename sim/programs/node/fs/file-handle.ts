/** `FileHandle` of the binding `fs`: an open file that is also a stream of the operating system. */
import type { Surroundings } from '../handles/handle.ts';
import { Stream } from '../handles/stream.ts';
import type { Forms } from './forms.ts';
import type { Steps } from './steps.ts';

interface FileCalls {
  read(file: number, buffer: Uint8Array, offset: number, length: number, position: number): Steps<number>;
  close(file: number): Steps<void>;
}

const READ_BYTES = 64 * 1024;

export function makeFileHandle(
  around: Surroundings,
  { promised, inAllForms }: Forms,
  { read, close }: FileCalls,
): new (descriptor: number, offset?: number, length?: number) => object {
  return class FileHandle extends Stream {
    #descriptor: number;
    #isWanted = false;
    #isBusy = false;
    /** Where it reads next; -1: where the last read ended. */
    #offset: number;
    /** How much is left to read; -1: all. */
    #left: number;

    constructor(descriptor: number, offset = -1, length = -1) {
      super(around);
      this.#descriptor = descriptor;
      this.#offset = offset;
      this.#left = length;
    }
    override get fd(): number {
      return this.#descriptor;
    }
    override close(): Promise<void> {
      const descriptor = this.releaseFD();
      this.isClosed = true;
      return promised(() => close(descriptor));
    }
    closeSync(): void {
      this.isClosed = true;
      inAllForms(1, close)(this.releaseFD());
    }
    releaseFD(): number {
      const descriptor = this.#descriptor;
      this.#descriptor = -1;
      return descriptor;
    }

    /* As a stream, which Node's library only reads. */

    protected override stopsReading(): void {
      this.#isWanted = false;
    }
    protected override startsReading(): void {
      this.#isWanted = true;
      if (this.#isBusy || this.#descriptor < 0) return;
      this.#isBusy = true;
      const wanted = this.#left < 0 ? READ_BYTES : Math.min(this.#left, READ_BYTES);
      const buffer = new Uint8Array(wanted);
      const done = (what: Uint8Array | number): void => {
        this.#isBusy = false;
        if (typeof what !== 'number') {
          if (this.#offset >= 0) this.#offset += what.length;
          if (this.#left > 0) this.#left -= what.length;
        }
        this.arrives(what);
        if (typeof what !== 'number' && this.#isWanted) this.startsReading();
      };
      promised(() => read(this.#descriptor, buffer, 0, wanted, this.#offset)).then(
        (length) => done(length === 0 ? around.code('EOF') : buffer.subarray(0, length)),
        ({ errno }: { errno: number }) => done(errno),
      );
    }
    override put(): number {
      return around.code('ENOSYS');
    }
    override shutdown(): number {
      return 1;
    }
    protected override closes(): void {}
  };
}
