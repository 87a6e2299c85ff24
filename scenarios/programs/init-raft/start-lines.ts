/** Turns the author's start lines, or a Compose file, into the programs of the replicas. It runs nothing. */
import { posix } from 'node:path';
import { groupBy } from '../../../properties/map-entries.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { readCompose, type CommandLine, type Container } from '../project/compose.ts';
import { readDockerfile, noImage } from '../project/dockerfile.ts';
import { merged, readEnvFile, type Variables } from '../project/env-files.ts';
import { manifestOrNone } from '../project/manifest.ts';
import { Project } from '../project/project.ts';
import { StepFinder, type Step } from '../project/steps.ts';

/** Paths are relative to the project. */
export interface Start {
  readonly host: string;
  readonly run: string;
  /** The file that the line names, if `run` is its source. */
  readonly built?: string | undefined;
  readonly args: readonly string[];
  readonly env: { readonly [name: string]: string };
  /** Private files of variables. Their values stay out of the scenario. */
  readonly envFiles: readonly string[];
}

const example =
  "try: npx stormglass init raft --node 'PORT=7101 node server.js' --node 'PORT=7102 node server.js' …";
const exampleFiles = ['.env.example', '.env.sample', '.env.template'];

export function hostName(at: number): string {
  return `raft-${at + 1}`;
}

/** A single line may start several programs, as `node a.js & node b.js` does. @throws InputError */
export function startsOfLines(project: Project, lines: readonly string[]): Start[] {
  const finder = new StepFinder(project, manifestOrNone(project), new Map());
  const steps = lines.flatMap((line) => {
    const own = programsIn(finder, line);
    if (own.length === 0)
      throw new InputError(
        'NO_ENTRY_FILE',
        `--node ${JSON.stringify(line)} starts no file of this project with Node.`,
        [example],
      );
    return lines.length === 1 ? own : own.slice(-1);
  });
  return steps.map((step, at) =>
    startOf(
      project,
      hostName(at),
      step,
      merged(step.loaded, step.env),
      [...step.loaded.values()].includes(null) ? ['.env'] : [],
    ),
  );
}

/** The replicas are the largest group of services that start a file of one name. @throws InputError */
export function startsOfCompose(project: Project, files: readonly string[]): Start[] {
  const missing = files.find((file) => !project.has(file));
  if (missing !== undefined)
    throw new InputError('BAD_OPTION', `--compose names ${missing}, but there is no such file.`, [
      'try: npx stormglass init raft --compose compose.yml',
    ]);
  const examples = merged(
    ...exampleFiles.filter((file) => project.has(file)).map((file) => readEnvFile(project, file, 'compose')),
  );
  const containers = readCompose(project, files, (name) => examples.get(name) ?? undefined);
  const mentioned = JSON.stringify(containers.map(({ env, command }) => [[...env.values()], command]));
  const starts = containers.flatMap((container) => startOfContainer(project, container, mentioned) ?? []);
  const [replicas = []] = [...groupBy(starts, ({ run }) => posix.basename(run)).values()].sort(
    (a, b) => b.length - a.length,
  );
  if (replicas.length === 0)
    throw new InputError(
      'NO_ENTRY_FILE',
      `no service of ${files.join(', ')} starts a file of this project with Node.`,
      [example],
    );
  return withValidNames(replicas);
}

/** @param mentioned the variables and commands of all services, in which they name their peers */
function startOfContainer(project: Project, container: Container, mentioned: string): Start | null {
  const { build, aliases, envFiles } = container;
  const image = build === undefined ? noImage : readDockerfile(project, build.dockerfile, build);
  const folder =
    build !== undefined && project.has(posix.join(build.context, 'package.json')) ? build.context : '.';
  const own = folder === '.' ? project : new Project(posix.join(project.root, folder));
  const env = merged(image.env, container.env);
  const command = [container.entrypoint ?? image.entrypoint, container.command ?? image.command]
    .flatMap(asText)
    .join(' ');
  const step = programsIn(new StepFinder(own, manifestOrNone(own), env), command).at(-1);
  if (step === undefined) return null;
  const inProject = (path: string): string => posix.join(folder, path);
  const located = {
    ...step,
    file: inProject(step.file!),
    ...(step.built !== undefined && { built: inProject(step.built) }),
  };
  const host =
    aliases.find((alias) => new RegExp(`(?<![\\w-])${alias.replaceAll('.', '\\.')}:\\d`).test(mentioned)) ??
    container.name;
  return startOf(
    project,
    host,
    located,
    merged(step.loaded, env, step.env),
    envFiles.filter((file) => project.isPrivate(file)),
  );
}

function asText(line: CommandLine | undefined): readonly string[] {
  if (line === undefined || typeof line === 'string') return line === undefined ? [] : [line];
  return line.map((word) => `'${word.replaceAll("'", `'\\''`)}'`);
}

function programsIn(finder: StepFinder, line: string): Step[] {
  return finder.stepsOf(line).filter(({ file }) => file !== undefined);
}

function startOf(
  project: Project,
  host: string,
  step: Step,
  variables: Variables,
  envFiles: readonly string[],
): Start {
  const options = [variables.get('NODE_OPTIONS'), ...step.preloads].filter(Boolean).join(' ');
  const known = [...variables, ['NODE_OPTIONS', options || null] as const].flatMap(([name, value]) =>
    value === null ? [] : [[name, value] as const],
  );
  const built = [step.built, `${step.built}.js`].find((path) => path !== undefined && project.has(path));
  return {
    host,
    run: step.file!,
    built,
    args: step.args,
    env: Object.fromEntries(known),
    envFiles: envFiles.filter((file) => project.has(file)),
  };
}

/** Compose allows names such as `node_1`, which are no host names. They change wherever they stand. */
function withValidNames(starts: readonly Start[]): Start[] {
  const names = starts.map(({ host }) => host).sort((a, b) => b.length - a.length);
  const valid = (text: string): string =>
    names.reduce(
      (result, name) => result.replaceAll(name, name.toLowerCase().replace(/[^a-z\d-]/g, '-')),
      text,
    );
  return starts.map((start) => ({
    ...start,
    host: valid(start.host),
    args: start.args.map(valid),
    env: Object.fromEntries(Object.entries(start.env).map(([name, value]) => [name, valid(value)])),
  }));
}
