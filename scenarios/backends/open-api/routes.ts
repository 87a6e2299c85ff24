/** Lists the routes of an OpenAPI document, in one form for versions 2 and 3. */
import { isRecord } from '../../../core/text/plain-data.ts';
import type { QueryStyle } from '../../programs/services/clients/query-styles.ts';
import type { ApiDocument, Part } from './document.ts';
import { listOf } from './document.ts';
import { kindOf } from './kinds.ts';

export interface Route {
  /** `GET /links/{id}` */
  readonly name: string;
  readonly method: string;
  readonly path: string;
  /** The base path comes from the route's own `servers`; null: the document's count. */
  readonly basePath: string | null;
  readonly parameters: readonly Parameter[];
  readonly body: { readonly type: string; readonly schema: Part } | null;
}

interface Parameter {
  readonly name: string;
  readonly place: string;
  readonly isRequired: boolean;
  readonly schema: Part;
  /** @see kindOf */
  readonly kind: string | undefined;
  readonly style: QueryStyle;
}

/** By `style`, and by `collectionFormat` of version 2. */
const separators: { readonly [style: string]: string } = {
  form: ',',
  csv: ',',
  spaceDelimited: ' ',
  ssv: ' ',
  pipeDelimited: '|',
  pipes: '|',
  tsv: '\t',
};
const methods = ['get', 'post', 'put', 'patch', 'delete', 'head'];
/** The types stand in the order of preference. */
const bodyTypes = [/json/, /x-www-form-urlencoded/, /multipart\/form-data/, /./];
/** The login and the client set these. */
const OWN_HEADERS = /^(accept|authorization|content-(type|length)|cookie|host)$/i;

export function routesOf(document: ApiDocument): readonly Route[] {
  const paths = Object.entries(document.root['paths'] as Part).filter(([path]) => path.startsWith('/'));
  return paths.flatMap(([written, given]) => {
    const item = document.follow(given);
    // Documents that are written by hand often keep the parameters of Express.
    const path = written.replace(/\/:(\w+)\??/g, '/{$1}');
    return methods
      .filter((method) => isRecord(item[method]))
      .map((method) => routeOf(document, path, item, method));
  });
}

/** @param place `path`, `query`, `header` or `cookie` */
export function sentParameters({ parameters, path }: Route, place: string): readonly Parameter[] {
  return parameters
    .filter((one) => one.place === place && !(place === 'header' && OWN_HEADERS.test(one.name)))
    .filter(({ name }) => place !== 'path' || path.includes(`{${name}}`));
}

/** A document, a path or an operation may put a prefix such as `/api/v1` before its paths. */
export function basePathOf(holder: Part): string {
  const [server] = listOf(holder['servers']).filter(isRecord);
  const variables = (server?.['variables'] ?? {}) as { readonly [name: string]: Part | undefined };
  const url = String(server?.['url'] ?? holder['basePath'] ?? '').replace(/\{(\w+)\}/g, (_, name: string) =>
    String(variables[name]?.['default'] ?? ''),
  );
  // `api/v1` is a relative path. But documents also leave out the scheme: `localhost:3000/v1`.
  const path = url.replace(/^(\w+:)?\/\/[^/]*|^(localhost\b|[^/]*[.:])[^/]*/, '');
  return path.replace(/^(?=[^/])/, '/').replace(/\/+$/, '');
}

function routeOf(document: ApiDocument, path: string, item: Part, method: string): Route {
  const operation = document.follow(item[method]);
  const listed = [...listOf(item['parameters']), ...listOf(operation['parameters'])];
  const unlisted = [...path.matchAll(/\{([^}]+)\}/g)].map(([, name]) => ({ name, in: 'path' }));
  // A later one replaces an earlier one.
  const byName = new Map<string, Parameter>();
  for (const one of [...unlisted, ...listed].map((given) => parameterOf(document, document.follow(given))))
    byName.set(`${one.place} ${one.name}`, one);
  const parameters = [...byName.values()];
  const consumes = listOf(operation['consumes'] ?? document.root['consumes']).map(String);
  const body = bodyOf(document, operation) ?? bodyOfVersion2(parameters, consumes);
  const withServers = [operation, item].find((one) => listOf(one['servers']).length > 0);
  return {
    name: `${method.toUpperCase()} ${path}`,
    method: method.toUpperCase(),
    path,
    basePath: withServers === undefined ? null : basePathOf(withServers),
    parameters,
    body: method === 'get' || method === 'head' ? null : body,
  };
}

function parameterOf(document: ApiDocument, given: Part): Parameter {
  const { name, in: place, required, content, ...others } = given;
  const media = document.follow(Object.values(document.follow(content))[0]);
  const schema = others['schema'] ?? media['schema'];
  return {
    name: String(name),
    place: String(place),
    isRequired: required === true,
    // Version 2 has the fields of a schema in the parameter itself.
    schema: schema === undefined ? others : { ...document.follow(schema), ...exampleIn(document, given) },
    kind: kindOf(document, schema ?? others),
    style: content === undefined ? styleOf(given) : 'json',
  };
}

function styleOf({ type, collectionFormat = 'csv', style = 'form', explode }: Part): QueryStyle {
  if (style === 'deepObject') return 'deep';
  const isOfVersion2 = type === 'array';
  const isExploded = isOfVersion2 ? collectionFormat === 'multi' : (explode ?? style === 'form') === true;
  return isExploded
    ? 'exploded'
    : { separator: separators[String(isOfVersion2 ? collectionFormat : style)] ?? ',' };
}

function bodyOf(document: ApiDocument, operation: Part): Route['body'] {
  const content = document.follow(document.follow(operation['requestBody'])['content']);
  const type = preferred(Object.keys(content));
  if (type === undefined) return null;
  const media = document.follow(content[type]);
  const schema = { ...document.follow(media['schema']), ...exampleIn(document, media) };
  return { type: type.includes('*') ? 'application/json' : type, schema };
}

function bodyOfVersion2(parameters: readonly Parameter[], consumes: readonly string[]): Route['body'] {
  const whole = parameters.find(({ place }) => place === 'body');
  if (whole !== undefined) return { type: preferred(consumes) ?? 'application/json', schema: whole.schema };
  const fields = parameters.filter(({ place }) => place === 'formData');
  if (fields.length === 0) return null;
  const hasFile = fields.some(({ schema }) => schema['type'] === 'file');
  const isMultipart =
    hasFile || preferred(consumes.filter((type) => type.includes('form')))?.startsWith('multipart/') === true;
  return {
    type: isMultipart ? 'multipart/form-data' : 'application/x-www-form-urlencoded',
    schema: {
      properties: Object.fromEntries(fields.map(({ name, schema }) => [name, schema])),
      required: fields.filter(({ isRequired }) => isRequired).map(({ name }) => name),
    },
  };
}

function preferred(types: readonly string[]): string | undefined {
  return bodyTypes.flatMap((pattern) => types.filter((type) => pattern.test(type)))[0];
}

/** The example of a parameter or a body, as the field of a schema. */
function exampleIn(document: ApiDocument, { example, examples }: Part): Part {
  const found = example ?? document.follow(Object.values(document.follow(examples))[0])['value'];
  return found === undefined ? {} : { example: found };
}
