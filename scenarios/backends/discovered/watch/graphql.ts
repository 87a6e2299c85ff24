/** Lists the queries and mutations of a GraphQL server as routes, from its response to an introspection. */
import type { SeenRoute, Shape } from './observed.ts';
import { safely } from './patch.ts';
import { formatNamed, objectOf, oneOf } from './validators/shapes.ts';

/** It is flat, because servers limit the depth of queries. Four wrappers are enough for `[[T!]]!`. */
export const INTROSPECTION = `query IntrospectionQuery {
  __schema {
    queryType { name }
    mutationType { name }
    types {
      kind
      name
      fields { name args { ...Input } type { ...Type } }
      inputFields { ...Input }
      enumValues { name }
      possibleTypes { name }
    }
  }
}
fragment Input on __InputValue { name defaultValue type { ...Type } }
fragment Type on __Type {
  kind name ofType { kind name ofType { kind name ofType { kind name ofType { kind name ofType { kind name } } } } }
}`;

interface Named {
  readonly name: string;
}
interface Reference {
  readonly kind: string;
  readonly name: string | null;
  readonly ofType?: Reference | null;
}
interface Input extends Named {
  readonly type: Reference;
  readonly defaultValue: string | null;
}
interface Field extends Named {
  readonly args: readonly Input[];
  readonly type: Reference;
}
interface Type extends Named {
  readonly kind: string;
  readonly fields: readonly Field[] | null;
  readonly inputFields: readonly Input[] | null;
  readonly enumValues: readonly Named[] | null;
  readonly possibleTypes: readonly Named[] | null;
}
interface Schema {
  readonly queryType: Named | null;
  readonly mutationType: Named | null;
  readonly types: readonly Type[];
}
type Types = ReadonlyMap<string | null, Type>;

const LEVELS = 2;
/** The filters that generators write contain each other, and each level multiplies their fields. */
const OPTIONAL_INPUTS_MAX = 3;
const INPUTS_MAX = 8;

/** @param body the answer, as text or parsed. Any other answer gives no routes */
export function routesOfSchema(path: string, body: unknown): SeenRoute[] {
  const routes = (): SeenRoute[] => {
    const answer = (typeof body === 'string' ? JSON.parse(body) : body) as { data: { __schema: Schema } };
    const { queryType, mutationType, types: all } = answer.data.__schema;
    const types: Types = new Map(all.map((type) => [type.name, type]));
    const fieldsOf = (root: Named | null): readonly Field[] => (root && types.get(root.name)?.fields) ?? [];
    return [
      ...fieldsOf(mutationType).map((field) => routeOf(path, 'mutation', field, types)),
      ...fieldsOf(queryType).map((field) => routeOf(path, 'query', field, types)),
    ];
  };
  return safely(routes) ?? [];
}

function routeOf(
  path: string,
  kind: 'query' | 'mutation',
  { name, args, type }: Field,
  types: Types,
): SeenRoute {
  const list = (texts: readonly string[]): string => (texts.length === 0 ? '' : `(${texts.join(', ')})`);
  // An argument with a default may be left out, although it cannot be null.
  const declared = args.map(
    (one) => `$${one.name}: ${textOf(one.type).replace(isRequired(one) ? /$/ : /!$/, '')}`,
  );
  const passed = args.map((one) => `${one.name}: $${one.name}`);
  const text = `${kind} ${name}${list(declared)} { ${name}${list(passed)}${selectionOf(type, types, LEVELS)} }`;
  const body = objectOf([
    { name: 'query', shape: { enum: [text] }, isRequired: true },
    { name: 'variables', shape: shapeOfInputs(args, types, 0), isRequired: true },
  ]);
  return {
    method: 'POST',
    path,
    operation: name,
    ...(kind === 'query' && { isQuery: true }),
    shape: { type: 'object', properties: { body }, required: ['body'] },
  };
}

function isRequired({ type, defaultValue }: Input): boolean {
  return type.kind === 'NON_NULL' && defaultValue == null;
}

function textOf({ kind, name, ofType }: Reference): string {
  if (ofType == null) return name ?? '';
  return kind === 'LIST' ? `[${textOf(ofType)}]` : `${textOf(ofType)}!`;
}

function namedIn(reference: Reference, types: Types): Type | undefined {
  return reference.ofType == null ? types.get(reference.name) : namedIn(reference.ofType, types);
}

function isLeaf(type: Type | undefined): boolean {
  return type === undefined || type.kind === 'SCALAR' || type.kind === 'ENUM';
}

function selectionOf(reference: Reference, types: Types, levels: number): string {
  const type = namedIn(reference, types);
  if (type === undefined || isLeaf(type)) return '';
  const fields = (type.fields ?? [])
    .filter((one) => !one.args.some(isRequired) && (levels > 1 || isLeaf(namedIn(one.type, types))))
    .map((one) => one.name + selectionOf(one.type, types, levels - 1));
  // Fields of one name may have other types in the other members, which GraphQL refuses.
  const [first] = type.kind === 'UNION' ? (type.possibleTypes ?? []) : [];
  const member =
    first && `... on ${first.name}${selectionOf({ kind: 'OBJECT', name: first.name }, types, levels)}`;
  return ` { ${['__typename', ...fields, ...(member === undefined ? [] : [member])].join(' ')} }`;
}

function shapeOfInputs(inputs: readonly Input[], types: Types, depth: number): Shape {
  const isKept = (one: Input): boolean =>
    isLeaf(namedIn(one.type, types)) || depth < (isRequired(one) ? INPUTS_MAX : OPTIONAL_INPUTS_MAX);
  return objectOf(
    inputs.filter(isKept).map((one) => ({
      name: one.name,
      shape: shapeOf(one.type, types, depth),
      isRequired: isRequired(one),
    })),
  );
}

const scalars = new Map<string | null, Shape>([
  ['Int', { type: 'integer' }],
  ['BigInt', { type: 'integer' }],
  ['Float', { type: 'number' }],
  ['Decimal', { type: 'number' }],
  ['Boolean', { type: 'boolean' }],
  ['JSON', { type: 'object' }],
  ['JSONObject', { type: 'object' }],
  ['DateTimeISO', formatNamed('date-time')],
  ['EmailAddress', formatNamed('email')],
  ['Upload', formatNamed('file')],
]);

function shapeOf({ kind, name, ofType }: Reference, types: Types, depth: number): Shape {
  if (ofType != null) {
    const inner = shapeOf(ofType, types, depth);
    return kind === 'LIST' ? { type: 'array', items: inner } : inner;
  }
  const { inputFields, enumValues } = types.get(name) ?? {};
  if (inputFields != null) return shapeOfInputs(inputFields, types, depth + 1);
  if (enumValues != null) return oneOf(enumValues.map((one) => one.name));
  return scalars.get(name) ?? { type: 'string', ...formatNamed(name) };
}
