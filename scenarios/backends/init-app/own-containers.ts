/** Decides which services of the compose file are the application. */
import { posix } from 'node:path';
import { InputError } from '../../engine/input/input-error.ts';
import type { Container } from '../../programs/project/compose.ts';
import { workspaceName, type Manifest } from '../../programs/project/manifest.ts';
import type { Project } from '../../programs/project/project.ts';
import { imageName, serverKinds, serverOfContainer, sideTool, unsupportedContainer } from './server-kinds.ts';

const usualWord = /^(app|api|web|server|backend)$/;
/** Such a service is often built from the same folder, but it plays an outside API. */
const standIn = /(^|[^a-z])(mock(server)?|stub|fake|stand-?in)s?([^a-z]|$)/i;

/**
 * @param service the one that the user has named
 * @throws InputError BAD_OPTION
 */
export function ownContainers(
  project: Project,
  manifest: Manifest,
  containers: readonly Container[],
  service: string | undefined,
): Container[] {
  const unknown = containers.filter(
    (one) => serverOfContainer(one) === undefined && unsupportedContainer(one) === undefined,
  );
  const withCode = unknown.filter((one) => hasOwnCode(project, one));
  const real = withCode.filter(({ name }) => name === service || !standIn.test(name));
  const built = real.length > 0 ? real : withCode;
  if (service === undefined && built.length > 0) return built;
  const main =
    service === undefined
      ? publishedImage([manifest.name, workspaceName(project)], unknown)
      : named(unknown, service);
  if (main === undefined) return [];
  return built.includes(main) ? built : unknown.filter((one) => one === main || isSameImage(one, main));
}

function isSameImage(one: Container, other: Container): boolean {
  return one.image !== undefined && one.image === other.image;
}

function hasOwnCode(project: Project, container: Container): boolean {
  const { build, image = '', name, mounts } = container;
  if (build === undefined) return /^node(:|$)/.test(image) && mounts.some(({ source }) => source === '.');
  const isHere =
    build.context === '.' || (/^[./]+$/.test(build.context) && !build.dockerfile.startsWith('../'));
  const text = project.peek(build.dockerfile);
  return isHere && (text === '' ? !sideTool.test(name) : /node|bun/i.test(text));
}

/**
 * A product ships its compose file with its published image. Keycloak and Hasura need the database, too, so
 * the names must also show that it is this project.
 */
function publishedImage(names: readonly string[], unknown: readonly Container[]): Container | undefined {
  const coreOf = (name: string): string =>
    name
      .toLowerCase()
      .split(/[^a-z\d]+/)
      .filter((word) => word !== '' && !usualWord.test(word))
      .join('-');
  const own = names
    .flatMap((name) => [name, posix.basename(name)])
    .map(coreOf)
    .filter(Boolean);
  const fitting = unknown.filter((one) => {
    const image = imageName(one);
    const isTool = sideTool.test(image) || serverKinds.some(({ pool }) => pool?.image.test(image));
    if (one.build !== undefined || isTool) return false;
    const withOwner = `${one.image?.split('/').at(-2) ?? ''}-${image}`;
    const isNamedAlike = [image, withOwner, one.name].some((name) => own.includes(coreOf(name)));
    return isNamedAlike || (/^(app|backend)$/.test(one.name) && one.needs.length > 0);
  });
  return fitting.every((one) => isSameImage(one, fitting[0]!)) ? fitting[0] : undefined;
}

function named(unknown: readonly Container[], service: string): Container {
  const found = unknown.find(({ name }) => name === service);
  if (found !== undefined) return found;
  const names = unknown.map(({ name }) => name);
  throw new InputError(
    'BAD_OPTION',
    `--service names "${service}", but the compose file has no such program.`,
    [
      names.length === 0
        ? 'leave the option out, or name another file with --compose'
        : `it has: ${names.join(', ')}`,
    ],
  );
}
