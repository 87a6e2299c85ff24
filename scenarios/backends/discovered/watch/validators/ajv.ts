/** Lets `discovered()` see the schemas and failures of Ajv 6 and 8, and so of Fastify's validation. */
import type { Adapter } from '../adapter.ts';
import { type AnyFunction, wrap, wrapped } from '../patch.ts';
import { checked, type Steps } from './checked.ts';
import { shapeOfJsonSchema } from './json-schema.ts';
import { stepsOf } from './shapes.ts';

interface Failure {
  readonly instancePath?: string;
  /** Of Ajv 6. */
  readonly dataPath?: string;
  readonly params: { readonly missingProperty?: string; readonly additionalProperty?: string };
}
interface Validate extends AnyFunction {
  readonly schema: unknown;
  readonly errors?: readonly Failure[] | null;
}
interface Ajv {
  readonly errors?: readonly Failure[] | null;
  getSchema(id: string): Validate | undefined;
}
type Class = { readonly prototype: object };

function placeOf({ instancePath, dataPath, params }: Failure): Steps {
  const path = instancePath ?? dataPath ?? '';
  const steps = path.startsWith('/') ? path.split('/').slice(1) : stepsOf(path);
  return [...steps, ...stepsOf(params.missingProperty ?? params.additionalProperty ?? '')];
}

export const ajv: Adapter<Class & { readonly default?: Class }> = {
  file: /^ajv\/(dist\/core|lib\/ajv)\.js$/,
  patch(exports, boot) {
    const { prototype } = exports.default ?? exports;
    /** @param teller has the errors afterwards. An asynchronous schema throws them */
    const check = (
      call: () => unknown,
      owner: Ajv,
      schema: unknown,
      value: unknown,
      teller: Validate | Ajv,
    ) => {
      const lookup = (id: string): unknown => owner.getSchema(id)?.schema;
      return checked(boot.notes, call, {
        value,
        shape: () => shapeOfJsonSchema(typeof schema === 'string' ? lookup(schema) : schema, lookup),
        outcome: (thrown) => ({ failed: ((thrown ?? teller) as Ajv).errors?.map(placeOf) ?? [] }),
      });
    };
    wrap(prototype, 'validate', (call, owner: Ajv, [schema, value]) =>
      check(call, owner, schema, value, owner),
    );
    const known = new WeakMap<Validate, AnyFunction>();
    for (const name of ['compile', 'getSchema'])
      wrap(prototype, name, (make, owner: Ajv) => {
        const real = make() as Validate | undefined;
        if (real !== undefined && !known.has(real))
          known.set(
            real,
            wrapped(real, (call, _, [value]) => check(call, owner, real.schema, value, real)),
          );
        return real && known.get(real);
      });
  },
};
