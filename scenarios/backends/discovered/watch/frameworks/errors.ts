/**
 * Errors that only a framework catches. The client then gets a plain "Internal server error", and the message
 * that says what was wrong with the request would be lost.
 */
import type { Adapter, Boot } from '../adapter.ts';
import { wrap } from '../patch.ts';
import { peek } from '../values.ts';

type Class = { readonly prototype: object };

/** Notes the first argument of each call of these methods. */
function noteErrors({ prototype }: Class, methods: readonly string[], boot: Boot): void {
  for (const method of methods)
    wrap(prototype, method, (call, _, [error]) => {
      const message = peek(error, 'message');
      if (typeof message === 'string' && message !== '') boot.note((notes) => notes.failedWith(message));
      return call();
    });
}

const express: Adapter<Class> = {
  file: /^(express\/lib\/router|router\/lib)\/layer\.js$/,
  patch: (Layer, boot) => noteErrors(Layer, ['handle_error', 'handleError'], boot),
};

const nest: Adapter<{ readonly ExceptionsHandler: Class }> = {
  file: /^@nestjs\/core\/exceptions\/exceptions-handler\.js$/,
  patch: ({ ExceptionsHandler }, boot) => noteErrors(ExceptionsHandler, ['next'], boot),
};

export const errors = [express, nest];
