/** Converts a schema of zod 3 to a `Shape`, from which `discovered()` generates valid values. */
import type { Shape } from '../observed.ts';
import {
  atLeast,
  atMost,
  between,
  containing,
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
  readonly kind: string;
  readonly value?: unknown;
  readonly inclusive?: boolean;
  readonly regex?: RegExp;
}
type Bound = { readonly value: number } | null;

/** Each kind of schema has only some of these. */
interface Definition {
  readonly typeName: string;
  readonly checks: readonly Check[];
  readonly shape: () => { readonly [name: string]: Zod3 };
  readonly type: Zod3;
  readonly innerType?: Zod3;
  readonly schema?: Zod3;
  readonly in?: Zod3;
  readonly out: Zod3;
  readonly getter?: () => Zod3;
  readonly left: Zod3;
  readonly right: Zod3;
  readonly options: { values(): Iterable<Zod3> };
  readonly items: readonly Zod3[];
  readonly values: object;
  readonly value: unknown;
  readonly minLength: Bound;
  readonly exactLength?: Bound;
}
export interface Zod3 {
  readonly _def: Definition;
}

export function shapeOfZod3({ _def: one }: Zod3, depth = 0): Shape {
  if (depth > DEPTH_MAX) return {};
  const inner = (schema: Zod3 | undefined, steps = 1): Shape =>
    schema ? shapeOfZod3(schema, depth + steps) : {};
  switch (one.typeName) {
    case 'ZodString':
      return merged({ type: 'string' }, ...one.checks.map((check) => ofCheck(check, 'string')));
    case 'ZodNumber':
      return merged({ type: 'number' }, ...one.checks.map((check) => ofCheck(check, 'number')));
    case 'ZodBigInt':
      return { type: 'integer' };
    case 'ZodBoolean':
      return { type: 'boolean' };
    case 'ZodDate':
      return DATE;
    case 'ZodLiteral':
      return oneOf([one.value]);
    case 'ZodEnum':
    case 'ZodNativeEnum':
      return oneOfEnum(one.values);
    case 'ZodArray':
      return {
        type: 'array',
        items: inner(one.type),
        ...atLeast('array', (one.exactLength ?? one.minLength)?.value),
      };
    case 'ZodTuple':
      return { type: 'array', items: inner(one.items[0]), minItems: one.items.length };
    case 'ZodRecord':
      return { type: 'object' };
    case 'ZodObject':
      return objectOf(
        Object.entries(one.shape()).map(([name, field]) => ({
          name,
          shape: inner(field),
          isRequired: isRequired(field),
        })),
      );
    case 'ZodUnion':
    case 'ZodDiscriminatedUnion':
      return inner([...one.options.values()][0]);
    case 'ZodIntersection':
      return merged(inner(one.left), inner(one.right));
    case 'ZodPipeline':
      return merged(inner(one.out), inner(one.in));
    case 'ZodBranded':
      return inner(one.type, 0);
    case 'ZodLazy':
      return inner(one.getter?.(), 4);
    default:
      return inner(one.innerType ?? one.schema, 0);
  }
}

/** The schema's own `isOptional` would run the program's refinements. */
function isRequired({ _def: one }: Zod3): boolean {
  if (/^Zod(Optional|Default|Catch|Any|Unknown|Undefined|Never)$/.test(one.typeName)) return false;
  if (one.typeName === 'ZodUnion') return [...one.options.values()].every(isRequired);
  const inner = one.innerType ?? one.schema ?? one.in;
  return inner === undefined || isRequired(inner);
}

function ofCheck({ kind, value, inclusive, regex }: Check, type: Shape['type']): Shape {
  switch (kind) {
    case 'min':
      return atLeast(type, value, inclusive === false);
    case 'max':
      return atMost(type, value, inclusive === false);
    case 'length':
      return between(type, value, value);
    case 'multipleOf':
      return inStepsOf(value);
    case 'int':
      return { type: 'integer' };
    case 'regex':
      return matching(regex);
    case 'startsWith':
      return containing(value, '^');
    case 'endsWith':
      return containing(value, '', '$');
    case 'includes':
      return containing(value);
    default:
      return formatNamed(kind);
  }
}
