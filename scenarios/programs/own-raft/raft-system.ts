/** The replicas and the clients of `raftScenario()`, as a system of services. */
import { exportedNames } from '../../../sim/programs/index.ts';
import type { OwnFunctions } from '../services/clients/callee.ts';
import { fileAt } from '../services/service.ts';
import { services } from '../services/services.ts';
import type { ClientOptions } from './client.ts';
import { refuse, type RaftOptions } from './options.ts';
import { examples, parseTemplate, type RequestKind, type RequestTemplate } from './request-template.ts';
import { withVariables } from './variables.ts';
import type { System } from '../types.ts';

/**
 * @param from the folder for relative paths
 * @param ownFunctions what its clients can call. Null: it has no clients
 * @throws ScenarioError
 */
export function raftSystem(options: RaftOptions, from: string, ownFunctions: OwnFunctions | null): System {
  const {
    replicas,
    client,
    node,
    sharedLocalhost,
    hideEnvFiles,
    message,
    crashes,
    messagesShow = 'logs',
  } = options;
  const all = Object.entries({ ...replicas, ...options.services }).map(
    ([host, one]) =>
      [
        host,
        typeof one === 'string' ? one : withVariables(host, one, from, options.interpolateFrom),
      ] as const,
  );
  const plain = services(Object.fromEntries(all), {
    from,
    ...(client !== undefined && { client }),
    ...(node !== undefined && { node }),
    ...(sharedLocalhost !== undefined && { sharedLocalhost }),
    ...(hideEnvFiles !== undefined && { hideEnvFiles }),
  });
  const ownRaft = { message, crashes, messagesShow, replicas: Object.keys(replicas) };
  const system = { ...plain, ownRaft };
  if (ownFunctions === null) return system;
  const makeClient = (plain.client ?? plain.emptyClient)!;
  return {
    ...system,
    functions: () => null,
    client: (ports, configuration, ...rest) =>
      makeClient(ports, { ...(configuration as object), ownFunctions }, ...rest),
  };
}

/** Null: the scenario has no clients. @throws ScenarioError */
export function clientOptionsOf(
  { replicas, via, write, read, join = [], client, electionMs }: RaftOptions,
  from: string,
): ClientOptions | null {
  const [gateway = '', gatewayPort] = via?.split(':') ?? [];
  const common = {
    replicas:
      via === undefined
        ? Object.entries(replicas).map(([host, { port }]) => ({ host, port }))
        : [{ host: gateway, port: Number(gatewayPort) }],
    electionMs,
    join: join.map((request) => templateOf('join', request)),
  };
  if (client !== undefined) {
    const names = exportedNames(fileAt(from, client, 'the client'));
    if (names === null)
      refuse(
        `the exports of ${client} cannot be told from its text, so a function "read" would be missed`,
        'Write it as an ES module (.mjs) that names its exports: export async function write(…).',
      );
    if (!names.includes('write'))
      refuse(
        `${client} exports no function "write"`,
        'Export write({ key, value, host, port, signal }) there.',
      );
    if (names.includes('join') && join.length > 0)
      refuse(`it has the option join, and ${client} exports a function join`, 'Keep one of them.');
    const joins = names.includes('join') && { join: 'module' as const };
    return { ...common, ...joins, templates: null, canRead: names.includes('read') };
  }
  if (write === undefined) return null;
  const templates = {
    write: templateOf('write', write),
    read: read === undefined ? null : templateOf('read', read),
  };
  return { ...common, templates, canRead: read !== undefined };
}

function templateOf(kind: RequestKind, given: string): RequestTemplate {
  const template = parseTemplate(kind, given);
  return typeof template === 'string'
    ? refuse(
        `${kind} ${template}`,
        `Write ${kind}: ${kind === 'join' ? `['${examples.join}']` : `'${examples[kind]}'`}.`,
      )
    : template;
}
