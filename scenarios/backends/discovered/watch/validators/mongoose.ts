/** Lets `discovered()` see the models of Mongoose, and the fields that they reject. */
import type { Adapter } from '../adapter.ts';
import type { SeenModel, Shape } from '../observed.ts';
import { after, safely } from '../patch.ts';
import { peek } from '../values.ts';
import { validationOf } from './checked.ts';
import { atLeast, atMost, DATE, exampleOf, matching, merged, nested, oneOf, stepsOf } from './shapes.ts';

interface Rule {
  readonly type?: string;
  readonly enumValues?: readonly unknown[];
  readonly regexp?: RegExp;
  readonly min?: unknown;
  readonly max?: unknown;
  readonly minlength?: unknown;
  readonly maxlength?: unknown;
}
interface Path {
  readonly instance?: string;
  readonly isRequired?: boolean;
  readonly defaultValue?: unknown;
  readonly validators?: readonly Rule[];
  readonly options?: { readonly ref?: unknown };
  readonly schema?: Schema;
  /** Of the items of a list. Mongoose 9 has renamed it. */
  readonly caster?: Path;
  readonly embeddedSchemaType?: Path;
}
interface Schema {
  readonly paths: { readonly [path: string]: Path };
}
interface Model {
  readonly modelName: string;
  readonly schema: Schema;
  readonly collection: { readonly name: string };
}
interface CastError {
  readonly path: string;
  readonly kind?: string;
  readonly value: unknown;
}
interface Document {
  readonly schema: Schema;
  readonly $isSubdocument?: boolean;
}

const SCHEMAS_MAX = 4;
const bases: { readonly [instance: string]: Shape } = {
  string: { type: 'string' },
  number: { type: 'number' },
  decimal128: { type: 'number' },
  double: { type: 'number' },
  int32: { type: 'integer' },
  bigint: { type: 'integer' },
  boolean: { type: 'boolean' },
  date: DATE,
  objectid: { type: 'string', format: 'objectId' },
  uuid: { type: 'string', format: 'uuid' },
  map: { type: 'object' },
};

function pathsOf({ paths }: Schema): (readonly [string, Path])[] {
  const isOwn = (name: string, { defaultValue }: Path): boolean =>
    name === '__v' || name.includes('$*') || (name === '_id' && defaultValue !== undefined);
  return Object.entries(paths).filter(([name, path]) => !isOwn(name, path));
}

function shapeOf(schema: Schema, depth = 0): Shape {
  const fields = (depth > SCHEMAS_MAX ? [] : pathsOf(schema)).map(([name, path]) =>
    nested(name.split('.'), ofPath(path, depth), path.isRequired === true && path.defaultValue === undefined),
  );
  return merged({ type: 'object' }, ...fields);
}

function ofPath(path: Path, depth: number): Shape {
  const inner = path.schema && shapeOf(path.schema, depth + 1);
  if (path.instance?.endsWith('Array') === true) {
    const item = path.embeddedSchemaType ?? path.caster;
    return { type: 'array', items: inner ?? (item === undefined ? {} : ofPath(item, depth + 1)) };
  }
  const rules = (path.validators ?? []).flatMap((rule) => [
    oneOf(rule.enumValues ?? []),
    matching(rule.regexp),
    { ...atLeast('number', rule.min), ...atLeast('string', rule.minlength) },
    { ...atMost('number', rule.max), ...atMost('string', rule.maxlength) },
  ]);
  return merged(
    inner ?? bases[path.instance?.toLowerCase() ?? ''] ?? {},
    exampleOf(path.defaultValue),
    ...rules,
  );
}

function referencesOf(schema: Schema, models: readonly Model[], depth = 0): [string, string][] {
  return (depth > SCHEMAS_MAX ? [] : pathsOf(schema)).flatMap(([name, path]): [string, string][] => {
    if (path.schema !== undefined)
      return referencesOf(path.schema, models, depth + 1).map(([inner, to]) => [`${name}.${inner}`, to]);
    const ref = path.options?.ref ?? (path.embeddedSchemaType ?? path.caster)?.options?.ref;
    const target = models.find((one) => one === ref || one.modelName === ref);
    return target === undefined ? [] : [[name, target.collection.name]];
  });
}

/**
 * An edit goes past the model, so it must fill in what the functions of its defaults would. Two calls show
 * whether each row gets another value. Call it in an event of the program.
 */
function defaultsOf({ paths }: Schema): NonNullable<SeenModel['defaults']> {
  const shapes = Object.entries(paths).flatMap(([name, { defaultValue: make, instance = '' }]) => {
    const base = bases[instance.toLowerCase()];
    const isUsualKey = name === '_id' && base?.format === 'objectId';
    if (typeof make !== 'function' || base === undefined || base.type === 'object' || isUsualKey) return [];
    const [first, second] = [0, 1].map(() => safely((): unknown => make.call({})));
    return first == null ? [] : [[name, shapeOfDefault(base, first, second)] as const];
  });
  return Object.fromEntries(shapes);
}

function shapeOfDefault(base: Shape, first: unknown, second: unknown): Shape {
  if (base === DATE) return { ...base, ...exampleOf(safely(() => new Date(Number(first)).toISOString())) };
  // A constant text may come from a variable, and the search takes nothing from those.
  if (first === second) return typeof first === 'string' ? base : { ...base, ...exampleOf(first) };
  return /^[\da-f]{8}-[\da-f-]{27}$/.test(String(first)) ? { ...base, format: 'uuid' } : base;
}

function inside(shape: Shape | undefined, steps: readonly string[]): Shape | undefined {
  return steps.reduce(
    (outer, step) => (/^\d+$/.test(step) ? outer?.items : outer?.properties?.[step]),
    shape,
  );
}

const model: Adapter<object> = {
  file: /^mongoose\/lib\/model\.js$/,
  patch(exports, boot) {
    const models: Model[] = [];
    after(exports, 'compile', (_self, _given, made: Model) => {
      models.push(made);
      const defaults = defaultsOf(made.schema);
      boot.models.push((): SeenModel => ({
        collection: made.collection.name,
        shape: shapeOf(made.schema),
        references: Object.fromEntries(referencesOf(made.schema, models)),
        defaults,
      }));
    });
  },
};

/** A request that has no such list is itself the item. */
function placeOf(steps: readonly string[], body: unknown): readonly string[] {
  const item = steps.findIndex((step) => /^\d+$/.test(step));
  const isItem = item > 0 && item < steps.length - 1 && peek(body, steps[0] ?? '') === undefined;
  return isItem ? placeOf(steps.slice(item + 1), body) : steps;
}

/** A document holds more than the request has given, so only the refused path counts. */
const document: Adapter<{ readonly prototype: object }> = {
  file: /^mongoose\/lib\/document\.js$/,
  patch({ prototype }, boot) {
    after(prototype, 'invalidate', (self: Document, [path]: [string]) =>
      boot.note((notes) => {
        // It tells its parent, with the whole path.
        if (self.$isSubdocument === true) return;
        const steps = stepsOf(path);
        const shape = inside(shapeOf(self.schema), steps) ?? {};
        const place = placeOf(steps, notes.sent.part('body').value);
        notes.validated(validationOf(['body'], nested(place, shape, true), [place]));
      }),
    );
  },
};

/**
 * A query whose condition on an id fails its cast never reaches the server, so no statement shows its column.
 */
const castError: Adapter<{ readonly prototype: object }> = {
  file: /^mongoose\/lib\/error\/cast\.js$/,
  patch({ prototype }, boot) {
    after(prototype, 'setModel', ({ path, kind = '', value }: CastError, [made]: [Model]) =>
      boot.note(({ miscast }) => {
        for (const one of /objectid|uuid/i.test(kind) ? [value].flat() : [])
          miscast.push({ column: `${made.collection.name}.${path}`, value: String(one) });
      }),
    );
  },
};

export const mongoose = [model, document, castError];
