/** A product may come as a package. Its dependencies and its code then show which servers it needs. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { isAddress } from './addresses.ts';
import type { Variables } from './env-files.ts';
import { neededByCode } from './given-variables.ts';
import { installedFor, installedTree, type Installed, type Manifest } from './manifest.ts';
import { fileOfTool } from './program-files.ts';
import { isNext, type Programs } from './programs.ts';
import { maxBytes, type Project } from './project.ts';
import {
  dialectVariable,
  schemeOf,
  serverAmong,
  serverKinds,
  serverOfUrl,
  serverOfVariable,
  type ServerKind,
} from './server-kinds.ts';
import type { Server } from './servers.ts';
import { Sources } from './sources.ts';

export interface Started {
  /** The package whose command starts the application. */
  readonly command: Installed | undefined;
  /** That package, or those that the application's first file loads. */
  readonly packages: readonly Installed[];
}

const otherDatabase = /sqlite|libsql|mysql|maria|mssql|sqlserver|tedious|oracle/i;
const otherPorts = ['3306', '1433', '1521'];
/** With such a client, the user installs the driver, so the package is open to any database. */
const anyDatabase = /^(knex|typeorm|sequelize|kysely|drizzle-orm|@mikro-orm\/core)$/;
const dialectInCode = /\b(?:client|dialect|type|driver|adapter)['"]?: ?['"]?([\w-]+)|\b([\w+]+):\/\//g;
const maxFolders = 5_000;

export function findStarted(
  project: Project,
  manifest: Manifest,
  sources: Sources,
  programs: Programs,
): Started {
  const { file, tool } = programs.main.step;
  if (isNext(programs)) return { command: undefined, packages: [] };
  const path = file ?? fileOfTool(project, manifest, tool!) ?? '';
  const name = /.*node_modules\/((?:@[^/]+\/)?[^./][^/]*)\//.exec(path)?.[1];
  const command = name === undefined ? undefined : installedFor(project, name);
  if (command !== undefined) return { command, packages: [command] };
  const text = sources.texts.get(path) ?? '';
  const loaded = [...text.matchAll(/(?:from |import ?\(?|require\()['"]((?:@[\w.-]+\/)?\w[\w.-]*)/g)]
    .map(([, one]) => one!)
    .filter((one) => Object.hasOwn(manifest.dependencies, one));
  return { command, packages: loaded.flatMap((one) => installedFor(project, one) ?? []) };
}

/**
 * The kinds of servers that the started package uses in this project. Many products have clients of several
 * databases, so a client counts only if the project points to its server, or if there is no other choice.
 * @param variables with the values of private files, which do not reach the result
 * @param own the names of the project's dependencies
 */
export function kindsOfStarted(
  { command, packages }: Started,
  project: Project,
  variables: Variables,
  own: readonly string[],
): ServerKind[] {
  // A project with a client of its own is no mere shell around a product.
  const isClient = (name: string): boolean =>
    otherDatabase.test(name) || serverKinds.some((kind) => isDatabase(kind) && kind.package.test(name));
  if (packages.length === 0 || (command === undefined && own.some(isClient))) return [];
  const names = installedTree(packages).flatMap(({ manifest }) => [manifest.name, ...clientsOf(manifest)]);
  const possible = serverKinds.filter((kind) => names.some((name) => kind.package.test(name)));
  const databases = possible.filter(isDatabase);
  const named = namedDatabases(project, variables);
  const hasAddress = (kind: ServerKind): boolean =>
    [...variables].some(
      ([name, value]) =>
        value !== '' && isAddress(name, value) && (serverOfUrl(value) ?? serverOfVariable(name)) === kind,
    );
  const others = possible.filter((kind) => !isDatabase(kind) && hasAddress(kind));
  if (named.length > 0) return [...databases.filter((kind) => named.includes(kind)), ...others];
  // A name such as DB_HOST counts as one of the server with tables, but it fits any database.
  const addressed = serverKinds.filter((kind) => isDatabase(kind) && hasAddress(kind));
  const fitting = databases.filter((kind) => addressed.includes(kind));
  const isOnlyOne = addressed.some(({ holds }) => holds === 'tables') && databases.length === 1;
  const chosen = isOnlyOne ? databases : fitting;
  return [...(chosen.length > 0 || command === undefined ? chosen : onlyDatabaseOf(command)), ...others];
}

function isDatabase({ holds }: ServerKind): boolean {
  return holds === 'tables' || holds === 'documents';
}

function clientsOf({ dependencies, optionalDependencies }: Manifest): string[] {
  return Object.keys({ ...dependencies, ...optionalDependencies });
}

/** Empty if the package leaves a choice. */
function onlyDatabaseOf({ manifest }: Installed): ServerKind[] {
  const needed = Object.keys(manifest.dependencies);
  const offered = [...clientsOf(manifest), ...Object.keys(manifest.peerDependencies)];
  const kinds = serverKinds.filter(
    (kind) => isDatabase(kind) && offered.some((one) => kind.package.test(one)),
  );
  const hasChoice = kinds.length > 1 || offered.some((one) => otherDatabase.test(one));
  const isOpen =
    offered.some((one) => anyDatabase.test(one)) && Object.keys(manifest.peerDependencies).length > 0;
  return hasChoice || isOpen ? [] : kinds.filter((kind) => needed.some((one) => kind.package.test(one)));
}

/** The databases that a dialect, a scheme or a port names. Variables go before the files of settings. */
function namedDatabases(project: Project, variables: Variables): (ServerKind | 'other')[] {
  const kindOf = (word: string): (ServerKind | 'other')[] => {
    if (otherDatabase.test(word) || otherPorts.includes(word)) return ['other'];
    const fits = ({ scheme, port, name }: ServerKind): boolean =>
      scheme.test(word) || word === String(port) || word.startsWith(name);
    return serverKinds.filter((kind) => isDatabase(kind) && fits(kind));
  };
  const ofDatabases = [...variables].filter(([name]) => isOfDatabase(name));
  const valuesOf = (pattern: RegExp): string[] =>
    ofDatabases.flatMap(([name, value]) => (pattern.test(name) ? (value ?? '').toLowerCase() : []));
  const settings = project.files
    .filter((path) => /(config|database|settings)[^]*\.([cm]?[jt]s|json|ya?ml)$/.test(path))
    .filter((path) => !/test/.test(path))
    .flatMap((path) => [...project.peek(path).matchAll(dialectInCode)])
    .map(([, dialect, scheme]) => (dialect ?? scheme)!.toLowerCase());
  const signs = [
    valuesOf(dialectVariable),
    [...variables.values()].map(schemeOf),
    valuesOf(/PORT$/),
    settings,
  ];
  return signs.map((words) => words.flatMap(kindOf)).find((kinds) => kinds.length > 0) ?? [];
}

function isOfDatabase(name: string): boolean {
  const kind = serverOfVariable(name);
  return kind !== undefined && isDatabase(kind);
}

/** The variables from which the package reads the address of a server, if the project gives none. */
export function variablesOfStarted(
  { command }: Started,
  given: Variables,
  servers: readonly Server[],
): Variables {
  const kindOf = (name: string): ServerKind | undefined => serverAmong(servers, name);
  const lacking = servers.filter(
    ({ kind }) =>
      ![...given].some(
        ([name, value]) => isAddress(name, value) && (serverOfUrl(value) ?? kindOf(name)) === kind,
      ),
  );
  if (command === undefined || lacking.length === 0) return new Map();
  const peek = (file: string): string => {
    const path = join(command.folder, file);
    return statSync(path).size > maxBytes ? '' : readFileSync(path, 'utf8');
  };
  const needed = neededByCode(new Sources({ files: filesIn(command.folder), peek }), given, servers);
  return new Map([...needed].filter(([name]) => lacking.some(({ kind }) => kind === kindOf(name))));
}

function filesIn(root: string): string[] {
  const files: string[] = [];
  const folders = [''];
  for (const folder of folders) {
    for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
      const path = slashed(join(folder, entry.name));
      if (entry.isFile()) files.push(path);
      else if (entry.isDirectory() && entry.name !== 'node_modules' && folders.length < maxFolders)
        folders.push(path);
    }
  }
  return files.sort();
}
