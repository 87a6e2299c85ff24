/** Patches `node:http`, so that `discovered()` sees which headers a program reads, in any framework. */
import type * as Http from 'node:http';
import type { Adapter, Boot } from '../adapter.ts';
import { after } from '../patch.ts';

export const http: Adapter<typeof Http> = {
  file: /^node:http$/,
  patch({ Server, ServerResponse }, boot) {
    const { prototype } = Server;
    const own = Object.hasOwn(prototype, 'emit') ? prototype.emit : undefined;
    const value = function (this: Http.Server, ...given: unknown[]): unknown {
      if (given[0] === 'request')
        boot.note(({ sent }) => {
          const request = given[1] as Http.IncomingMessage;
          sent.addHolder(request);
          request.headers = boot.watched(request.headers, 'headers');
        });
      // The program may replace the method of all emitters later.
      return Reflect.apply(own ?? (Object.getPrototypeOf(prototype) as Http.Server).emit, this, given);
    };
    Object.defineProperty(prototype, 'emit', { value, writable: true, configurable: true });
    after(ServerResponse.prototype, 'writeHead', () => {
      boot.note((notes) => (notes.answeredAt ??= notes.lastAt));
    });
  },
};

/**
 * For frameworks that give a `Request` of the web. All programs share the class, but a change that is made
 * while modules load holds only for this one. Call it through `Boot.state`.
 */
export function watchWebHeaders(boot: Boot): void {
  const { get } = Headers.prototype;
  for (const method of ['get', 'has'])
    after(Headers.prototype, method, (headers: Headers, [name], value) =>
      boot.note((notes) => {
        // Those of a response, or of the program's own request, have no host.
        if (get.call(headers, 'host') !== null) notes.asked('headers', name, !value);
      }),
    );
}
