/** Lets `discovered()` see the schemas and failures of Joi 16 and later, and so of celebrate. */
import type { Adapter } from '../adapter.ts';
import type { Shape } from '../observed.ts';
import { wrap } from '../patch.ts';
import { checked, type Steps } from './checked.ts';
import {
  atLeast,
  atMost,
  between,
  DATE,
  DEPTH_MAX,
  exampleOf,
  formatNamed,
  inStepsOf,
  matching,
  merged,
  objectOf,
  oneOf,
} from './shapes.ts';

interface Rule {
  readonly name: string;
  readonly args?: {
    readonly limit?: unknown;
    readonly base?: unknown;
    readonly sign?: string;
    readonly regex?: string;
    readonly options?: { readonly invert?: boolean };
  };
}
interface Branch {
  readonly schema?: Description;
  readonly then?: Description;
  readonly otherwise?: Description;
  readonly switch?: readonly Branch[];
}
interface Description {
  readonly type: string;
  readonly flags?: { readonly presence?: string; readonly only?: boolean; readonly default?: unknown };
  readonly preferences?: { readonly presence?: string };
  readonly allow?: readonly unknown[];
  readonly rules?: readonly Rule[];
  readonly keys?: { readonly [name: string]: Description };
  readonly items?: readonly Description[];
  readonly matches?: readonly Branch[];
  readonly dependencies?: readonly { readonly rel: string; readonly peers: readonly string[] }[];
}
interface Referring {
  readonly ref?: { readonly path: readonly string[] };
}
export interface JoiSchema {
  describe(): Description;
}
interface Failure {
  readonly details?: readonly { readonly path: Steps }[];
}

const bases: { readonly [type: string]: Shape } = {
  string: { type: 'string' },
  number: { type: 'number' },
  boolean: { type: 'boolean' },
  array: { type: 'array' },
  object: { type: 'object' },
  date: DATE,
  binary: { type: 'string', format: 'file' },
};

export function shapeOfJoi(schema: JoiSchema, presence?: string): Shape {
  return shapeOf(schema.describe(), presence, 0);
}

function shapeOf(one: Description, usual: string | undefined, depth: number): Shape {
  if (depth > DEPTH_MAX) return {};
  const presence = one.preferences?.presence ?? usual;
  const inner = (other: Description): Shape => shapeOf(other, presence, depth + 1);
  const branch = one.matches?.[0]?.switch?.[0] ?? one.matches?.[0];
  const first = branch?.schema ?? branch?.then ?? branch?.otherwise;
  const base = first === undefined ? (bases[one.type] ?? {}) : inner(first);
  const chosen = one.dependencies?.flatMap(({ rel, peers }) => (/^x?or$/.test(rel) ? peers[0] : [])) ?? [];
  const fields = Object.entries(one.keys ?? {})
    .filter(([, { flags }]) => flags?.presence !== 'forbidden')
    .map(([name, field]) => ({
      name,
      shape: inner(field),
      isRequired: (field.flags?.presence ?? presence) === 'required' || chosen.includes(name),
    }));
  return merged(
    base,
    one.keys === undefined ? {} : objectOf(fields),
    one.items?.[0] === undefined ? {} : { items: inner(one.items[0]) },
    one.flags?.only === true ? onlyOf(one.allow ?? []) : {},
    exampleOf(one.flags?.default),
    ...(/^(date|object)$/.test(one.type) ? [] : (one.rules ?? []).map((rule) => ofRule(rule, base.type))),
  );
}

/** `Joi.valid(Joi.ref('password'))` allows only the value of another field. */
function onlyOf(allowed: readonly unknown[]): Shape {
  const [repeats] = allowed.flatMap((one) => (one as Referring | null)?.ref?.path ?? []);
  return repeats === undefined ? oneOf(allowed) : { repeats };
}

function ofRule({ name, args = {} }: Rule, type: Shape['type']): Shape {
  switch (name) {
    case 'min':
    case 'greater':
      return atLeast(type, args.limit, name === 'greater');
    case 'max':
    case 'less':
      return atMost(type, args.limit, name === 'less');
    case 'length':
      return between(type, args.limit, args.limit);
    case 'multiple':
      return inStepsOf(args.base);
    case 'integer':
      return { type: 'integer' };
    case 'sign':
      return args.sign === 'positive' ? { minimum: 1 } : { maximum: -1 };
    case 'hex':
      return matching('^[0-9a-f]+$');
    case 'pattern':
      return args.options?.invert === true ? {} : matching(args.regex?.replace(/^\/|\/\w*$/g, ''));
    default:
      return formatNamed(name);
  }
}

export const joi: Adapter<object> = {
  file: /^(@hapi\/)?joi\/lib\/validator\.js$/,
  patch(exports, boot) {
    for (const name of ['entry', 'entryAsync'])
      wrap(exports, name, (call, _, [value, schema, options]: [unknown, JoiSchema, { presence?: string }?]) =>
        checked(boot.notes, call, {
          value,
          shape: () => shapeOfJoi(schema, options?.presence),
          outcome(thrown, result) {
            const given = name === 'entry' ? result : { value: result };
            const { error = thrown, value: made } = (given ?? {}) as { error?: unknown; value?: unknown };
            return { failed: (error as Failure | undefined)?.details?.map(({ path }) => path) ?? [], made };
          },
        }),
      );
  },
};
