/** Finds the servers that an application needs. */
import type { Guess } from './app.ts';
import type { Container } from '../../programs/project/compose.ts';
import { merged } from '../../programs/project/env-files.ts';
import { usesMailer } from './mailer.ts';
import { packagesOf } from '../../programs/project/manifest.ts';
import type { Reading } from './read-app.ts';
import {
  serverKinds,
  serverOfContainer,
  serverOfVariable,
  signsOf,
  type ServerKind,
} from './server-kinds.ts';
import { simpleCommands } from '../../programs/project/shell.ts';
import type { Sources } from './sources.ts';

const maxNameLength = 40;

export interface Server {
  readonly kind: ServerKind;
  readonly host: string;
  readonly container?: Container;
}

/** A name that `services()` takes, and that is not among the taken ones. It is added to them. */
export function hostName(wanted: string, taken: Set<string>): string {
  const plain =
    wanted
      .toLowerCase()
      .replace(/[^a-z\d]+/g, '-')
      .replace(/^[^a-z]+|-$/g, '')
      .slice(0, maxNameLength) || 'host';
  let name = plain;
  for (let number = 2; taken.has(name); number += 1) name = `${plain}${number}`;
  taken.add(name);
  return name;
}

const order: readonly ServerKind['holds'][] = ['tables', 'documents', 'keys', 'mail'];

/** The kinds of servers for which the project has a client. */
export function kindsWithClient(packages: readonly string[], sources: Sources): ReadonlySet<ServerKind> {
  const hasClient = ({ package: client, inCode }: ServerKind): boolean =>
    packages.some((name) => client.test(name)) ||
    (inCode !== undefined && sources.first(inCode) !== undefined);
  return new Set(serverKinds.filter(hasClient));
}

/** Each server that the project has a sign of, until a try shows that the program does not use it. */
export function findServers({ containers, manifest, sources }: Reading, guess: Guess): Server[] {
  const taken = new Set(['localhost', 'client', 'api']);
  const withClient = kindsWithClient(packagesOf(manifest), sources);
  const variables = [...merged(sources.variables, guess.start.given, guess.values)];
  const isNamed = (kind: ServerKind): boolean =>
    variables.some(([name]) => serverOfVariable(name) === kind && /HOST|SERVER/.test(name));
  const isCandidate = (kind: ServerKind): boolean =>
    guess.kinds.includes(kind) ||
    (withClient.has(kind) && (kind.holds !== 'mail' || isNamed(kind) || usesMailer({ manifest, sources }))) ||
    variables.some(([, value]) => signsOf(value) === kind);
  return serverKinds
    .flatMap((kind): Server[] => {
      const declared = containers.filter((one) => serverOfContainer(one) === kind);
      if (declared.length === 0 && isCandidate(kind)) return [{ kind, host: hostName(kind.host, taken) }];
      // Tools such as Graylog bring a server with documents of their own.
      if (kind.holds === 'documents' && !isCandidate(kind)) return [];
      return declared.map((container) => ({ kind, container, host: hostName(container.name, taken) }));
    })
    .filter(({ host }) => !guess.leftOut.includes(host))
    .sort((a, b) => order.indexOf(a.kind.holds) - order.indexOf(b.kind.holds));
}

/** The words of the command of a server's container. */
export function commandWords({ kind, container }: Server): string[] {
  const { command = [], env = new Map<string, string | null>() } = container ?? {};
  const more = (kind.argumentVariables ?? []).map((name) => env.get(name) ?? '');
  return [command, ...more].flat().flatMap((text) => simpleCommands(text, env).flat());
}
