/** Patches multer, cookie-parser and the like, to show `discovered()` which files and cookies are read. */
import type { Adapter } from '../adapter.ts';
import { after, type AnyFunction, wrap, wrapped } from '../patch.ts';
import { ANY_FILE } from '../request/standard-names.ts';

const multer: Adapter<AnyFunction> = {
  file: /^(multer|fastify-multer\/lib)\/index\.js$/,
  patch(exports, boot) {
    const asking = (middleware: unknown, names: () => readonly unknown[]): unknown =>
      wrapped(middleware as AnyFunction, (call) => {
        boot.note((notes) => names().forEach((name) => notes.asked('files', name)));
        return call();
      });
    // Only an instance leads to the class. One without options touches no disk.
    const prototype: unknown = Object.getPrototypeOf(exports());
    for (const maker of ['_makeMiddleware', '_makePreHandler'])
      wrap(prototype, maker, (make, _, [fields]: [readonly { readonly name: string }[]]) =>
        asking(make(), () => fields.map(({ name }) => name)),
      );
    wrap(prototype, 'any', (make) => asking(make(), () => [ANY_FILE]));
  },
};

/** These parsers take a file of any name. The handler shows the name that it wants when it has got one. */
const formParsers: Adapter<object> = {
  file: /^(formidable\/(src\/Formidable|lib\/incoming_form|dist\/index)|multiparty\/index)\.c?js$/,
  patch(exports, boot) {
    for (const one of [exports, ...Object.values(exports)] as ({ readonly prototype?: object } | undefined)[])
      after(one?.prototype, 'parse', () => boot.note((notes) => (notes.wantsFiles = true)));
  },
};

const cookieParser: Adapter<AnyFunction> = {
  file: /^cookie-parser\/index\.js$/,
  patch: (exports, boot) =>
    wrapped(exports, (make) =>
      wrapped(make() as AnyFunction, (call, _, [request]: [object]) => {
        for (const jar of ['cookies', 'signedCookies']) boot.watchProperty(request, jar, 'cookies');
        return call();
      }),
    ),
};

/** Of Koa and cookie-session. */
const cookies: Adapter<{ readonly prototype: object }> = {
  file: /^cookies\/index\.js$/,
  patch({ prototype }, boot) {
    after(prototype, 'get', (_, [name], value) =>
      boot.note((notes) => notes.asked('cookies', name, value === undefined)),
    );
  },
};

export const middleware = [multer, formParsers, cookieParser, cookies];
