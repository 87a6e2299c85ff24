/** Finds the text that an expression in the sources stands for. */
import type { Variables } from './env-files.ts';
import type { Sources } from './sources.ts';

/** An expression is followed through about this many constants. */
const maxDepth = 3;

interface Scope {
  readonly file: string;
  readonly sources: Sources;
  readonly variables: Variables;
}

/** The text of a string, a constant, a variable or a setting. */
export function valueOf(given: string, scope: Scope, depth = 0): string | undefined {
  const { file, sources, variables } = scope;
  const expression = given.trim().replace(/ as \w+$|[,!]$/, '');
  const inner = (text: string | undefined): string | undefined =>
    text === undefined || depth > maxDepth ? undefined : valueOf(text, scope, depth + 1);
  const [, literal] = /^['"`]([^'"`]*)['"`]$/.exec(expression) ?? [];
  if (literal !== undefined) {
    const parts = literal.split(/\$\{(.*?)\}/).map((part, at) => (at % 2 === 0 ? part : inner(part)));
    return parts.includes(undefined) ? undefined : parts.join('');
  }
  if (/^\w+$/.test(expression)) {
    const declaration = new RegExp(String.raw`\b(?:const|let) ${expression}(?:: \w+)? =\s*([^;\n]+)`);
    return inner(declaration.exec(sources.texts.get(file)!)?.[1] ?? sources.first(declaration)?.groups[0]);
  }
  // `env.swagger.route` and `get('app.apiPrefix')` mostly stand for SWAGGER_ROUTE and API_PREFIX.
  const keys = (/\(['"]([\w.]+)['"]/.exec(expression)?.[1] ?? /^[\w.]*/.exec(expression)![0]).split('.');
  const words = keys.map((key) => key.replace(/([a-z])([A-Z])/g, '$1_$2').toUpperCase());
  const names = words.map((_, at) => words.slice(at).join('_'));
  const [, settings = ''] =
    [...sources.texts].find(([path]) => path.includes(`/${keys.at(-2)}.config.`)) ?? [];
  return (
    names.map((name) => variables.get(name) ?? sources.variables.get(name)).find(Boolean) ??
    inner(new RegExp(String.raw`\b${keys.at(-1)}: (['"].*)`).exec(settings)?.[1])
  );
}
