import { joined } from './bytes.ts';

/** The bytes that one end of a connection has written, and that are no whole message yet. */
export class Backlog {
  bytes: Uint8Array = new Uint8Array();
  #latestLength = 0;

  add(write: Uint8Array): void {
    this.bytes = joined([this.bytes, write]);
    this.#latestLength = write.length;
  }

  /** Removes a message. `end` is the position of its end in the latest write. */
  take(length: number): { readonly data: Uint8Array; readonly end: number } {
    const data = this.bytes.subarray(0, length);
    this.bytes = this.bytes.subarray(length);
    return { data, end: this.#latestLength - this.bytes.length };
  }
}
