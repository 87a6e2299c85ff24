/** Finds the port of an application, and the paths of its routes. */
import type { CodeRoute } from './code-routes/code-route.ts';
import type { CommandLine } from './compose.ts';
import type { Variables } from './env-files.ts';
import { joinedPath, Mounts } from './mounts.ts';
import type { Programs } from './programs.ts';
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
    optionIn(main.step.args, /^--(listen|bind)$/)
      ?.split(':')
      .at(-1),
    /\.listen\((?:\{\s*port: )?(\d+)/.exec(sources.texts.get(main.step.file ?? '') ?? '')?.[1],
  ].find(isPort);
  if (fixed !== undefined)
    return { port: fixed, ...(variables.get('PORT') === null && { variable: 'PORT' }) };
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
    // A mock of an outside API listens, too.
    sources
      .all(/\.listen\((?:\{\s*port: )?(\d+)|\bconst (?:port|PORT) = (\d+)/g)
      .find(({ file }) => !/mock|stub|fake/i.test(file))
      ?.groups.find(Boolean),
  ].find(isPort);
  return { port: port ?? '3000', variable: variable ?? 'PORT' };
}

/** The path that a container's health check asks for. */
export function checkedPath(healthcheck: CommandLine | undefined): string | undefined {
  return /(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?::[\w${}:-]*)?(\/[\w./-]+)/.exec(
    [healthcheck].flat().join(' '),
  )?.[1];
}

/** A route that looks like one for health. */
export function healthPath(sources: Sources, routes: readonly CodeRoute[]): string | undefined {
  const known = routes.find(
    ({ method, path }) => method === 'get' && /^[^{]*\/(health(z|-?check)?|ping)$/.test(path),
  );
  if (known !== undefined) return known.path;
  const route = sources.first(
    /(?:\.get|\.use|Controller|Get)\(\s*['"`]\/?((?:[\w-]+\/)*(?:health(?:z|-?check)?|ping))['"`]/,
  );
  if (route !== undefined) return joinedPath([new Mounts(sources).of(route.file), route.groups[0]!]);
  const pages = [...sources.texts.keys()].map(
    (file) => /(?:app|pages)(\/api\/(?:health\w*|ping))[./]/.exec(file)?.[1],
  );
  return pages.find(Boolean);
}
