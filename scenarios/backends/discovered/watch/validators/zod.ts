/** Patches the parse functions of zod 3 and 4, so that `discovered()` sees their schemas and failures. */
import type { Adapter } from '../adapter.ts';
import { after, type AnyFunction, changeable, wrap, wrapped } from '../patch.ts';
import type { Notes } from '../request/notes.ts';
import { peek } from '../values.ts';
import { checked, type Steps } from './checked.ts';
import { shapeOfZod3, type Zod3 } from './zod3.ts';
import { shapeOfZod4, type Zod4 } from './zod4.ts';

interface Failure {
  readonly issues?: readonly { readonly path: Steps }[];
}
interface Safe {
  readonly error?: Failure;
  readonly data?: unknown;
}

/** Frameworks call a schema through this property (https://standardschema.dev). */
const STANDARD = '~standard';

export function parsed(
  notes: Notes | undefined,
  call: () => unknown,
  schema: Zod3 | Zod4,
  value: unknown,
  method: string,
): unknown {
  return checked(notes, call, {
    value,
    shape: () => ('_zod' in schema ? shapeOfZod4(schema) : shapeOfZod3(schema)),
    outcome(thrown, result) {
      if (method === STANDARD) {
        const { issues = [], value: made } = (result ?? {}) as Failure & { readonly value?: unknown };
        return { failed: issues.map(({ path }) => path), made };
      }
      const given = method.includes('safe') ? result : { error: thrown, data: result };
      const { error, data } = given as Safe;
      return { failed: error?.issues?.map(({ path }) => path) ?? [], made: data };
    },
  });
}

/** A bundle has zod among the program's own code, where no adapter finds it. */
export function isParsing(object: unknown, method: string): object is Zod3 | Zod4 {
  return (
    /^(safeP|p)arse(Async)?$/.test(method) && (peek(object, '_zod') ?? peek(object, '_def')) !== undefined
  );
}

/** `parse` and `parseAsync` call these. */
const third: Adapter<{ readonly ZodType: { readonly prototype: object } }> = {
  file: /^zod\/(lib\/(types\.js|index\.mjs)|(dist\/\w+\/)?v3\/types\.c?js)$/,
  patch({ ZodType }, boot) {
    for (const name of ['safeParse', 'safeParseAsync'])
      wrap(ZodType.prototype, name, (call, schema: Zod3, [value]) =>
        parsed(boot.notes, call, schema, value, name),
      );
    wrap(ZodType.prototype, '~validate', (call, schema: Zod3, [value]) =>
      parsed(boot.notes, call, schema, value, STANDARD),
    );
  },
};

/** Each flavour of zod 4 makes its own functions with those that begin with `_`. */
const fourth: Adapter<object> = {
  file: /^zod\/(dist\/\w+\/)?v4\/core\/parse\.c?js$/,
  patch(given, boot) {
    const exports = changeable(given);
    for (const name of ['parse', 'parseAsync', 'safeParse', 'safeParseAsync']) {
      const around = (call: () => unknown, _: unknown, [schema, value]: [Zod4, unknown]): unknown =>
        parsed(boot.notes, call, schema, value, name);
      wrap(exports, name, around);
      wrap(exports, `_${name}`, (make) => wrapped(make() as AnyFunction, around));
    }
    return exports;
  },
};

/** Since zod 4.6, the standard interface no longer calls those functions. */
const standardOfFourth: Adapter<object> = {
  file: /^zod\/v4\/core\/schemas\.c?js$/,
  patch(exports, boot) {
    after(exports, 'standardProps', (_, [schema]: [Zod4], made) =>
      wrap(made, 'validate', (call, __, [value]) => parsed(boot.notes, call, schema, value, STANDARD)),
    );
  },
};

export const zod = [third, fourth, standardOfFourth];
