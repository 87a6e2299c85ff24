/** Reads the services of a compose file, with its override, `include` and `extends`. */
import { posix } from 'node:path';
import { z } from 'zod';
import {
  Budget,
  checkCount,
  interpolate,
  merged,
  namesOnly,
  readEnvFile,
  type Variables,
} from './env-files.ts';
import { badFile, type Project } from './project.ts';
import { parseYaml } from './yaml-file.ts';

/** A line for a shell, or its words. */
export type CommandLine = string | readonly string[];

/** Paths are relative to the project. */
export interface Container {
  readonly name: string;
  /** All names by which other containers reach it. */
  readonly aliases: readonly string[];
  readonly image?: string;
  readonly build?: { readonly context: string; readonly dockerfile: string; readonly target?: string };
  readonly command?: CommandLine;
  readonly entrypoint?: CommandLine;
  readonly healthcheck?: CommandLine;
  readonly stopSignal?: string;
  readonly stopGracePeriod?: string;
  /** Whether an init process starts the command. */
  readonly init?: boolean;
  readonly env: Variables;
  readonly ports: readonly { readonly published: string; readonly target: string }[];
  readonly mounts: readonly { readonly source: string; readonly target: string }[];
  readonly needs: readonly string[];
  readonly profiles: readonly string[];
}

const text = z.string();
const texts = z.array(text);
const line = z.union([text, texts]);
const optional = <Shape extends z.ZodRawShape>(shape: Shape) => z.object(shape).partial();
const serviceSchema = optional({
  image: text,
  container_name: text,
  hostname: text,
  build: z.union([text, optional({ context: text, dockerfile: text, target: text })]),
  command: line,
  entrypoint: line,
  healthcheck: optional({ test: line }),
  stop_signal: text,
  stop_grace_period: text,
  init: text,
  environment: z.union([texts, z.record(text, text.optional())]),
  env_file: z.union([text, z.array(z.union([text, z.object({ path: text })]))]),
  ports: z.array(z.union([text, optional({ published: text, target: text })])),
  volumes: z.array(z.union([text, optional({ source: text, target: text })])),
  depends_on: z.union([texts, z.record(text, z.unknown())]),
  networks: z.union([texts, z.record(text, optional({ aliases: texts }).optional())]),
  links: texts,
  profiles: texts,
  extends: z.union([text, z.object({ service: text, file: text.optional() })]),
});
const fileSchema = optional({
  include: z.array(z.union([text, z.object({ path: line })])),
  services: z.record(text, serviceSchema.optional()),
});
type Service = z.infer<typeof serviceSchema>;

const maxSteps = 10;

/** Later files change the services of earlier ones. @throws InputError BAD_PROJECT_FILE */
export function readCompose(project: Project, paths: readonly string[], known: Variables): Container[] {
  const parsed = new Map<string, ReturnType<typeof parseFile>>();
  const load = (path: string, steps: number): ReturnType<typeof parseFile> => {
    if (steps > maxSteps) throw badFile(path, null, `include or extends goes more than ${maxSteps} deep`);
    if (!parsed.has(path)) parsed.set(path, parseFile(project, path, known));
    return parsed.get(path)!;
  };
  const containerIn = (path: string, name: string, steps: number): Container => {
    const { services = {}, lineOf } = load(path, steps);
    const service = services[name] ?? {};
    const own = containerOf(project, path, name, service);
    if (service.extends === undefined) return own;
    const { service: base, file } =
      typeof service.extends === 'string' ? { service: service.extends } : service.extends;
    const other = file === undefined ? path : beside(path, file);
    if (!project.has(other) || !Object.hasOwn(load(other, steps).services ?? {}, base))
      throw badFile(path, lineOf(['services', name, 'extends']), `${other} has no service "${base}"`);
    return overridden({ ...containerIn(other, base, steps + 1), aliases: [] }, own);
  };
  const containers = new Map<string, Container>();
  const added = new Set<string>();
  const add = (path: string): void => {
    if (added.has(path)) return;
    added.add(path);
    const { include = [], services = {} } = load(path, 0);
    for (const one of include.flatMap((one) => (typeof one === 'string' ? one : one.path)))
      add(beside(path, one));
    for (const name of Object.keys(services)) {
      const [earlier, container] = [containers.get(name), containerIn(path, name, 0)];
      containers.set(name, earlier === undefined ? container : overridden(earlier, container));
    }
  };
  for (const path of paths) add(path);
  return [...containers.values()];
}

function parseFile(project: Project, path: string, known: Variables) {
  const { data, lineOf } = parseYaml(path, project.read(path));
  const budget = new Budget();
  const filled = (value: unknown, at: readonly PropertyKey[]): unknown => {
    const refuse = (cause: string): never => {
      throw badFile(path, lineOf(at), `this value ${cause}`);
    };
    if (typeof value === 'string')
      return budget.take(
        interpolate(value, (name) => known.get(name) ?? undefined, refuse),
        refuse,
      );
    if (Array.isArray(value)) return value.map((one, index) => filled(one, [...at, index]));
    if (typeof value !== 'object' || value === null) return undefined;
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, filled(one, [...at, key])]));
  };
  const all = filled(data, []) ?? {};
  const result = fileSchema.safeParse(isFirstVersion(all) ? { services: all } : all);
  if (result.success) return { ...result.data, lineOf };
  const at = result.error.issues[0]?.path ?? [];
  throw badFile(path, lineOf(at), `${at.join('.') || 'the file'} does not have a form that Compose takes`);
}

/** The first version of the format has its services at the top. */
function isFirstVersion(file: object): boolean {
  const isService = ([name, one]: [string, unknown]): boolean =>
    !name.startsWith('x-') && typeof one === 'object' && ('image' in one! || 'build' in one!);
  return !('services' in Object(file)) && Object.entries(file).some(isService);
}

function beside(file: string, path: string): string {
  return posix.isAbsolute(path) ? path : posix.join(posix.dirname(file), path.replaceAll('\\', '/'));
}

function containerOf(project: Project, path: string, name: string, service: Service): Container {
  const { environment = [], env_file = [], depends_on = [], networks = [], links = [] } = service;
  const fromFiles = [env_file]
    .flat()
    .map((file) => beside(path, typeof file === 'string' ? file : file.path))
    .filter((file, at, all) => project.has(file) && all.lastIndexOf(file) === at)
    .map((file) => readEnvFile(project, file));
  const pairs = Array.isArray(environment)
    ? environment.map((pair) => pair.split(/=(.*)/s))
    : Object.entries(environment);
  // An empty value mostly comes from a `${NAME}` that only the user's own .env fills.
  const env = merged(...fromFiles, new Map(pairs.map(([key = '', value]) => [key, value || null])));
  checkCount(path, env.size);
  const bare = { name, aliases: [name], ports: [], mounts: [], needs: [], profiles: [] };
  if (project.isPrivate(path)) return { ...bare, env: namesOnly(env) };
  const { image, command, entrypoint, container_name, hostname } = service;
  const build = typeof service.build === 'string' ? { context: service.build } : service.build;
  const context = beside(path, build?.context ?? '.').replace(/(.)\/$/, '$1');
  const inNetworks = Array.isArray(networks)
    ? []
    : Object.values(networks).flatMap((one) => one?.aliases ?? []);
  return {
    name,
    aliases: [name, container_name, hostname, ...inNetworks].filter((alias) => alias !== undefined),
    ...(image !== undefined && { image }),
    ...(command !== undefined && { command }),
    ...(entrypoint !== undefined && { entrypoint }),
    ...(service.healthcheck?.test !== undefined && { healthcheck: service.healthcheck.test }),
    ...(service.stop_signal && { stopSignal: service.stop_signal }),
    ...(service.stop_grace_period && { stopGracePeriod: service.stop_grace_period }),
    ...(service.init && { init: /^(true|yes|on|y)$/i.test(service.init) }),
    ...(build !== undefined && {
      build: {
        context,
        dockerfile: posix.join(context, build.dockerfile ?? 'Dockerfile'),
        ...(build.target !== undefined && { target: build.target }),
      },
    }),
    env,
    ports: (service.ports ?? []).map((port) => {
      if (typeof port !== 'string') return { published: port.published ?? '', target: port.target ?? '' };
      const [target = '', published = ''] = port
        .replace(/\/\w+$/, '')
        .split(':')
        .reverse();
      return { published, target };
    }),
    mounts: (service.volumes ?? []).map((volume) => {
      const [source = '', target = ''] =
        typeof volume === 'string' ? volume.split(':') : [volume.source, volume.target];
      return { source: beside(path, source), target };
    }),
    needs: [...(Array.isArray(depends_on) ? depends_on : Object.keys(depends_on)), ...links],
    profiles: service.profiles ?? [],
  };
}

function overridden(base: Container, changes: Container): Container {
  return {
    ...base,
    ...changes,
    aliases: [...base.aliases, ...changes.aliases],
    env: merged(base.env, changes.env),
    ports: [...base.ports, ...changes.ports],
    mounts: [...base.mounts, ...changes.mounts],
    needs: [...base.needs, ...changes.needs],
    profiles: [...base.profiles, ...changes.profiles],
  };
}
