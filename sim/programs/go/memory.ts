/** Reads and writes the memory of a Go program. */

export class Memory {
  /** The memory is replaced when it grows, so no view of it may be kept. */
  of!: { readonly buffer: ArrayBuffer };

  /** @param address WebAssembly passes those above 2 GB as negative numbers */
  bytes(address: number, length: number): Buffer {
    return Buffer.from(this.of.buffer, address >>> 0, length);
  }

  text(address: number, length: number): string {
    return this.bytes(address, length).toString();
  }
}
