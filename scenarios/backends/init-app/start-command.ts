/** Lists the commands that may start the application. */
import { posix } from 'node:path';
import { InputError } from '../../engine/input/input-error.ts';
import type { CommandLine } from '../../programs/project/compose.ts';
import { isMigration, isSeed, nativeTool } from './job-kinds.ts';
import type { Manifest } from '../../programs/project/manifest.ts';
import { fileOfTool, sourceOf } from '../../programs/project/program-files.ts';
import type { Project } from '../../programs/project/project.ts';
import type { Sources } from './sources.ts';
import type { Step, StepFinder } from '../../programs/project/steps.ts';

/** A command, and where it was found. */
type Command = readonly [from: string, command: CommandLine];

export interface StartInputs {
  readonly project: Project;
  readonly manifest: Manifest;
  readonly finder: StepFinder;
  readonly sources?: Sources;
}

export interface ChosenStart {
  readonly from: string;
  /** With the migrations that the image runs first. */
  readonly steps: readonly Step[];
  /** The server and its workers. */
  readonly lasting: readonly Step[];
  /** No command starts the file; it only has a usual name. */
  readonly isGuess?: true;
}

export const workerName = /worker|consumer|processor|scheduler|cron|(^|[^a-z])(jobs?|queues?)([^a-z]|$)/i;
export const startScripts = [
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
/** These commands build or serve a frontend, or start other packages. */
const notABackend =
  /^(react-scripts|vite|ng|vue-cli-service|webpack.*|parcel|expo|serve|http-server|tsc|babel|turbo|nx|lerna|rimraf)$/;
const example = 'try: npx stormglass init app --entry src/server.ts';

export function script(name: string): Command {
  return [`the script "${name}"`, ['npm', 'run', name]];
}

/**
 * @returns at least one, the likeliest first
 * @param declared the command of the image, and then others that come before the scripts
 * @param entry the file that the user has named
 * @throws InputError NO_ENTRY_FILE, BAD_PROJECT_FILE
 */
export function findStarts(
  reading: StartInputs,
  declared: readonly Command[],
  entry: string | undefined,
): ChosenStart[] {
  const follow = ([from, command]: Command): ChosenStart => {
    const steps = reading.finder.stepsOf(command);
    return { from, steps, lasting: endsWithMissingFile(steps) ? [] : steps.filter(isLasting) };
  };
  const commands = [...declared, ...startScripts.map(script)].map(follow);
  if (entry !== undefined) return startsOfEntry(reading, commands, entry);
  const ofPackages = commands.map((one) => ({
    ...one,
    lasting: one.steps.slice(-1).filter((step) => isOfDependency(reading, step)),
  }));
  const listening = reading.sources?.all(/\.listen\(/g).map(({ file }) => file) ?? [];
  // Without a script, `npm start` runs server.js.
  const byName = [
    ...(reading.project.has('server.js') ? ['server.js'] : []),
    reading.manifest.main,
    ...usualEntries,
    ...listening,
  ].map((file) => ({
    ...follow(['its name', ['node', file || '.']]),
    isGuess: true as const,
  }));
  const builds = commands.map((one) => ({
    ...one,
    lasting: one.lasting.flatMap((step) => buildOf(reading, step)),
  }));
  const all = [...commands, ...ofPackages, ...builds, ...byName].filter(({ lasting }) => lasting.length > 0);
  if (all.length === 0) throw noEntry(reading);
  const keys = all.map(({ lasting }) => lasting.map(({ file, tool, args }) => [file, tool, args]).join());
  return all
    .filter((_, at) => keys.indexOf(keys[at]!) === at)
    .map((one) => ({ ...one, steps: [...new Set([...commands[0]!.steps, ...one.steps])] }));
}

function buildOf({ project }: StartInputs, step: Step): Step[] {
  const file = [step.built, `${step.built}.js`].find((path) => path !== undefined && project.has(path));
  return file === undefined ? [] : [{ ...step, file, isBuild: true }];
}

/**
 * If a command starts that file, its arguments and variables count. A built file is tried after its source,
 * as that of a script is, because a scenario that runs the source never tests a stale build.
 */
function startsOfEntry(reading: StartInputs, commands: readonly ChosenStart[], entry: string): ChosenStart[] {
  const { project, manifest } = reading;
  const file = sourceOf(project, entry);
  if (file === undefined)
    throw new InputError('NO_ENTRY_FILE', `--entry names ${entry}, but there is no such file.`, [example]);
  const known = commands
    .flatMap(({ steps }) => steps)
    .find((step) => (step.file ?? fileOfTool(project, manifest, step.tool!)) === file);
  const step = known ?? { file, args: [], env: new Map(), loaded: new Map(), preloads: [] };
  const built = posix.normalize(entry.replaceAll('\\', '/'));
  const builds = buildOf(reading, { ...step, built }).filter((build) => build.file !== file);
  return [step, ...builds].map((one) => ({ from: '--entry', steps: [step], lasting: [one] }));
}

/** A product may come as a package, so that the project has only its configuration. */
function isOfDependency({ project, manifest }: StartInputs, step: Step): boolean {
  const { tool } = step;
  if (tool === undefined || notABackend.test(tool) || nativeTool.test(tool)) return false;
  if (isMigration(step) || isSeed(step)) return false;
  const needed = { ...manifest, devDependencies: {} };
  return Object.hasOwn(manifest.dependencies, tool) || fileOfTool(project, needed, tool) !== undefined;
}

/** Such as `node server.js` in an image, where only the build makes that file. */
function endsWithMissingFile(steps: readonly Step[]): boolean {
  return /\.[cm]?js$/.test(steps.at(-1)?.tool ?? '');
}

/** Whether it may be a server or a worker. */
export function isLasting(step: Step): boolean {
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

function noEntry({ project }: StartInputs): InputError {
  const hasWorkspaces = project.workspaceRoot === '.';
  return new InputError(
    'NO_ENTRY_FILE',
    'no script of package.json, Dockerfile or compose file shows which file starts the application.',
    [example, ...(hasWorkspaces ? ['or name a package of this workspace with --package'] : [])],
  );
}
