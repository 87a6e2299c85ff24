/** Turns a Compose file into the hosts of a Raft, with the names by which they find each other there. */
import { posix } from 'node:path';
import { groupBy } from '../../../properties/map-entries.ts';
import { definitions } from '../../../sim/servers/index.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { readCompose, type CommandLine, type Container } from '../project/compose.ts';
import { noImage, readDockerfile } from '../project/dockerfile.ts';
import { merged, readEnvFile } from '../project/env-files.ts';
import { manifestOrNone } from '../project/manifest.ts';
import { Project } from '../project/project.ts';
import { StepFinder } from '../project/steps.ts';
import { detectedServers } from '../servers/detected.ts';
import type { BuiltInServer } from './contract.ts';
import { nodeExample, programsIn, startOf, UNKNOWN_FILE, type Cluster, type Start } from './start-lines.ts';

type Names = Pick<Start, 'host' | 'aliases'>;

const exampleFiles = ['.env.example', '.env.sample', '.env.template'];

/**
 * The replicas are the largest group of containers that start a file of one name. If no container's file is
 * known, they are those that the project builds, so that the user only has to fill in the file.
 *
 * @throws InputError
 */
export function clusterOfCompose(project: Project, files: readonly string[]): Cluster {
  const containers = containersIn(project, files);
  const mentioned = JSON.stringify(containers.map(({ env, command }) => [[...env.values()], command]));
  const known: Start[] = [];
  const unknown: Start[] = [];
  const servers: { [host: string]: BuiltInServer } = {};
  const leftOut: string[] = [];
  for (const given of containers) {
    const server = serverOf(given);
    const names = namesOf(given, mentioned);
    if (server !== undefined) {
      for (const { host, ...aliases } of names) servers[host] = { server, ...aliases };
      continue;
    }
    const container = withBuild(given, containers);
    const { program, whyUnknown } = programOf(project, container);
    const starts = names.map((own) => ({ ...program, ...own }));
    if (whyUnknown === null) known.push(...starts);
    else leftOut.push(`${container.name}, because ${whyUnknown}.`);
    if (whyUnknown !== null && container.build !== undefined) unknown.push(...starts);
  }
  const groups = [...groupBy(known, ({ run }) => posix.basename(run)).values()];
  const [replicas = unknown] = groups.sort((a, b) => b.length - a.length);
  if (replicas.length === 0) throw noEntryFile(files, leftOut, 'No file was written.');
  return { replicas, programs: known.filter((one) => !replicas.includes(one)), servers, leftOut };
}

/** @param outcome a sentence on what became of the scenario */
export function noEntryFile(
  files: readonly string[],
  leftOut: readonly string[],
  outcome: string,
): InputError {
  return new InputError(
    'NO_ENTRY_FILE',
    `no service of ${files.join(', ')} starts a file of this project with Node. ${outcome}`,
    [...leftOut.map((sentence) => `Not understood: ${sentence}`), nodeExample],
  );
}

function containersIn(project: Project, files: readonly string[]): readonly Container[] {
  const missing = files.find((file) => !project.has(file));
  if (missing !== undefined)
    throw new InputError('BAD_OPTION', `--compose names ${missing}, but there is no such file.`, [
      'try: npx stormglass init raft --compose compose.yml',
    ]);
  const examples = merged(
    ...exampleFiles.filter((file) => project.has(file)).map((file) => readEnvFile(project, file, 'compose')),
  );
  return readCompose(project, files, (name) => examples.get(name) ?? undefined);
}

function serverOf({ image = '', build }: Container): string | undefined {
  const name = posix.basename(image).replace(/[:@].*/, '');
  const found = definitions.find(
    (one) => one.name in detectedServers && one.detection?.image.test(name) === true,
  );
  return build === undefined ? found?.name : undefined;
}

/** One service may build the image that others only name. Compose calls it `PROJECT-SERVICE` by default. */
function withBuild(container: Container, all: readonly Container[]): Container {
  const untagged = (image = ''): string => image.replace(/:latest$/, '');
  const own = untagged(container.image);
  const builds = ({ image, name, build }: Container): boolean =>
    build !== undefined &&
    (image === undefined ? own.endsWith(`-${name}`) || own.endsWith(`_${name}`) : untagged(image) === own);
  const build = container.build ?? all.find(builds)?.build;
  return build === undefined ? container : { ...container, build };
}

/** One for each copy of the container. @param mentioned the variables and commands of all services */
function namesOf({ name, ownName, aliases, replicas }: Container, mentioned: string): readonly Names[] {
  const valid = ownName
    .toLowerCase()
    .replace(/[^a-z\d]+/g, '-')
    .replace(/^-|-$/g, '');
  return Array.from({ length: replicas }, (_, at) => {
    const host = replicas === 1 ? valid : `${valid}-${at + 1}`;
    // Compose also calls it `PROJECT-SERVICE-1`, and the name of the project depends on how it is started.
    const numbered = new RegExp(
      `(?:[\\w.-]+[-_])?${name.replaceAll('.', '\\.')}[-_]${at + 1}(?![\\w-])`,
      'g',
    );
    const others = [...new Set([...aliases, ...(mentioned.match(numbered) ?? [])])].filter(
      (one) => one !== host,
    );
    return { host, ...(others.length > 0 && { aliases: others }) };
  });
}

/** `whyUnknown` is a clause. With it, the program has its variables, but not its file. */
function programOf(
  project: Project,
  container: Container,
): { program: Omit<Start, keyof Names>; whyUnknown: string | null } {
  const { build, envFiles, hostname } = container;
  const image = build === undefined ? noImage : readDockerfile(project, build.dockerfile, build);
  const folder =
    build !== undefined && project.has(posix.join(build.context, 'package.json')) ? build.context : '.';
  const own = folder === '.' ? project : new Project(posix.join(project.root, folder));
  const env = merged(
    new Map(hostname === undefined ? [] : [['HOSTNAME', hostname]]),
    image.env,
    container.env,
  );
  const lines = [container.entrypoint ?? image.entrypoint, container.command ?? image.command];
  const step = programsIn(new StepFinder(own, manifestOrNone(own), env), lines.flatMap(asText).join(' ')).at(
    -1,
  );
  const privateFiles = envFiles.filter((file) => project.isPrivate(file));
  if (step === undefined)
    return {
      program: startOf(project, { file: UNKNOWN_FILE, args: [], preloads: [] }, env, privateFiles),
      whyUnknown: whyUnknown(container, lines.flatMap((line) => line ?? []).join(' ')),
    };
  const inProject = (path: string): string => posix.join(folder, path);
  const located = {
    ...step,
    file: inProject(step.file!),
    ...(step.built !== undefined && { built: inProject(step.built) }),
  };
  const program = startOf(project, located, merged(step.loaded, env, step.env), privateFiles);
  return { program, whyUnknown: null };
}

function whyUnknown({ build, image }: Container, command: string): string {
  if (command !== '') return `its command starts no file of this project with Node: ${command}`;
  return build === undefined
    ? `Stormglass has no server for its image ${image}`
    : `neither it nor ${build.dockerfile} has a command`;
}

function asText(line: CommandLine | undefined): readonly string[] {
  if (line === undefined || typeof line === 'string') return line === undefined ? [] : [line];
  return line.map((word) => `'${word.replaceAll("'", `'\\''`)}'`);
}
