/** Finds the OpenAPI document of an application: a file, or the path at which it offers one. */
import type { Variables } from './env-files.ts';
import { valueOf } from './expressions.ts';
import { joinedPath, Mounts } from './mounts.ts';
import type { Project } from './project.ts';
import type { Sources } from './sources.ts';

export type ApiDocument =
  | { readonly file: string }
  | { readonly path: string }
  | { readonly unknownIn: string }
  | { readonly passedOver: string; readonly because: string };

const argument = String.raw`\s*([^,\n]{1,120}?)\s*`;
/** Calls that offer a document, each with its path as the group. */
const generating = [
  new RegExp(String.raw`SwaggerModule\.setup\(${argument},`),
  new RegExp(String.raw`\.doc(?:31)?\(${argument},\s*[{(\w]`),
  new RegExp(String.raw`\.get\(${argument},\s*openAPI(?:Specs|RouteHandler)\(`),
];
/** Packages that have a path of their own. */
const usualPaths = [
  [/['"]hapi-swagger['"]/, 'swagger.json'],
  [/\bnew SwaggerRouter\(/, 'swagger-json'],
] as const;
const sending = /\.get\(\s*(['"][\w./-]*(?:openapi|swagger|docs)[.-]json['"])/;
const showing = new RegExp(
  String.raw`\.(?:use|get)\(${argument},[^;]{0,200}?\bswagger\w*\.(?:serve|setup)`,
  'i',
);

/**
 * A document that a framework makes from the code is preferred, because a file may be older than the code.
 * @param module the module of NestJS that has the login. Of several documents, its session opens that one
 */
export function findApiDocument(
  project: Project,
  sources: Sources,
  variables: Variables,
  module?: string,
): ApiDocument | undefined {
  const at = (file: string, expressions: readonly string[]): ApiDocument => {
    const parts = expressions.map((expression) => valueOf(expression, { file, sources, variables }));
    const path = joinedPath(parts.map((part) => part ?? '?'));
    return /^[\w./-]+$/.test(path) ? { path } : { unknownIn: file };
  };
  const generated = ofFramework(sources, module);
  const offered = generated && at(generated.file, generated.path);
  if (offered !== undefined && 'path' in offered) return offered;
  const file =
    project.files.find((path) => !/test|fixture/.test(path) && isDocument(project, path)) ??
    sources.first(
      /(?:module\.exports =|export default) \{\s*(?:openapi|swagger): ['"][23][^]*?\bpaths: \{\s*['"]/,
    )?.file;
  if (file !== undefined) return { file };
  const page = sources.first(sending) ?? sources.first(showing);
  return page === undefined
    ? (offered ?? passedOver(project))
    : at(page.file, [`'${new Mounts(sources).of(page.file)}'`, page.groups[0]!]);
}

/** The document of NestJS has only the fields with `ApiProperty`. Its plugin adds the others in a build. */
export function lacksFields(project: Project, sources: Sources): boolean {
  if (sources.first(/SwaggerModule\.setup\(/) === undefined) return false;
  return (
    project.peek('nest-cli.json').includes('@nestjs/swagger') || sources.first(/\bApiProperty/) === undefined
  );
}

/** The file that offers the document, and the expressions that make its path. */
function ofFramework(sources: Sources, module = '(?!)'): { file: string; path: string[] } | undefined {
  const fastify = sources.first(/['"]@fastify\/swagger-ui['"]/)?.file;
  const ofModule = new RegExp(String.raw`include: \[[^\]]*\b${module}\b[^]{0,500}?${generating[0]!.source}`);
  const call = [ofModule, ...generating].map((offer) => sources.first(offer)).find(Boolean);
  if (call === undefined) {
    const usual = usualPaths.flatMap(([sign, path]) => {
      const file = sources.first(sign)?.file;
      return file === undefined ? [] : [{ file, path: [`'${path}'`] }];
    });
    if (fastify === undefined) return usual[0];
    const option = /routePrefix: ([^,\n}]+)/;
    const apart = [...sources.texts.keys()].filter((file) => /swagger|openapi|docs/i.test(file));
    const file = [fastify, ...apart].find((one) => option.test(sources.texts.get(one)!));
    if (file === undefined) return { file: fastify, path: ["'documentation'"] };
    return { file, path: [option.exec(sources.texts.get(file)!)![1]!] };
  }
  const hasPrefix = sources.texts.get(call.file)!.includes('useGlobalPrefix: true');
  const prefix = hasPrefix ? sources.first(/setGlobalPrefix\(\s*([^,)\n]+)/)?.groups[0] : undefined;
  return { file: call.file, path: [prefix ?? "''", call.groups[0]!] };
}

function isDocument(project: Project, path: string): boolean {
  if (!/\.(ya?ml|json)$/.test(path) || !/api|swagger|spec|doc/i.test(path) || project.isPrivate(path))
    return false;
  const text = project.peek(path);
  // A file that is too large to look into counts by its name.
  if (text === '') return /(openapi|swagger)\.\w+$/.test(path);
  return flawOf(text) === undefined;
}

/** A file with the usual name of a document, and why it is none. */
function passedOver(project: Project): ApiDocument | undefined {
  const file = project.files.find(
    (path) => /(^|\/)(openapi|swagger)\.(ya?ml|json)$/.test(path) && !/test|fixture/.test(path),
  );
  if (file === undefined) return undefined;
  const because = project.isPrivate(file) ? 'git ignores it' : flawOf(project.peek(file));
  return because === undefined ? undefined : { passedOver: file, because };
}

function flawOf(text: string): string | undefined {
  const version = /(?:^|[{,])\s{0,9}["']?(?:openapi|swagger)["']?[ \t]*:(\s*)["']?[23]/m.exec(text);
  if (version === null) return 'it does not name version 2 or 3 in a field "openapi" or "swagger"';
  if (version[1]!.includes('\u00a0'))
    return 'a no-break space stands before its version. Replace it with a space';
  return /\bpaths["']?[ \t]*:(\s|#.*\n|\{)*["']?\//.test(text)
    ? undefined
    : 'it lists no route under "paths"';
}
