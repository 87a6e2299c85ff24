/** Finds the programs of an application: the one that serves, and its workers. */
import { InputError } from '../../engine/input/input-error.ts';
import type { CommandLine, Container } from './compose.ts';
import { findDockerfile, noImage, readDockerfile, type Image } from './dockerfile.ts';
import { merged } from './env-files.ts';
import { isMigration, isSeed, undoing } from './job-kinds.ts';
import type { Manifest } from './manifest.ts';
import { sourceOf } from './program-files.ts';
import type { Project } from './project.ts';
import { serverOfContainer, sideTool, unsupportedContainer } from './server-kinds.ts';
import { simpleCommands } from './shell.ts';
import type { Step, StepFinder } from './steps.ts';
import { stoppingOf, type Stopping } from './stopping.ts';

export interface Start {
  readonly name: string;
  readonly step: Step;
  /** Where the command was found. */
  readonly from: string;
  readonly container?: Container;
  readonly stopping?: Stopping;
}

export interface Programs {
  readonly main: Start;
  readonly workers: readonly Start[];
  /** All that the commands start, with the migrations before the server. */
  readonly steps: readonly Step[];
  readonly image: Image;
  readonly dockerfile: string | undefined;
  /** The services of the compose file that are this application. */
  readonly own: readonly Container[];
}

const workerName = /worker|consumer|processor|scheduler|cron|(^|[^a-z])(jobs?|queues?)([^a-z]|$)/i;
const jobName = /migrat|seed|setup|init|test|lint|docs|studio/i;
const startScripts = [
  'start:prod',
  'start:production',
  'start',
  'serve',
  'server',
  'prod',
  'start:dev',
  'dev',
];
const usualEntries = ['src/', '', 'server/', 'bin/'].flatMap((folder) =>
  ['main', 'server', 'index', 'www', 'app'].map((name) => folder + name),
);

/**
 * @param entry the file that the user has named
 * @throws InputError NO_ENTRY_FILE, BAD_PROJECT_FILE
 */
export function findPrograms(
  project: Project,
  manifest: Manifest,
  containers: readonly Container[],
  finder: StepFinder,
  entry: string | undefined,
): Programs {
  const own = containers.filter((one) => isOwn(project, one));
  const rank = ({ name, ports }: Container): number =>
    (jobName.test(name) || workerName.test(name) ? 2 : 0) + (ports.length > 0 ? 0 : 1);
  const container = own.filter((one) => rank(one) < 2).sort((a, b) => rank(a) - rank(b))[0];
  const dockerfile = container?.build?.dockerfile ?? findDockerfile(project);
  const imageOf = (one?: Container): Image => {
    const path = one?.build?.dockerfile ?? dockerfile;
    return path === undefined ? noImage : readDockerfile(project, path, one?.build?.target);
  };
  const image = imageOf(container);
  const procfile = new Map(
    [...project.peek('Procfile').matchAll(/^([\w-]+):(.*)/gm)].map(([, name, line]) => [name!, line!]),
  );
  const script = (name: string) => [`the script "${name}"`, ['npm', 'run', name]] as const;
  const commands: readonly (readonly [from: string, command: CommandLine])[] = [
    [container?.command === undefined ? (dockerfile ?? '') : 'the compose file', commandOf(container, image)],
    ['Procfile', procfile.get('web') ?? ''],
    ...startScripts.map(script),
    ...[manifest.main, ...usualEntries].map((file) => ['its name', ['node', file || '.']] as const),
  ];
  const tried = (entry === undefined ? commands : [['--entry', ['node', entry]] as const]).map(
    ([from, command]) => ({ from, steps: finder.stepsOf(command) }),
  );
  const chosen = tried.find(({ steps }) => steps.some(isLasting) && !endsWithMissingFile(steps));
  if (chosen === undefined) throw noEntry(project, manifest, entry);
  const lasting = chosen.steps.filter(isLasting);
  const step = lasting.findLast(({ file }) => !workerName.test(file ?? '')) ?? lasting.at(-1)!;
  const stopping = (one?: Container): Stopping => {
    const ofOne = imageOf(one);
    const command = commandOf(one, ofOne);
    return stoppingOf(one, ofOne, typeof command === 'string' ? /[^\s']+/.exec(command)?.[0] : command[0]);
  };
  const main = {
    name: 'api',
    step,
    from: chosen.from,
    ...(container && { container }),
    stopping: stopping(container),
  };

  const others = own
    .filter((one) => one !== container)
    .map((one) => ({ one, steps: finder.stepsOf(commandOf(one, imageOf(one))) }));
  const workerIn = (name: string, steps: readonly Step[], from: string): Start[] =>
    steps
      .filter(isLasting)
      .slice(-1)
      .map((step) => ({ name, step, from }));
  const declared = [
    ...others
      .filter(({ one }) => !jobName.test(one.name))
      .flatMap(({ one, steps }) =>
        workerIn(one.name, steps, 'the compose file').map((start) => ({
          ...start,
          container: one,
          stopping: stopping(one),
        })),
      ),
    ...[...procfile]
      .filter(([name]) => name !== 'web' && name !== 'release')
      .flatMap(([name, line]) => workerIn(name, finder.stepsOf(line), 'Procfile')),
    ...lasting
      .filter(({ file }) => workerName.test(file ?? ''))
      .flatMap((one) => workerIn('worker', [one], chosen.from)),
  ];
  const scripted = Object.keys(manifest.scripts)
    .filter(
      (name) =>
        /^((start|dev)[:-])?(worker|consumer|scheduler|queue)s?([:-]\w+)?$/.test(name) &&
        !/clea[nr]|flush|purge|stop|build|logs?$/.test(name) &&
        !undoing.test(name),
    )
    .flatMap((name) => workerIn('worker', finder.stepsOf(script(name)[1]), script(name)[0]));
  const steps = [
    ...others.flatMap((other) => other.steps),
    ...finder.stepsOf(procfile.get('release') ?? ''),
    ...(tried[0] === chosen ? [] : tried[0]!.steps),
    ...chosen.steps,
  ];
  const workers = distinct(main, declared.length > 0 ? declared : scripted);
  return { main, workers, steps, image, dockerfile, own };
}

function isOwn(project: Project, container: Container): boolean {
  const { build, image = '', name, mounts } = container;
  if (serverOfContainer(container) !== undefined || unsupportedContainer(container) !== undefined)
    return false;
  if (build === undefined)
    return /^node(:|$)/.test(image) && mounts.some(({ source }) => /^\.\/?$/.test(source));
  const isHere =
    build.context === '.' || (/^[./]+$/.test(build.context) && !build.dockerfile.startsWith('../'));
  const text = project.peek(build.dockerfile);
  return isHere && (text === '' ? !sideTool.test(name) : /node|bun/i.test(text));
}

/** Joins the entry point and the command, as Docker does. */
function commandOf(container: Container | undefined, image: Image): CommandLine {
  const entrypoint = container?.entrypoint ?? image.entrypoint ?? [];
  const command =
    container?.command ?? (container?.entrypoint === undefined ? image.command : undefined) ?? [];
  if (entrypoint.length === 0) return command;
  if (command.length === 0) return entrypoint;
  const words =
    typeof entrypoint === 'string' ? (simpleCommands(entrypoint, new Map())[0] ?? []) : entrypoint;
  if (typeof command !== 'string') return [...words, ...command];
  return [...words.map((word) => `'${word.replaceAll("'", `'\\''`)}'`), command].join(' ');
}

export function isNext({ main }: Programs): boolean {
  return main.step.tool === 'next';
}

/** Such as `node server.js` in an image, where only the build makes that file. */
function endsWithMissingFile(steps: readonly Step[]): boolean {
  return /\.[cm]?js$/.test(steps.at(-1)?.tool ?? '');
}

/** Whether it may be a server or a worker. */
function isLasting(step: Step): boolean {
  const { file, tool, args } = step;
  if (file === undefined)
    return /^(next (start|dev)|fastify start|(remix|react-router)-serve .*)$/.test(`${tool} ${args[0]}`);
  const isTool = /(^|\/)(build|check|wait|copy|generate|esbuild)[^/]*$/.test(file);
  return (
    /\.[cm]?[jt]sx?$|(^|\/)[^./]+$/.test(file) &&
    !isTool &&
    !isMigration(step) &&
    !isSeed(step) &&
    (file !== 'bin/console.ts' || workerName.test(args.join(' ')))
  );
}

/** Drops a start that only repeats another one, such as a service for development. */
function distinct(main: Start, workers: readonly Start[]): Start[] {
  const keyOf = ({ step, container, name }: Start): string => {
    const role = workerName.test(name) ? [...merged(container?.env ?? new Map(), step.env)] : [];
    const differs = role.filter(([key]) => key !== 'NODE_ENV');
    return JSON.stringify([step.file, step.tool, step.args, differs]);
  };
  const seen = new Set([keyOf(main)]);
  return workers.filter((one) => !seen.has(keyOf(one)) && seen.add(keyOf(one)));
}

function noEntry(project: Project, manifest: Manifest, entry: string | undefined): InputError {
  const example = 'try: npx stormglass init app --entry src/server.ts';
  if (entry !== undefined && sourceOf(project, entry) === undefined)
    return new InputError('NO_ENTRY_FILE', `--entry names ${entry}, but there is no such file.`, [example]);
  const hasWorkspaces = 'workspaces' in manifest || project.has('pnpm-workspace.yaml');
  return new InputError(
    'NO_ENTRY_FILE',
    'no script of package.json, Dockerfile or compose file shows which file starts the application.',
    [example, ...(hasWorkspaces ? ['or, in this workspace: run init app in the folder of the backend'] : [])],
  );
}
