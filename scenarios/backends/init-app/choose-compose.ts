/** Chooses among the compose files of a project, and among their services. */
import { posix } from 'node:path';
import { InputError } from '../../engine/input/input-error.ts';
import type { ValueOf } from '../../programs/project/compose-file.ts';
import { readCompose, type Container } from '../../programs/project/compose.ts';
import type { Project } from '../../programs/project/project.ts';
import { serverOfContainer, unsupportedContainer } from './server-kinds.ts';

/** The most parts that the path of a candidate has. */
const maxDepth = 3;
const maxCandidates = 20;
/** Candidates with a lower sum of these come first. */
const penalty = { unusualName: 1, forTests: 10, perPathPart: 2 };

export interface Compose {
  readonly files: readonly string[];
  readonly containers: readonly Container[];
}

const standardNames = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'];
/** Compose takes the first of these, whatever the name of the main file. */
const overrideNames = ['compose', 'docker-compose'].flatMap((name) =>
  ['yml', 'yaml'].map((ending) => `${name}.override.${ending}`),
);
const composeName = /(^|\/)((docker-)?compose([._-][^/]*)?|[^/]*[._-]compose)\.(ya?ml|json)$/;

/**
 * Takes the file with the most servers that are simulated. Among equals, Compose's own default wins.
 * @param given the files that the user has named
 * @throws InputError BAD_PROJECT_FILE, NO_COMPOSE_FILE
 */
export function chooseCompose(project: Project, valueOf: ValueOf, given: readonly string[]): Compose {
  const read = (files: readonly string[]): Compose => ({
    files,
    containers: active(readCompose(project, files, valueOf)),
  });
  const missing = given.find((file) => !project.has(file));
  if (missing !== undefined) {
    throw new InputError('NO_COMPOSE_FILE', `--compose names ${missing}, but there is no such file.`, [
      'try: npx stormglass init app --compose docker-compose.yml',
    ]);
  }
  if (given.length > 0) return read(given);
  const [first, ...others] = candidates(project).map((file) => withRelatives(project, file));
  if (first === undefined) return read([]);
  // A mistake in a file that would hardly be chosen must not stop the command.
  const all = [read(first), ...others.flatMap((files) => unlessBad(() => read(files)))];
  return all.sort((a, b) => score(b) - score(a))[0]!;
}

function candidates(project: Project): string[] {
  const near = project.files.filter((path) => composeName.test(path) && path.split('/').length <= maxDepth);
  const above = project.foldersUp.flatMap((folder) => standardNames.map((name) => posix.join(folder, name)));
  const rank = (path: string): number => {
    let sum = penalty.perPathPart * path.split('/').length;
    if (!isStandard(path)) sum += penalty.unusualName;
    if (isForTests(path)) sum += penalty.forTests;
    return sum;
  };
  return [...new Set([...above, ...near])]
    .filter((path) => project.has(path) && !project.isPrivate(path) && !path.includes('.override.'))
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, maxCandidates);
}

const isStandard = (path: string): boolean => standardNames.includes(posix.basename(path));
const isForTests = (path: string): boolean => /test|e2e|[._-]ci[._-]|example|devcontainer/.test(path);

function withRelatives(project: Project, file: string): string[] {
  if (!isStandard(file)) return [file];
  const overrides = overrideNames.map((name) => posix.join(posix.dirname(file), name));
  return [file, ...overrides.filter((path) => project.has(path)).slice(0, 1)];
}

function unlessBad(read: () => Compose): Compose[] {
  try {
    return [read()];
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}

/** The compose file with the application's main database wins, unless that file is for tests. */
const POINTS = { tables: 4, keys: 2, documents: 1, unsupportedDatabase: -1, forTests: -3 };

function score({ files, containers }: Compose): number {
  const held = new Set(containers.map((one) => serverOfContainer(one)?.holds));
  let points = 0;
  if (held.has('tables')) points += POINTS.tables;
  else if (held.has('documents')) points += POINTS.documents;
  else if (containers.some((one) => /SQL/.test(unsupportedContainer(one) ?? '')))
    points += POINTS.unsupportedDatabase;
  if (held.has('keys')) points += POINTS.keys;
  if (files.some(isForTests)) points += POINTS.forTests;
  return points;
}

/**
 * A service with a profile counts if another one needs it, or if no service without a profile does its job.
 */
function active(containers: readonly Container[]): Container[] {
  const jobOf = (one: Container): string | undefined => serverOfContainer(one)?.name ?? one.build?.context;
  const isOptional = ({ name, profiles }: Container): boolean => profiles.length > 0 || /test|e2e/.test(name);
  const usual = containers.filter((one) => !isOptional(one));
  const [needed, jobs] = [new Set(usual.flatMap(({ needs }) => needs)), new Set(usual.map(jobOf))];
  return containers.filter(
    (one) => !isOptional(one) || needed.has(one.name) || (jobOf(one) !== undefined && !jobs.has(jobOf(one))),
  );
}
