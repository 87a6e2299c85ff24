/** Finds the port of an application, its health route and its OpenAPI document. */
import type { CommandLine } from './compose.ts';
import type { Variables } from './env-files.ts';
import type { Programs } from './programs.ts';
import type { Project } from './project.ts';
import { optionIn } from './shell.ts';
import type { Sources } from './sources.ts';

const portVariables = [
  'PORT',
  ...['APP', 'API', 'SERVER', 'HTTP', 'NODE', 'BACKEND', 'APPLICATION', 'SERVICE', 'WEB'].map(
    (name) => `${name}_PORT`,
  ),
];

/** The port, and the variable that sets it. */
export function findPort(
  { main, image }: Programs,
  variables: Variables,
  sources: Sources,
): { port: string; variable?: string } {
  const isPort = (text: string | null | undefined): text is string => /^[1-9]\d{1,4}$/.test(text ?? '');
  const fixed = [
    optionIn(main.step.args, /^(-p|--port)$/),
    /\.listen\((?:\{\s*port: )?(\d+)/.exec(sources.texts.get(main.step.file ?? '') ?? '')?.[1],
  ].find(isPort);
  if (fixed !== undefined) return { port: fixed };
  const given = portVariables.filter((name) => variables.has(name));
  const variable =
    given.find((name) => sources.variables.has(name)) ??
    given[0] ??
    portVariables.find((name) => sources.variables.has(name));
  const port = [
    variables.get(variable ?? ''),
    sources.variables.get(variable ?? ''),
    main.container?.ports[0]?.target,
    image.port,
    sources.first(/\.listen\((?:\{\s*port: )?(\d+)|\bconst (?:port|PORT) = (\d+)/)?.groups.find(Boolean),
  ].find(isPort);
  return { port: port ?? '3000', variable: variable ?? 'PORT' };
}

/** The path that a container's health check asks for. */
export function checkedPath(healthcheck: CommandLine | undefined): string | undefined {
  return /(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?::[\w${}:-]*)?(\/[\w./-]+)/.exec(
    [healthcheck].flat().join(' '),
  )?.[1];
}

/** A route that looks like one for health. A router may put a prefix before it. */
export function healthPath(sources: Sources): string | undefined {
  const route = sources.first(
    /(?:\.get|Controller|Get)\(\s*['"`]\/?((?:[\w-]+\/)*(?:health(?:z|-?check)?|ping))['"`]/,
  );
  const page = [...sources.texts.keys()].map(
    (file) => /(?:app|pages)\/(api\/(?:health\w*|ping))[./]/.exec(file)?.[1],
  );
  const path = route?.groups[0] ?? page.find(Boolean);
  return path && `/${path}`;
}

export type ApiDocument =
  { readonly file: string } | { readonly path: string } | { readonly unknownIn: string };

const argument = String.raw`\s*([^,\n]{1,120}?)\s*`;
/** Calls that offer a document, each with its address as the group. */
const offers = [
  new RegExp(String.raw`SwaggerModule\.setup\(${argument},`),
  new RegExp(String.raw`\.(?:use|get)\(${argument},[^;]{0,200}?\bswagger\w*\.(?:serve|setup)`, 'i'),
  new RegExp(String.raw`\.doc(?:31)?\(${argument},\s*[{(\w]`),
  new RegExp(String.raw`\.get\(${argument},\s*openAPI(?:Specs|RouteHandler)\(`),
];

/** What the service offers is preferred, because a file may be older than the code. */
export function findApiDocument(
  project: Project,
  sources: Sources,
  variables: Variables,
): ApiDocument | undefined {
  const offered = offeredDocument(sources, variables);
  if (offered !== undefined && 'path' in offered && sources.first(offers[1]!) === undefined) return offered;
  const isDocument = (path: string): boolean => {
    const text = /\.(ya?ml|json)$/.test(path) && /api|swagger|spec|doc/i.test(path) ? project.peek(path) : '';
    const isLarge = text === '' && /(openapi|swagger)\.(ya?ml|json)$/.test(path) && !project.isPrivate(path);
    return (
      isLarge ||
      (/(^|[{,])\s{0,9}["']?(openapi|swagger)["']?: ?["']?[23]/m.test(text) &&
        /\bpaths["']?:\s*(\{\s*)?["']?\//.test(text))
    );
  };
  const file =
    project.files.find((path) => !/test|fixture/.test(path) && isDocument(path)) ??
    sources.first(
      /(?:module\.exports =|export default) \{\s*(?:openapi|swagger): ['"][23][^]*?\bpaths: \{\s*['"]/,
    )?.file;
  return file === undefined ? offered : { file };
}

function offeredDocument(sources: Sources, variables: Variables): ApiDocument | undefined {
  const fastify = sources.first(/['"]@fastify\/swagger-ui['"]/)?.file;
  const prefix =
    /routePrefix: ([^,\n}]+)/.exec(sources.texts.get(fastify ?? '') ?? '')?.[1] ?? "'documentation'";
  const call =
    fastify === undefined
      ? offers.map((offer) => sources.first(offer)).find(Boolean)
      : { file: fastify, groups: [prefix] };
  if (call === undefined) return undefined;
  const text = sources.texts.get(call.file)!;
  const parts = [
    ...(/useGlobalPrefix: true/.test(text)
      ? [sources.first(new RegExp(`setGlobalPrefix\\(${argument}[,)]`))?.groups[0] ?? '']
      : []),
    call.groups[0]!,
  ].map((expression) => valueOf(expression.trim(), text, sources, variables));
  const path = `/${parts.join('/')}`.replace(/\/+/g, '/').replace(/(.)\/$/, '$1');
  // A router that is mounted elsewhere offers it at `/`.
  const isKnown =
    !parts.includes(undefined) && /^[\w./-]+$/.test(path) && (path !== '/' || text.includes('SwaggerModule'));
  return isKnown ? { path } : { unknownIn: call.file };
}

/** The text of a string, a constant or a variable. */
function valueOf(
  expression: string,
  file: string,
  sources: Sources,
  variables: Variables,
  depth = 0,
): string | undefined {
  const inner = (text: string): string | undefined =>
    depth > 3 ? undefined : valueOf(text.trim(), file, sources, variables, depth + 1);
  const [, literal] = /^['"`]([^'"`]*)['"`]$/.exec(expression) ?? [];
  if (literal !== undefined) {
    const parts = literal.split(/\$\{(.*?)\}/).map((part, at) => (at % 2 === 0 ? part : inner(part)));
    return parts.includes(undefined) ? undefined : parts.join('');
  }
  // `env.swagger.route` and `get('app.apiPrefix')` mostly stand for SWAGGER_ROUTE and API_PREFIX.
  const key = /['"]([\w.]+)['"]/.exec(expression)?.[1] ?? /^[\w.]*/.exec(expression)![0];
  const words = key
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .toUpperCase()
    .split('.');
  const declaration = new RegExp(
    String.raw`\b(?:const|let) ${/^\w+$/.test(expression) ? expression : '$^'}(?:: \w+)? =\s*([^;\n]+)`,
  );
  const declared = declaration.exec(file)?.[1] ?? sources.first(declaration)?.groups[0];
  if (declared !== undefined) return inner(declared.replace(/ as const$/, ''));
  return (
    words
      .map((_, at) => words.slice(at).join('_'))
      .map((name) => variables.get(name) ?? sources.variables.get(name))
      .find(Boolean) ?? undefined
  );
}
