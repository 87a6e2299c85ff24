/** Converts a route's schemas, whether of zod, yup, Joi or JSON Schema, to `Shape`, our common format. */
import { isObject } from '../../../../../core/text/plain-data.ts';
import type { SeenRoute, Shape } from '../observed.ts';
import { safely } from '../patch.ts';
import { type JoiSchema, shapeOfJoi } from './joi.ts';
import { type Lookup, shapeOfJsonSchema } from './json-schema.ts';
import { shapeOfYup, type YupSchema } from './yup.ts';
import { shapeOfZod3, type Zod3 } from './zod3.ts';
import { shapeOfZod4, type Zod4 } from './zod4.ts';

type Schemas = { readonly [part in 'path' | 'query' | 'headers' | 'body']: unknown };

export function shapeOfParts(schemas: Schemas, lookup: Lookup = () => undefined): Pick<SeenRoute, 'shape'> {
  const parts = Object.entries(schemas).flatMap(([part, schema]) => {
    const shape = safely(() => shapeOfAny(schema, lookup)) ?? {};
    return Object.keys(shape).length === 0 ? [] : [[part, shape] as const];
  });
  return parts.length === 0 ? {} : { shape: { type: 'object', properties: Object.fromEntries(parts) } };
}

function shapeOfAny(schema: unknown, lookup: Lookup): Shape {
  if (!isObject(schema)) return {};
  const object: object = schema;
  if ('_zod' in schema) return shapeOfZod4(object as Zod4);
  if ('_def' in schema) return shapeOfZod3(object as Zod3);
  if ('__isYupSchema__' in schema) return shapeOfYup(object as YupSchema);
  if (typeof schema['describe'] === 'function') return shapeOfJoi(object as JoiSchema);
  // So fluent-json-schema gives its JSON.
  return shapeOfJsonSchema(schema.valueOf(), lookup);
}
