/** Finds out whether an application needs localhost in a way that no variable changes. */
import type { Forwarded } from './app.ts';
import type { Manifest } from './manifest.ts';
import type { Project } from './project.ts';
import { serverKinds } from './server-kinds.ts';
import type { Server } from './servers.ts';
import type { Sources } from './sources.ts';

export const localhostFile = 'localhost.cjs';

const local = String.raw`(?:localhost|127\.0\.0\.1)`;
const schemes = serverKinds
  .filter(({ holds }) => holds !== 'mail')
  .map(({ name }) => name)
  .join('|');
const connects = new RegExp(
  String.raw`\bhost['"]?: ['"]?${local}(?!:\d)|[:=(] ?['"\x60]?(?:${schemes})\w*://(?:[^\s@]{0,99}@)?${local}`,
);
const listens = new RegExp(String.raw`\.listen\([^)]{0,99}['"]${local}['"]`);

/** @returns a sentence with the reason, if there is one */
export function findLocalhost(
  {
    project,
    manifest,
    sources,
    servers,
  }: { project: Project; manifest: Manifest; sources: Sources; servers: readonly Server[] },
  reached: ReadonlySet<Server>,
  values: ReadonlyMap<string, string>,
): string | undefined {
  const stores = servers.filter(({ kind }) => kind.holds !== 'mail');
  const settings = project.files.filter(
    (path) => /(config|database)[^]*\.(json|ya?ml)$/.test(path) && !/test/.test(path),
  );
  const file =
    sources.first(listens)?.file ??
    (stores.length === 0
      ? undefined
      : (sources.first(connects)?.file ?? settings.find((path) => connects.test(project.peek(path)))));
  if (file !== undefined) return `${file} names localhost.`;
  const unreached = stores.find((server) => !reached.has(server));
  if (unreached !== undefined) {
    const { title, port } = unreached.kind;
    return `No variable was found for the address of ${title}, which is ${unreached.host}:${port}.`;
  }
  const usesFastify = ['fastify', '@nestjs/platform-fastify'].some((name) => name in manifest.dependencies);
  const listensToAll = [...values.values()].includes('0.0.0.0') || sources.first(/['"](0\.0\.0\.0|::)['"]/);
  return usesFastify && sources.first(/\.listen\(/) && !listensToAll
    ? 'Fastify listens on localhost.'
    : undefined;
}

/** The ports at which a developer's machine has the servers. */
export function forwardedPorts(servers: readonly Server[]): Forwarded[] {
  const forwarded = new Map<number, Forwarded>();
  const add = (from: number, { host, kind }: Server): void => {
    if (from > 0 && !forwarded.has(from)) forwarded.set(from, { from, host, port: kind.port });
  };
  for (const server of servers) {
    const ports = server.container?.ports.filter(({ target }) => Number(target) === server.kind.port);
    for (const { published } of ports ?? []) add(Number(published), server);
  }
  for (const server of servers) add(server.kind.port, server);
  return [...forwarded.values()];
}
