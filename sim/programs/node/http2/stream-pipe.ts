/** Sends a file on a stream of HTTP/2, for `respondWithFile`. */
import type { Binding } from '../../engine/binding.ts';
import type { Surroundings } from '../handles/handle.ts';
import type { Stream } from '../handles/stream.ts';

export function makeStreamPipe({ guest }: Surroundings): Binding {
  return {
    StreamPipe: class {
      readonly source: Stream;
      readonly sink: Stream;
      /** Node's library sets it. */
      declare onunpipe: () => void;

      constructor(source: Stream, sink: Stream) {
        this.source = source;
        this.sink = sink;
      }
      start(): void {
        const { source, sink } = this;
        const stop = guest.bound(() => this.onunpipe());
        const { onread } = source;
        // The source's own reader learns of the end, and of errors.
        source.onread = () => {
          onread!.call(source, undefined);
          sink.shutdown({ oncomplete() {} });
          guest.immediate(stop);
          return undefined;
        };
        source.readBy((data) => {
          const oncomplete = (status: number): void => {
            if (status === 0) source.readStart();
            else guest.immediate(stop);
          };
          source.readStop();
          const error = sink.put({ oncomplete }, [data]);
          if (error !== null) oncomplete(error);
        });
        source.readStart();
      }
    },
  };
}
