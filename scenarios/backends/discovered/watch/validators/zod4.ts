/** Converts a schema of zod 4 to a `Shape`, from which `discovered()` generates valid values. */
import type { Shape } from '../observed.ts';
import {
  atLeast,
  atMost,
  between,
  DATE,
  DEPTH_MAX,
  formatNamed,
  inStepsOf,
  matching,
  merged,
  objectOf,
  oneOf,
  oneOfEnum,
} from './shapes.ts';

interface Check {
  readonly check?: string;
  readonly format?: string;
  readonly pattern?: RegExp;
  readonly value?: unknown;
  readonly inclusive?: boolean;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly length?: number;
}

/** Each kind of schema has only some of these. A schema such as `z.email()` is a check itself. */
interface Definition extends Check {
  readonly type: string;
  readonly checks?: readonly { readonly _zod: { readonly def: Check } }[];
  readonly shape: { readonly [name: string]: Zod4 };
  readonly element: Zod4;
  readonly innerType?: Zod4;
  readonly in: Zod4;
  readonly out: Zod4;
  readonly getter: () => Zod4;
  readonly left: Zod4;
  readonly right: Zod4;
  readonly options: readonly Zod4[];
  readonly items: readonly Zod4[];
  readonly entries: object;
  readonly values: readonly unknown[];
}
export interface Zod4 {
  readonly _zod: { readonly def: Definition; readonly optin?: string };
}

export function shapeOfZod4({ _zod: { def } }: Zod4, depth = 0): Shape {
  if (depth > DEPTH_MAX) return {};
  const base = baseOf(def, (schema, steps = 1) => (schema ? shapeOfZod4(schema, depth + steps) : {}));
  const checks = def.type === 'date' ? [] : [def, ...(def.checks ?? []).map(({ _zod }) => _zod.def)];
  return merged(base, ...checks.map((check) => ofCheck(check, base.type)));
}

function baseOf(one: Definition, inner: (schema: Zod4 | undefined, steps?: number) => Shape): Shape {
  switch (one.type) {
    case 'string':
    case 'number':
    case 'boolean':
      return { type: one.type };
    case 'bigint':
      return { type: 'integer' };
    case 'date':
      return DATE;
    case 'file':
      return formatNamed('file');
    case 'literal':
      return oneOf(one.values);
    case 'enum':
      return oneOfEnum(one.entries);
    case 'array':
      return { type: 'array', items: inner(one.element) };
    case 'tuple':
      return { type: 'array', items: inner(one.items[0]), minItems: one.items.length };
    case 'record':
      return { type: 'object' };
    case 'object':
      return objectOf(
        Object.entries(one.shape).map(([name, field]) => ({
          name,
          shape: inner(field, 2),
          isRequired: isRequired(field),
        })),
      );
    case 'union':
      return inner(one.options[0]);
    case 'intersection':
      return merged(inner(one.left), inner(one.right));
    case 'pipe':
      return merged(inner(one.out, 0), inner(one.in, 0));
    case 'lazy':
      return inner(one.getter(), 4);
    default:
      return inner(one.innerType, 0);
  }
}

/** A pipe that begins with a function takes whatever its second schema takes. */
function isRequired({ _zod: { def, optin } }: Zod4): boolean {
  if (def.type === 'pipe' && def.in._zod.def.type === 'transform') return isRequired(def.out);
  return optin === undefined;
}

function ofCheck(one: Check, type: Shape['type']): Shape {
  switch (one.check) {
    case 'greater_than':
      return atLeast('number', one.value, one.inclusive === false);
    case 'less_than':
      return atMost('number', one.value, one.inclusive === false);
    case 'multiple_of':
      return inStepsOf(one.value);
    case 'min_length':
      return atLeast(type, one.minimum);
    case 'max_length':
      return atMost(type, one.maximum);
    case 'length_equals':
      return between(type, one.length, one.length);
    case 'number_format':
      return one.format?.includes('int') === true ? { type: 'integer' } : {};
    case 'string_format': {
      const known = formatNamed(one.format);
      return known.format === undefined ? matching(one.pattern) : known;
    }
    default:
      return {};
  }
}
