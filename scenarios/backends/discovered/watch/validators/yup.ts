/** Lets `discovered()` see the schemas and failures of yup 0.29 and later. */
import type { Adapter } from '../adapter.ts';
import type { Shape } from '../observed.ts';
import { wrap } from '../patch.ts';
import type { Fields } from '../values.ts';
import { checked } from './checked.ts';
import {
  atLeast,
  atMost,
  between,
  DATE,
  exampleOf,
  formatNamed,
  matching,
  merged,
  objectOf,
  oneOf,
  stepsOf,
} from './shapes.ts';

interface Description {
  readonly type: string;
  readonly optional?: boolean;
  readonly default?: unknown;
  readonly oneOf?: readonly unknown[];
  readonly tests?: readonly { readonly name?: string; readonly params?: Fields }[];
  readonly fields?: { readonly [name: string]: Description };
  /** A tuple has several. */
  readonly innerType?: Description | readonly Description[];
}
export interface YupSchema {
  describe(): Description;
}
interface Failure {
  readonly path?: string;
  readonly inner?: readonly Failure[];
}
type Class = { readonly prototype: object };

const bases: { readonly [type: string]: Shape } = {
  string: { type: 'string' },
  number: { type: 'number' },
  boolean: { type: 'boolean' },
  array: { type: 'array' },
  tuple: { type: 'array' },
  date: DATE,
};

export function shapeOfYup(schema: YupSchema): Shape {
  return shapeOf(schema.describe());
}

function shapeOf(one: Description): Shape {
  const base = bases[one.type] ?? {};
  const [item] = [one.innerType ?? []].flat();
  const fields = Object.entries(one.fields ?? {}).map(([name, field]) => ({
    name,
    shape: shapeOf(field),
    isRequired: isRequired(field),
  }));
  return merged(
    one.type === 'object' ? objectOf(fields) : base,
    item === undefined ? {} : { items: shapeOf(item) },
    oneOf(one.oneOf ?? []),
    exampleOf(one.default),
    ...(one.tests ?? []).map(({ name, params = {} }) => ofTest(name, params, base.type)),
  );
}

/** yup makes up a missing object, and then checks its fields. */
function isRequired({ optional, tests = [], fields = {} }: Description): boolean {
  return (
    optional === false ||
    tests.some(({ name }) => name === 'required') ||
    Object.values(fields).some(isRequired)
  );
}

function ofTest(name: string | undefined, params: Fields, type: Shape['type']): Shape {
  const known = formatNamed(name);
  if (known.format !== undefined) return known;
  return {
    ...(name === 'integer' && { type: 'integer' }),
    ...between(type, params['min'] ?? params['length'], params['max'] ?? params['length']),
    ...atLeast(type, params['more'], true),
    ...atMost(type, params['less'], true),
    ...matching(params['regex']),
  };
}

function pathsOf({ path, inner = [] }: Failure): string[][] {
  return inner.length > 0 ? inner.flatMap(pathsOf) : [stepsOf(path ?? '')];
}

export const yup: Adapter<{ readonly Schema?: Class; readonly BaseSchema?: Class; readonly mixed: Class }> = {
  file: /^yup\/(lib\/)?index(\.esm)?\.js$/,
  patch({ Schema, BaseSchema, mixed }, boot) {
    for (const name of ['validate', 'validateSync'])
      wrap((Schema ?? BaseSchema ?? mixed).prototype, name, (call, schema: YupSchema, [value]) =>
        checked(boot.notes, call, {
          value,
          shape: () => shapeOfYup(schema),
          outcome: (error, made) => ({ failed: error === undefined ? [] : pathsOf(error as Failure), made }),
        }),
      );
  },
};
