/** Finds the programs of an application: the one that serves, and its workers. */
import type { CommandLine, Container } from '../../programs/project/compose.ts';
import {
  findDockerfile,
  findSharedDockerfile,
  noImage,
  readDockerfile,
  type Image,
} from '../../programs/project/dockerfile.ts';
import { merged } from '../../programs/project/env-files.ts';
import { undoing } from './job-kinds.ts';
import { ownContainers } from './own-containers.ts';
import { simpleCommands } from '../../programs/project/shell.ts';
import { findStarts, isLasting, script, workerName, type StartInputs } from './start-command.ts';
import type { Step } from '../../programs/project/steps.ts';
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
  /** No command starts the main program. */
  readonly isGuess: boolean;
  readonly image: Image;
  readonly dockerfile: string | undefined;
  /** The services of the compose file that are this application. */
  readonly own: readonly Container[];
}

const jobName = /migrat|seed|setup|init|test|lint|docs|studio/i;

/** One for each candidate. @throws InputError NO_ENTRY_FILE, BAD_OPTION, BAD_PROJECT_FILE */
export function findPrograms(
  reading: StartInputs,
  containers: readonly Container[],
  choices: { readonly entry?: string | undefined; readonly service?: string | undefined },
): Programs[] {
  const { project, manifest, finder } = reading;
  const own = ownContainers(project, manifest, containers, choices.service);
  const rank = ({ name, ports }: Container): number =>
    (jobName.test(name) || workerName.test(name) ? 2 : 0) + (ports.length > 0 ? 0 : 1);
  const container =
    own.find(({ name }) => name === choices.service) ??
    own.filter((one) => rank(one) < 2).sort((a, b) => rank(a) - rank(b))[0];
  const ownFile = container?.build?.dockerfile ?? findDockerfile(project);
  const dockerfile = ownFile ?? findSharedDockerfile(project);
  const imageOf = (one?: Container): Image => {
    const path = one?.build?.dockerfile ?? dockerfile;
    const read = path === undefined ? noImage : readDockerfile(project, path, one?.build);
    // The command of a shared image names the scripts and paths of the workspace's root.
    return (one?.build ?? ownFile) === undefined ? { ...read, command: [], entrypoint: [] } : read;
  };
  const image = imageOf(container);
  const procfile = new Map(
    [...project.peek('Procfile').matchAll(/^([\w-]+):(.*)/gm)].map(([, name, line]) => [name!, line!]),
  );
  const inImage = container?.command === undefined ? (dockerfile ?? '') : 'the compose file';
  const declaredStarts = [
    [inImage, commandOf(container, image)],
    ['Procfile', procfile.get('web') ?? ''],
  ] as const;
  const stopping = (one?: Container): Stopping => {
    const ofOne = imageOf(one);
    const command = commandOf(one, ofOne);
    return stoppingOf(one, ofOne, typeof command === 'string' ? /[^\s']+/.exec(command)?.[0] : command[0]);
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
  ];
  const scripted = Object.keys(manifest.scripts)
    .filter(
      (name) =>
        /^((start|dev)[:-])?(worker|consumer|scheduler|queue)s?([:-]\w+)?$/.test(name) &&
        !/clea[nr]|flush|purge|stop|build|logs?$/.test(name) &&
        !undoing.test(name),
    )
    .flatMap((name) => workerIn('worker', finder.stepsOf(script(name)[1]), script(name)[0]));
  const steps = [...others.flatMap((other) => other.steps), ...finder.stepsOf(procfile.get('release') ?? '')];
  return findStarts(reading, declaredStarts, choices.entry).map(
    ({ from, lasting, steps: ownSteps, isGuess = false }) => {
      const working = lasting.filter(({ file }) => workerName.test(file ?? ''));
      const step = lasting.findLast((one) => !working.includes(one)) ?? lasting.at(-1)!;
      const main = {
        name: 'api',
        step,
        from,
        ...(container && { container }),
        stopping: stopping(container),
      };
      const named = [...declared, ...working.flatMap((one) => workerIn('worker', [one], from))];
      const workers = distinct(main, named.length > 0 ? named : scripted);
      return { main, workers, steps: [...steps, ...ownSteps], image, dockerfile, own, isGuess };
    },
  );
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
