/** Finds the packages of a workspace that are backends. */
import { posix } from 'node:path';
import { InputError } from '../../engine/input/input-error.ts';
import { packagesOf, readManifest } from '../../programs/project/manifest.ts';
import { Project } from '../../programs/project/project.ts';
import { serverKinds } from './server-kinds.ts';
import { findStarts, startScripts } from './start-command.ts';
import { StepFinder } from '../../programs/project/steps.ts';
import { findWorkspace, type Member, type Workspace } from '../../programs/project/workspace.ts';

const framework =
  /^(express|fastify|koa|hono|restify|polka|h3|elysia|graphql-yoga|socket\.io|@(hapi\/hapi|nestjs\/core|adonisjs\/core|apollo\/server|feathersjs\/feathers|grpc\/grpc-js))$/;
const orm = /^(@prisma\/client|drizzle-orm|typeorm|sequelize|knex|kysely|@mikro-orm\/core)$/;

/** Those with a server's framework or a client of a database. If none has one: all that start a program. */
export function backendsOf({ members }: Workspace): readonly Member[] {
  const programs = members
    .filter(({ scripts }) => startScripts.some((name) => scripts.includes(name)))
    .map((member) => ({ member, project: new Project(member.folder) }))
    .filter(({ project }) => startsProgram(project));
  const servers = programs.filter(({ project }) => packagesOf(readManifest(project)).some(serves));
  return (servers.length > 0 ? servers : programs).map(({ member }) => member);
}

/** Some workspaces have the backend at their root, and only the frontend in a package. */
export function isApplication(root: Project): boolean {
  return (
    startsProgram(root) ||
    (root.has('package.json') &&
      Object.keys(readManifest(root).dependencies).some(serves) &&
      startsProgram(root, true))
  );
}

/** The first dependency that marks a backend, in this folder or in a package of its workspace. */
export function serverDependency(folder: string): string | undefined {
  const workspace = findWorkspace(folder);
  const members = workspace?.folder === folder ? workspace.members : [];
  return [folder, ...members.map((member) => member.folder)]
    .flatMap((one) => Object.keys(readManifest(new Project(one)).dependencies))
    .find(serves);
}

function serves(name: string): boolean {
  const isClient = serverKinds.some((kind) => kind.holds !== 'mail' && kind.package.test(name));
  return isClient || framework.test(name) || orm.test(name);
}

/** Whether a script starts a program. A library has a file with a usual name, too, but only builds it. */
function startsProgram(project: Project, takesGuess = false): boolean {
  try {
    const manifest = readManifest(project);
    const finder = new StepFinder(project, manifest, new Map());
    const { isGuess = false } = findStarts({ project, manifest, finder }, [['', []]], undefined)[0]!;
    return takesGuess || !isGuess;
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}

/**
 * @param wanted the name of a package, with or without its scope, or its folder
 * @throws InputError NO_BACKEND
 */
export function memberNamed(workspace: Workspace | undefined, wanted: string): Member {
  if (workspace === undefined)
    throw new InputError('NO_BACKEND', `--package names "${wanted}", but this folder is in no workspace.`, [
      'leave the option out, or run init app at the root of the workspace',
    ]);
  const folder = posix.join(wanted.replaceAll('\\', '/'), '.').replace(/\/$/, '');
  const exact = workspace.members.filter(({ name, path }) => name === wanted || path === folder);
  const short = workspace.members.filter(({ name, path }) =>
    [name, path].some((one) => posix.basename(one) === wanted),
  );
  const found = exact.length > 0 ? exact : short;
  if (found.length === 1) return found[0]!;
  const count = found.length === 0 ? 'no package' : `${found.length} packages`;
  throw notChosen(
    `--package names "${wanted}", which fits ${count} of this workspace.`,
    found.length > 0 ? found : backendsOf(workspace),
  );
}

export function notChosen(what: string, backends: readonly Member[]): InputError {
  const folders = backends.length === 0 ? ['FOLDER'] : backends.map(({ path }) => path);
  return new InputError(
    'NO_BACKEND',
    what,
    folders.map((path) => `try: npx stormglass init app --package ${path}`),
  );
}
