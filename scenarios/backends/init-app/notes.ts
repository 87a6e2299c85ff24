/** The hints that `init app` gives about what the generated scenario may lack, and how to add it. */
import { posix } from 'node:path';
import type { Container } from '../../programs/project/compose.ts';
import type { Variables } from '../../programs/project/env-files.ts';
import { quote } from '../../programs/project/literals.ts';
import type { Manifest } from '../../programs/project/manifest.ts';
import { findOpenApiFile } from './open-api-file.ts';
import type { Programs } from './programs.ts';
import type { Project } from '../../programs/project/project.ts';
import {
  externalApi,
  imageName,
  notSimulated,
  schemeOf,
  serverKinds,
  serverOfContainer,
  sideTool,
  unsupportedContainer,
} from './server-kinds.ts';
import type { Sources } from './sources.ts';

const manual = 'node_modules/stormglass/docs';

/** @param foreign the services of the compose file that are not the application */
export function onServers(
  foreign: readonly Container[],
  { dependencies }: Manifest,
  variables: Variables,
): string[] {
  const packages = Object.keys(dependencies);
  const missing = notSimulated.flatMap(({ title, package: client, scheme }) => {
    const container = foreign.find((one) => unsupportedContainer(one) === title);
    const [variable] = [...variables].find(([, value]) => scheme.test(schemeOf(value))) ?? [];
    const dependency = packages.find((name) => client.test(name));
    const sign = [
      container && `the service "${container.name}" of the compose file`,
      variable && `the variable ${variable}`,
      dependency && `the package ${dependency}`,
    ].find(Boolean);
    if (sign === undefined) return [];
    if (title === 'S3')
      return [`S3 is left out (${sign}). If the application needs it: ${manual}/backends/servers.md#s3`];
    return [
      `${title} is not simulated (${sign}). If the application needs it, disable that part, or write a fake: ${manual}/backends/servers.md#a-server-of-your-own`,
    ];
  });
  const unknown = foreign
    .filter((one) => serverOfContainer(one) === undefined && unsupportedContainer(one) === undefined)
    .filter((one) => !sideTool.test(imageName(one)) && !sideTool.test(one.name))
    .map(noteOnLeftOut);
  const apis = packages.filter((name) => externalApi.test(name));
  const offline = `A run has no internet, so calls through ${apis.join(', ')} fail. To simulate these APIs: ${manual}/backends/servers.md#http-stubs`;
  return [...missing, ...unknown, ...(apis.length === 0 ? [] : [offline])];
}

function noteOnLeftOut(container: Container): string {
  const what = `The service "${container.name}" of the compose file is left out.`;
  const kind = serverKinds.find(({ pool }) => pool?.image.test(imageName(container)));
  return kind === undefined
    ? `${what} If the application calls it, add it as a service or as a stub(). If it is the application, name it with --service.`
    : `${what} Its address leads straight to ${kind.title}. So a run cannot show the mistakes that need a pool: ${kind.pool!.hides}.`;
}

/** The scenario runs TypeScript without a build. A few things exist only in the build. */
export function onBuild(sources: Sources, { main }: Programs): string[] {
  if (!/ts$/.test(main.step.file ?? '')) return [];
  const [file] =
    [...sources.texts].find(
      ([, text]) =>
        /(entities|migrations): \[\s*['"`](\.\/)?(dist|build)\//.test(text) &&
        !/['"`](\.\/)?src\/.*\*/.test(text),
    ) ?? [];
  if (file === undefined) return [];
  return [
    `${file} loads files of the build, but the scenario runs the sources. So build the application, and name the built file in run.`,
  ];
}

/** Settings in the code that no variable changes. */
export function onCode(sources: Sources): string[] {
  const wide = sources
    .all(/\bentities: \[\s*(__dirname \+ |`\$\{__dirname\})?['"]?([./]*)\*\*\//g)
    .find(({ file, groups: [isBeside, up] }) =>
      /^\.\/?$/.test(posix.join(isBeside ? posix.dirname(file) : '.', up!)),
    );
  if (wide === undefined) return [];
  return [
    `${wide.file} looks for entities in all folders, also in node_modules. That costs many seconds at each start. Begin its pattern at the folder of your sources.`,
  ];
}

export function onImage({ main: { container } }: Programs): string[] {
  if (container === undefined || container.build !== undefined || /^node(:|$)/.test(container.image ?? ''))
    return [];
  return [
    `The service "${container.name}" of the compose file counts as your application. It gives the variables and the health check.`,
  ];
}

/** For an application whose router shows no routes. */
export function onDocument(project: Project, folder: string, url: string): string[] {
  const file = findOpenApiFile(project);
  if (file === undefined) return [];
  const path = posix.join(posix.relative(folder, '.'), file);
  return [
    `${file} is an OpenAPI document. To make calls from it, import openApi, and write workload: openApi(${quote(path)}, { url: ${quote(url)} }).`,
  ];
}

export function onNode({ wanted, seen }: { readonly wanted: number; readonly seen: number }): string[] {
  if (wanted <= parseInt(process.versions.node, 10)) return [];
  return [
    `The project asks for Node ${wanted}, but on this Node its programs see ${seen}. To change that, run on Node ${wanted} and write node: ${wanted}.`,
  ];
}

export function onAddons(addons: readonly string[]): string[] {
  if (addons.length === 0) return [];
  return [
    `These native addons may load: ${addons.join(', ')}. So a seed may run differently on another machine, and --verify skips these runs.`,
  ];
}
