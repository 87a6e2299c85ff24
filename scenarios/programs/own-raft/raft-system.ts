/** The replicas and the clients of `raftScenario()`, as a system of services. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parse } from 'dotenv';
import { exportedNames } from '../../../sim/guest/index.ts';
import type { System } from '../../engine/author/scenario.ts';
import { fileAt } from '../services/service.ts';
import { services, type Service } from '../services/services.ts';
import { raftClient, type ClientOptions } from './client.ts';
import { refuse, type RaftOptions, type RaftReplica } from './options.ts';
import { examples, parseTemplate, type RequestTemplate } from './request-template.ts';

export interface RaftSystem {
  readonly system: System;
  /** Null: it has no clients. */
  readonly clients: ClientOptions | null;
}

/** @param from the folder for relative paths. @throws ScenarioError */
export function raftSystem(options: RaftOptions, from: string): RaftSystem {
  const { replicas, client, node, sharedLocalhost, hideEnvFiles, message, crashes } = options;
  const all = Object.entries(replicas).map(([host, replica]) => [host, serviceOf(replica, from)] as const);
  const plain = services(Object.fromEntries(all), {
    from,
    ...(client !== undefined && { client }),
    ...(node !== undefined && { node }),
    ...(sharedLocalhost !== undefined && { sharedLocalhost }),
    ...(hideEnvFiles !== undefined && { hideEnvFiles }),
  });
  const system = { ...plain, ownRaft: { message, crashes } };
  const clients = clientOptionsOf(options, from);
  if (clients === null) return { system, clients };
  const ownFunctions = raftClient(clients);
  const makeClient = (plain.client ?? plain.emptyClient)!;
  return {
    clients,
    system: {
      ...system,
      functions: () => null,
      client: (ports, configuration, ...rest) =>
        makeClient(ports, { ...(configuration as object), ownFunctions }, ...rest),
    },
  };
}

function serviceOf({ envFiles = [], port: _, env, ...service }: RaftReplica, from: string): Service {
  const fromFiles = envFiles.flatMap((file) => {
    try {
      return Object.entries(parse(readFileSync(resolve(from, file))));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      return refuse(
        `${file} of envFiles cannot be read (${code})`,
        'Create that file, or write its variables into env.',
      );
    }
  });
  return { ...service, env: { ...Object.fromEntries(fromFiles), ...env } };
}

function clientOptionsOf(
  { replicas, write, read, client, electionMs }: RaftOptions,
  from: string,
): ClientOptions | null {
  const common = {
    replicas: Object.entries(replicas).map(([host, { port }]) => ({ host, port })),
    electionMs,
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
    return { ...common, templates: null, canRead: names.includes('read') };
  }
  if (write === undefined) return null;
  const templates = {
    write: templateOf('write', write),
    read: read === undefined ? null : templateOf('read', read),
  };
  return { ...common, templates, canRead: read !== undefined };
}

function templateOf(kind: 'write' | 'read', given: string): RequestTemplate {
  const template = parseTemplate(kind, given);
  return typeof template === 'string'
    ? refuse(`${kind} ${template}`, `Write ${kind}: '${examples[kind]}'.`)
    : template;
}
