/** For `init app`: reads a project's files into candidates, among which attempts to start it then choose. */
import { isEnvFile } from '../../../sim/platform/env-files.ts';
import { chooseCompose } from './choose-compose.ts';
import type { Container } from '../../programs/project/compose.ts';
import type { Grammar, Variables } from '../../programs/project/env-files.ts';
import { merged, parsed, readEnvFile } from '../../programs/project/env-files.ts';
import { committedVariables, exampleFile, privateFiles } from './environment/env-choice.ts';
import { grammarOfEnv } from './environment/env-loader.ts';
import {
  ofSameFiles,
  ofSameForm,
  switchForm,
  withMadeUpAddresses,
  withMadeUpOutsideHosts,
} from './environment/forms.ts';
import { givenVariables } from './environment/given-variables.ts';
import { readManifest, type Manifest } from '../../programs/project/manifest.ts';
import { prismaNeeds } from './prisma.ts';
import { findPrograms, type Programs } from './programs.ts';
import type { Project } from '../../programs/project/project.ts';
import { Sources } from './sources.ts';
import { StepFinder } from '../../programs/project/steps.ts';

/** The user has made these choices on the command line. */
export interface Choices {
  readonly compose?: readonly string[] | undefined;
  readonly entry?: string | undefined;
  readonly service?: string | undefined;
}

/** One way to start the application, with the variables that the files give it. */
export type StartCandidate = Programs & { readonly given: Variables };

export interface Reading {
  readonly project: Project;
  /** Where the scenario will be. */
  readonly folder: string;
  readonly manifest: Manifest;
  readonly sources: Sources;
  readonly finder: StepFinder;
  readonly containers: readonly Container[];
  readonly prisma: ReturnType<typeof prismaNeeds>;
  /** The likeliest comes first. There is at least one. */
  readonly starts: readonly StartCandidate[];
  /** The variables that some file sets to true or false. */
  readonly switches: readonly string[];
  /** The files that told most. */
  readonly read: readonly string[];
}

/** @throws InputError those of `readManifest`, `chooseCompose` and `findPrograms` */
export function readProject(project: Project, folder: string, choices: Choices = {}): Reading {
  const manifest = readManifest(project);
  const example = exampleFile(project);
  const personal = privateFiles(project);
  let forCompose: Variables | undefined;
  const valueOf = (name: string): string | undefined =>
    (forCompose ??= exampleVariables(project, example, 'compose')).get(name) ?? undefined;
  const { files, containers: written } = chooseCompose(project, valueOf, choices.compose ?? []);
  const withoutRealHosts = (variables: Variables): Variables => withMadeUpOutsideHosts(variables, written);
  const containers = written.map((one) => {
    const fromFiles = new Map([...one.env].filter(([name]) => one.namesFromFiles.includes(name)));
    return { ...one, env: merged(one.env, withoutRealHosts(fromFiles)) };
  });
  const sources = new Sources(project);
  const grammar = grammarOfEnv(manifest, sources, containers);
  const examples = exampleVariables(project, example, grammar);
  const finder = new StepFinder(project, manifest, examples, withoutRealHosts);
  // The private values do not leave this function.
  const real = personal.flatMap((file) => [...parsed(file, project.read(file))]);
  const code = [...sources.texts.keys()];
  const madeUp = merged(
    ...real.map(([name, value]) => new Map([[name, ofSameFiles(value, code) ?? ofSameForm(name, value)]])),
  );
  const starts = findPrograms({ project, manifest, finder, sources }, containers, choices).map((programs) => {
    const mode = givenVariables(examples, programs, madeUp, sources).get('NODE_ENV')!;
    const committed = withMadeUpAddresses(committedVariables(project, mode, grammar));
    return { ...programs, given: givenVariables(merged(committed, examples), programs, madeUp, sources) };
  });
  const switches = [...examples, ...real].filter(([, value]) => switchForm.pattern.test(value ?? ''));
  return {
    project,
    folder,
    manifest,
    sources,
    finder,
    containers,
    starts,
    prisma: prismaNeeds(project, manifest),
    switches: [...new Set(switches.map(([name]) => name))],
    read: ['package.json', ...files, starts[0]?.dockerfile, example, ...personal]
      .filter((file): file is string => file !== undefined && project.has(file))
      .map((file) => (project.isPrivate(file) ? `${file} (no values)` : file)),
  };
}

/** Without an example file, a committed `.env.development` serves as one. Its addresses are real. */
function exampleVariables(project: Project, path: string | undefined, grammar: Grammar): Variables {
  if (path === undefined) return new Map();
  const variables = readEnvFile(project, path, grammar);
  return isEnvFile(path) ? withMadeUpAddresses(variables) : variables;
}
