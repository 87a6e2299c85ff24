/** Gathers the variables of an application from the project's files and from its code. */
import { zoneNamed } from '../../../sim/guest/index.ts';
import { isAddress, listenVariable } from './addresses.ts';
import { merged, type Variables } from './env-files.ts';
import { isNext, type Programs } from './programs.ts';
import { serverAmong, serverKinds, serverOfUrl, serverOfVariable, type ServerKind } from './server-kinds.ts';
import type { Server } from './servers.ts';
import type { Sources } from './sources.ts';

const documentSwitch = /^ENABLE_(SWAGGER|(API_)?DOCS|OPENAPI)$|^(SWAGGER|(API_)?DOCS?|OPENAPI)_ENABLED?$/;
const rateLimit = /(^|_)(RATE_?LIMIT(ER)?|THROTTLER?)_(\w+_)?(MAX|LIMIT|POINTS|REQUESTS)$/;
/** The clients of a run would use up a usual limit in a few seconds, and test nothing after that. */
const highLimit = '10000';
const signingSecret = /(JWT|SESSION|COOKIE|AUTH|TOKEN|APP|ENCRYPTION|CSRF).*_(SECRET|KEY)$|^SECRET(_KEY)?$/;
const connection = /(PORT|USER(NAME)?|PASS(WORD)?|DB|DATABASE|NAME|DIALECT|TYPE)$/;
/** The clients of these also take a `connectionString`. */
const ofOtherServers = /TEST|AZURE|STORAGE|BLOB|MEDIA|WEBDAV|SERVICE_?BUS|EVENT_?HUB|INSIGHTS/;

/** @param personal the names in the user's own files */
export function givenVariables(
  examples: Variables,
  programs: Programs,
  personal: readonly Variables[],
): Variables {
  const { image, main } = programs;
  const all = merged(
    main.step.loaded,
    examples,
    image.env,
    main.container?.env ?? new Map(),
    main.step.env,
    ...personal,
  );
  for (const name of all.keys()) if (documentSwitch.test(name)) all.set(name, 'true');
  for (const [name, value] of all)
    if (limitsClients(name) && /^[1-9]\d{0,3}$/.test(value ?? '')) all.set(name, highLimit);
  // services() refuses what is no name of a zone, such as UTC+0.
  if (zoneNamed(all.get('TZ') ?? '') === null) all.set('TZ', 'UTC');
  if (isNext(programs)) return all.set('NODE_ENV', 'production').set('NEXT_TELEMETRY_DISABLED', '1');
  // A run has the sources, and no TLS. In production, a program often wants a build and TLS. One that needs
  // no build, and runs beside its database in Compose, wants neither.
  const { file = '', runsSource = false, env } = main.step;
  const isProven = main.container !== undefined && (!/ts$/.test(file) || (runsSource && env.has('NODE_ENV')));
  return all.set('NODE_ENV', examples.get('NODE_ENV') || (isProven && all.get('NODE_ENV')) || 'development');
}

/**
 * The names that the code reads and a run needs, although no file gives them. Others may turn features on.
 */
export function neededByCode(sources: Sources, given: Variables, servers: readonly Server[]): Variables {
  const { variables: read, required } = sources;
  const kindOf = (name: string) =>
    serverOfUrl(given.get(name) ?? read.get(name) ?? null) ?? serverAmong(servers, name);
  const addressed = new Set(
    [...given]
      .filter(([name, value]) => isAddress(name, value) && value !== '')
      .map(([name]) => kindOf(name)),
  );
  const isNeeded = (name: string, fallback: string | null): boolean => {
    const kind = kindOf(name);
    if (given.has(name) || isUnwanted(name)) return false;
    if (required.has(name) || isLowLimit(name, fallback)) return true;
    if (listenVariable.test(name)) return /^(localhost|127\.0\.0\.1)$/.test(fallback ?? '');
    if (kind === undefined) return fallback === null && signingSecret.test(name);
    if (addressed.has(kind) || !servers.some((server) => server.kind === kind)) return false;
    return (
      isAddress(name, fallback) ||
      name.endsWith('PORT') ||
      (kind.login === 'user' && fallback === null && connection.test(name))
    );
  };
  const valueOf = (name: string, fallback: string | null): string | null => {
    if (isLowLimit(name, fallback)) return highLimit;
    if (serverOfUrl(fallback)) return fallback;
    // Without a value, an optional login would stay empty, and the schema would refuse it.
    const login = kindOf(name)?.login;
    if (!required.has(name) || (login !== 'one-password' && login !== 'if-asked')) return null;
    return /USER(_?NAME)?$/.test(name) ? 'default' : /PASS(WORD)?$/.test(name) ? '*' : null;
  };
  const needed = [...read].filter(([name, fallback]) => isNeeded(name, fallback));
  return new Map([
    ...needed.map(([name, fallback]) => [name, valueOf(name, fallback)] as const),
    ...servers
      .filter(({ kind }) => !addressed.has(kind))
      .flatMap(({ kind }) => urlsByUse(sources, kind))
      .filter(([name]) => !given.get(name)),
  ]);
}

/** A default of 0 mostly turns the limit off. */
function isLowLimit(name: string, fallback: string | null): boolean {
  return limitsClients(name) && /^([1-9]\d{0,3})?$/.test(fallback ?? '');
}

/** Other limits protect what the application itself calls, or are times. */
function limitsClients(name: string): boolean {
  return (
    rateLimit.test(name) &&
    serverOfVariable(name) === undefined &&
    !/MAIL|SMS|QUEUE|JOB|WORKER|HOOK|OUT(BOUND|GOING)|DELAY|WAIT|RETRY|WINDOW|SKIP|ENABLE|DISABLE/.test(name)
  );
}

function isUnwanted(name: string): boolean {
  return (
    /TEST|REPLICA|CLUSTER|SHADOW/.test(name) || serverKinds.some((kind) => kind.unwantedVariable?.test(name))
  );
}

/** The variables that the code gives to a client as its URL, although their names do not show that. */
function urlsByUse(sources: Sources, kind: ServerKind): [name: string, url: string][] {
  const use = kind.urlInCode;
  const names = use === undefined ? [] : sources.all(use).map(({ groups }) => groups[0]!);
  return names
    .filter((name) => sources.variables.get(name) === null && !ofOtherServers.test(name))
    .filter((name) => !isAddress(name, null) || serverOfVariable(name) === undefined)
    .map((name) => [name, `${kind.name}://`]);
}
