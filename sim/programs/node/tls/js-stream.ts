/** Streams of JavaScript as handles, for TLS over a stream that is no socket. */
import type { Binding } from '../../engine/binding.ts';
import type { Request, Surroundings } from '../handles/handle.ts';
import { Stream } from '../handles/stream.ts';

export function makeJsStream(around: Surroundings): Binding {
  class JSStream extends Stream {
    /* Node's library sets these. */
    declare onreadstart: () => void;
    declare onreadstop: () => void;
    declare onwrite: (request: Request, chunks: readonly Uint8Array[]) => number;
    declare onshutdown: (request: Request) => number;

    constructor() {
      super(around);
    }
    protected override startsReading(): void {
      this.onreadstart();
    }
    protected override stopsReading(): void {
      this.onreadstop();
    }
    override put(request: Request, chunks: readonly Uint8Array[]): number | null {
      return this.onwrite(request, chunks) || null;
    }
    protected override closes(): void {}
    override shutdown(request: Request): number {
      return this.onshutdown(request);
    }
    readBuffer(data: Uint8Array): void {
      this.arrives(data);
    }
    emitEOF(): void {
      this.arrives(around.code('EOF'));
    }
    finishWrite(request: Request, status: number): void {
      request.oncomplete(status, this);
    }
    finishShutdown(request: Request, status: number): void {
      request.oncomplete(status, this);
    }
  }
  return { JSStream };
}
