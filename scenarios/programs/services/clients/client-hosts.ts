/** The part of a system of services that is about its clients. */
import { basename, join, resolve } from 'node:path';
import { inspect } from 'node:util';
import type { Program, StandIn } from '../../../../sim/programs/index.ts';
import { exportedNames } from '../../../../sim/programs/index.ts';
import { slashed } from '../../../../sim/platform/real-paths.ts';
import { checkFields } from '../../../engine/author/check-options.ts';
import { clientName } from '../../../engine/author/host-names.ts';
import type { OwnFunctions } from './callee.ts';
import { clientOf } from './client.ts';
import { EXPORTS_PORT } from './exports.ts';
import { noteGivenSecrets } from '../given-secrets.ts';
import type { Hosts, NamedService } from '../hosts.ts';
import { knowing } from '../hosts.ts';
import { addonsOf, standInsOf } from '../module-options.ts';
import type { Awaited } from './readiness.ts';
import { checkZone, fileAt, refuse, type Environment, type Service, serviceFields } from '../service.ts';
import type { HeadersOption } from './signing.ts';
import { asTab } from './tab.ts';
import type { System } from '../../types.ts';
import { optional, required, pick } from '../../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../../sim/faults/nemesis/option-schema.ts';

const clientFields = {
  /** The module whose exported functions the clients call, relative to the file that calls `services()`. */
  run: required<string>(),
  /** Its environment variables, or a function that gets the client's number, from 1, and returns them. */
  env: optional<Environment | ((client: number) => Environment)>((env) => {
    if (typeof env !== 'function' && (typeof env !== 'object' || env === null || Array.isArray(env)))
      refuse(
        `env of the client must be an object or a function; got ${inspect(env)}`,
        "Write env: { MODE: 'test' }.",
      );
  }),
  /**
   * Each client is a browser tab. It loads the builds of packages for browsers, and survives uncaught errors.
   * Its `window`, `fetch`, `WebSocket`, storage and IndexedDB behave as in Chromium. IndexedDB needs the
   * package `fake-indexeddb`. Default: false.
   */
  browser: optional<boolean>((browser) => {
    if (typeof browser !== 'boolean')
      refuse(`browser of the client must be true or false; got ${inspect(browser)}`, 'Write browser: true.');
  }),
};

/** The module of the clients, with its settings. */
export interface Client extends Pick<Service, 'modules' | 'addons'>, OptionsOf<typeof clientFields> {}

/** Settings that a plan cannot hold. */
interface ClientConfiguration {
  readonly forClients?: readonly HeadersOption[];
  readonly ownFunctions?: OwnFunctions;
}

/** The program of a client without a module. */
const EMPTY = { file: '/app/client.cjs', text: '' };

/** @throws ScenarioError if the module or its login is missing */
export function clientsOf(
  options: { readonly client?: string | Client; readonly login?: string },
  all: readonly NamedService[],
  hosts: Hosts,
  from: string,
): Pick<System, 'client' | 'emptyClient' | 'functions'> {
  const { programs, names } = hosts;
  const given = options.client === undefined ? null : checkClient(options.client);
  const file = given === null ? null : fileAt(from, given.run, 'the client');
  const { login = null } = options;
  checkLogin(login, file);
  const awaited = all.flatMap((service) => awaitedOf(service, hosts));
  const exporting = all
    .filter(({ exports }) => exports === true)
    .flatMap(({ name }) => [name, ...names.get(name)!.map((host) => programs[host]!.name)]);
  noteGivenSecrets([{ env: environmentOf(given, 1), argv: [] }]);
  const code = file === null ? { entry: resolve(from, 'client'), entryModule: EMPTY } : { entry: file };
  const common = {
    ...code,
    ...hosts.common,
    names,
    isClient: true as const,
    modules: [
      ...(given?.browser === true ? withoutPolyfill(from) : []),
      ...standInsOf('client', given?.modules, from),
    ],
    addons: addonsOf('client', given?.addons),
    ...(given?.browser === true && asTab),
    argv: [],
    restartMs: null,
    staysAlive: true,
  };
  const client: System['client'] = (ports, configuration, done) => {
    const { forClients = [], ownFunctions } = (configuration ?? {}) as ClientConfiguration;
    const computeHeaders = forClients.flatMap(({ headers }) => headers ?? []);
    const number = ports.node - programs.length;
    const program: Program = {
      ...common,
      name: clientName(number + 1),
      env: environmentOf(given, number + 1),
    };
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

/** That import would give a tab an IndexedDB that a crash empties. The main entry changes no global. */
function withoutPolyfill(folder: string): readonly StandIn[] {
  return [
    { original: 'fake-indexeddb/auto', standIn: 'fake-indexeddb', from: slashed(join(folder, 'scenario')) },
  ];
}

/** @throws ScenarioError */
function checkClient(given: string | Client): Client {
  const client = typeof given === 'string' ? { run: given } : given;
  if (typeof (client as Partial<Client> | null)?.run !== 'string')
    refuse(
      `client must be a file, or have one as run; got ${inspect(given)}`,
      "Write client: './client.ts', or client: { run: './client.ts' }.",
    );
  checkFields('the client of services()', client, {
    ...clientFields,
    ...pick(serviceFields, ['modules', 'addons']),
  });
  checkZone('client', environmentOf(client, 1));
  return client;
}

/** @param number from 1 */
function environmentOf(client: Client | null, number: number): Environment {
  const env = client?.env ?? {};
  return typeof env === 'function' ? env(number) : env;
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
