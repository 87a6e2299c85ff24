/** The environment variables with which `init app` first starts a program, from its files and its code. */
import { zoneNamed } from '../../../../sim/programs/index.ts';
import { isSecretName } from '../../../engine/secrets/signs.ts';
import { isAddress, local } from './addresses.ts';
import { merged, type Variables } from '../../../programs/project/env-files.ts';
import { hasForm } from './forms.ts';
import { isNext, type Programs } from '../programs.ts';
import { serverAmong, serverOfUrl, serverOfVariable, signsOf } from '../server-kinds.ts';
import type { Server } from '../servers.ts';
import type { Sources } from '../sources.ts';

const rateLimit = /(^|_)(RATE_?LIMIT(ER)?|THROTTLER?)_(\w+_)?(MAX|LIMIT|POINTS|REQUESTS)$/;
/** The clients of a run would use up a usual limit in a few seconds, and test nothing after that. */
const highLimit = '10000';
/** Programs read these only after a login has succeeded, and no try gets that far. */
const signingSecret = /(JWT|SESSION|COOKIE|AUTH|TOKEN|APP|ENCRYPTION|CSRF).*_(SECRET|KEY)$|^SECRET(_KEY)?$/;

/** @param personal made-up values in the forms of the private ones */
export function givenVariables(
  examples: Variables,
  programs: Programs,
  personal: Variables,
  { variables: defaults }: Sources,
): Variables {
  const { image, main } = programs;
  const all = merged(main.step.loaded, examples, image.env, main.container?.env ?? new Map(), main.step.env);
  for (const [name, value] of personal) {
    const example = all.get(name) ?? null;
    const isServer = signsOf(value) !== undefined;
    // The default in the code fits better than a made-up value.
    const own = defaults.get(name) && !isServer && !isSecretName(name) ? null : value;
    const isPlaceholder = !example || (!hasForm(example) && hasForm(value ?? '') && !local.test(value ?? ''));
    const isOtherServer = isServer && (signsOf(example) ?? signsOf(value)) !== signsOf(value);
    // The example of a key seldom has its length.
    if (isPlaceholder || isOtherServer || (own !== null && isSecretName(name))) all.set(name, own);
  }
  for (const [name, value] of merged(defaults, all)) if (isLowLimit(name, value)) all.set(name, highLimit);
  // services() refuses what is no name of a zone, such as UTC+0.
  if (zoneNamed(all.get('TZ') ?? '') === null) all.set('TZ', 'UTC');
  if (isNext(programs)) return all.set('NODE_ENV', 'production').set('NEXT_TELEMETRY_DISABLED', '1');
  // In production, a program often wants a build and TLS. One that runs in Compose has shown that it starts.
  const deployed = main.container !== undefined && main.step.built === undefined && all.get('NODE_ENV');
  return all.set('NODE_ENV', examples.get('NODE_ENV') || deployed || 'development');
}

/** A program may read a variable, or connect, only in a request that no try sends. */
export function namedByCode({ variables }: Sources, given: Variables, servers: readonly Server[]): Variables {
  const addressed = [...given].flatMap(([name, value]) =>
    value && isAddress(name, value) ? [serverOfUrl(value) ?? serverAmong(servers, name)] : [],
  );
  const isNeeded = ([name, fallback]: readonly [string, string | null]): boolean => {
    const kind = serverOfUrl(fallback) ?? serverAmong(servers, name);
    if (given.get(name) || /TEST|REPLICA|SHADOW/.test(name) || kind?.unwantedVariable?.test(name))
      return false;
    if (kind === undefined) return fallback === null && signingSecret.test(name);
    if (addressed.includes(kind) || !servers.some((server) => server.kind === kind)) return false;
    if (fallback !== null) return isAddress(name, fallback) || name.endsWith('PORT');
    return kind.holds === 'tables' || kind.holds === 'documents';
  };
  return new Map([...variables].filter(isNeeded).map(([name, url]) => [name, serverOfUrl(url) ? url : null]));
}

/** 0 mostly turns a limit off. Other limits protect what the application itself calls, or are times. */
function isLowLimit(name: string, value: string | null): boolean {
  return (
    rateLimit.test(name) &&
    /^([1-9]\d{0,3})?$/.test(value ?? '') &&
    serverOfVariable(name) === undefined &&
    !/MAIL|SMS|QUEUE|JOB|WORKER|HOOK|OUT(BOUND|GOING)|DELAY|WAIT|RETRY|WINDOW|SKIP|ENABLE|DISABLE/.test(name)
  );
}
