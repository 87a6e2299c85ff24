/** The part of a system of services that is about its clients. */
import { basename, resolve } from 'node:path';
import { inspect } from 'node:util';
import type { Program } from '../../../sim/guest/index.ts';
import { exportedNames } from '../../../sim/guest/index.ts';
import { clientName } from '../../engine/author/host-names.ts';
import type { System } from '../../engine/author/scenario.ts';
import type { OwnFunctions } from './callee.ts';
import { clientOf } from './client.ts';
import { EXPORTS_PORT } from './exports.ts';
import type { Hosts, NamedService } from './hosts.ts';
import { knowing } from './hosts.ts';
import type { Awaited } from './readiness.ts';
import { fileAt, refuse } from './service.ts';
import type { HeadersOption } from './signing.ts';

/** Settings that a plan cannot hold. */
interface ClientConfiguration {
  readonly forClients?: readonly HeadersOption[];
  readonly ownFunctions?: OwnFunctions;
}

/** The program of a client without a module. */
const EMPTY = { file: '/app/client.cjs', text: '' };

/** @throws ScenarioError if the module or its login is missing */
export function clientsOf(
  options: { readonly client?: string; readonly login?: string },
  all: readonly NamedService[],
  hosts: Hosts,
  from: string,
): Pick<System, 'client' | 'emptyClient' | 'functions'> {
  const { programs, names } = hosts;
  const file = options.client === undefined ? null : fileAt(from, options.client, 'the client');
  const { login = null } = options;
  checkLogin(login, file);
  const awaited = all.flatMap((service) => awaitedOf(service, hosts));
  const exporting = all
    .filter(({ exports }) => exports === true)
    .flatMap(({ name }) => [name, ...names.get(name)!.map((host) => programs[host]!.name)]);
  const code = file === null ? { entry: resolve(from, 'client'), entryModule: EMPTY } : { entry: file };
  const common = {
    ...code,
    ...hosts.common,
    names,
    env: {},
    argv: [],
    restartMs: null,
    staysAlive: true,
  };
  const client: System['client'] = (ports, configuration, done) => {
    const { forClients = [], ownFunctions } = (configuration ?? {}) as ClientConfiguration;
    const computeHeaders = forClients.flatMap(({ headers }) => headers ?? []);
    const number = ports.node - programs.length;
    const program: Program = { ...common, name: clientName(number + 1) };
    return clientOf(ports, done, knowing(ports, program), {
      number,
      awaited,
      login,
      exporting,
      computeHeaders,
      ownFunctions,
    });
  };
  if (file === null && exporting.length === 0) return { emptyClient: client };
  return { client, functions: functionsOf(file, exporting, (name) => programs[names.get(name)![0]!]!.entry) };
}

function awaitedOf(
  { name, ready = false, exports = false }: NamedService,
  { programs, names }: Hosts,
): readonly Awaited[] {
  const replicas = names.get(name)!.map((host) => ({ name: programs[host]!.name, host }));
  const path = typeof ready === 'string' ? ready : null;
  return [
    ...(exports ? [{ replicas, path: null, port: EXPORTS_PORT }] : []),
    ...(ready ? [{ replicas, path, port: null }] : []),
  ];
}

/** @param exporting the names of the hosts whose exports clients can call */
function functionsOf(
  client: string | null,
  exporting: readonly string[],
  entryOf: (host: string) => string,
): NonNullable<System['functions']> {
  return () => {
    const own = client === null ? [] : exportedNames(client);
    const remote = [...new Set(exporting)].map((host) =>
      exportedNames(entryOf(host))?.map((name) => `${host}.${name}`),
    );
    if (own === null || remote.includes(undefined)) return null;
    const of = basename(client ?? entryOf(exporting[0]!));
    return { of, names: [...own, ...remote.flatMap((names) => names!)] };
  };
}

function checkLogin(login: string | null, client: string | null): void {
  if (login === null) return;
  const example =
    "Write { client: './client.ts', login: 'login' }, and export that function from the client.";
  if (typeof login !== 'string')
    refuse(`login must be the name of a function; got ${inspect(login)}`, example);
  if (client === null) refuse('login needs a client', example);
  if (exportedNames(client)?.includes(login) === false)
    refuse(`${basename(client)} exports no function "${login}"`, example);
}
