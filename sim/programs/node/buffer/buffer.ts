/** The parts of `Buffer` and `Blob` that depend on real memory, or on the real event loop. */
import type { AnyFunction, Holder } from '../../program/intercept.ts';
import { intercept } from '../../program/intercept.ts';
import { interceptNotANumber } from './not-a-number.ts';
import { interceptTextBuffers } from './text-buffers.ts';

/** Once for each thread. */
export function interceptBuffers(): void {
  // Node reads a blob in pieces, each in a turn of the real event loop.
  intercept(Blob.prototype as unknown as Holder, 'stream', () => streamOfBlob as AnyFunction);
  if ('textStream' in Blob.prototype)
    intercept(Blob.prototype as unknown as Holder, 'textStream', () => textStreamOfBlob as AnyFunction);
  // Real memory contains old data.
  intercept(Buffer as unknown as Holder, 'allocUnsafe', () => Buffer.alloc as AnyFunction);
  intercept(Buffer as unknown as Holder, 'allocUnsafeSlow', () => Buffer.alloc as AnyFunction);
  interceptTextBuffers();
  interceptNotANumber();
}

function streamOfBlob(this: Blob): ReadableStream {
  return new ReadableStream({
    start: async (controller) => {
      const bytes = new Uint8Array(await this.arrayBuffer());
      if (bytes.length > 0) controller.enqueue(bytes);
      controller.close();
    },
  });
}

function textStreamOfBlob(this: Blob): ReadableStream {
  return this.stream().pipeThrough(new TextDecoderStream());
}
