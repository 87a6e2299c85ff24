/** An HTTP load balancer as a service. */
import { inspect } from 'node:util';
import type { BalancerSettings } from '../../../sim/programs/servers/balancer/settings.ts';
import { serverProgram } from '../../../sim/programs/servers/index.ts';
import { checkOptions } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { Service } from '../services/services.ts';
import { optional, required, withDefault, settled } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf, OptionWithDefault } from '../../../sim/faults/nemesis/option-schema.ts';

const DAY_MS = 86_400_000;

const balancerOptions = {
  /** The service whose replicas get the requests. */
  to: required<string>(),
  /** The port at which they listen (default 80). */
  port: whole(80, 1, 65_535),
  /**
   * How long an idle connection to a replica is kept, whatever its `Keep-Alive` header says (default 60,000).
   * 0: each request gets a new connection.
   */
  idleMs: whole(60_000, 0),
  /** How long an idle connection of a client is kept (default 60,000). */
  clientIdleMs: whole(60_000),
  /**
   * How long a request, a stream or a WebSocket may be silent (default 60,000). Then the client gets a 504,
   * or its connection is closed.
   */
  timeoutMs: whole(60_000),
  /** A path that healthy replicas answer with a status below 400 (default: they only accept a connection). */
  healthPath: optional<string>(checkPath),
  /** The time between health checks (default 5,000). A replica that fails two in a row gets no requests. */
  healthEveryMs: whole(5_000),
  /**
   * If a replica closes the connection or is silent, the next one gets the request, unless it is a POST,
   * PATCH or LOCK (default true, as in nginx). An Application Load Balancer never sends a request twice.
   */
  resend: flag(true),
  /** If no replica is healthy, all get requests, as in an Application Load Balancer (default: false). */
  failOpen: flag(false),
  /**
   * How long a replica still gets new requests after SIGTERM, as in Kubernetes without a `preStop` hook. If
   * it refuses one, the client gets a 502. Default 0: it is drained before the signal.
   */
  afterSigtermMs: whole(0, 0),
};

/** Where a balancer sends requests, and its limits. Times are whole ms, up to a day. */
export interface BalancerOptions extends OptionsOf<typeof balancerOptions> {}

/**
 * An HTTP load balancer on port 80, like nginx or an Application Load Balancer:
 * `services({ front: balancer({ to: 'shop' }), shop: { run: './shop.ts', replicas: 2 } })`. The healthy
 * replicas get requests in turn.
 * @throws ScenarioError if `to` is missing, or if an option is out of range
 */
export function balancer(options: BalancerOptions): Service {
  const { to, healthPath = null } = options ?? {};
  if (typeof to !== 'string' || to === '')
    refuse(`the service behind it is missing; got ${inspect(options)}`, "Write balancer({ to: 'shop' }).");
  checkOptions('balancer()', options, balancerOptions);
  const settings: BalancerSettings = { ...settled(options, balancerOptions), healthPath };
  return { run: serverProgram('balancer'), env: { BALANCER: JSON.stringify(settings) } };
}

function checkPath(path: string): void {
  if (path !== null && (typeof path !== 'string' || !/^\/[!-~]*$/.test(path)))
    refuse(`healthPath must be a path; got ${inspect(path)}`, "Write healthPath: '/health'.");
}

function whole(usual: number, least = 1, most = DAY_MS): OptionWithDefault<number> {
  return withDefault(usual, (value, name) => {
    if (value !== null && !(Number.isInteger(value) && value >= least && value <= most))
      refuse(
        `${name} must be a whole number from ${least} to ${most}; got ${inspect(value)}`,
        `Write ${name}: ${usual}.`,
      );
  });
}

function flag(usual: boolean): OptionWithDefault<boolean> {
  return withDefault(usual, (value, name) => {
    if (typeof (value ?? usual) !== 'boolean')
      refuse(`${name} must be true or false; got ${inspect(value)}`, `Write ${name}: ${!usual}.`);
  });
}

function refuse(what: string, next: string): never {
  throw new ScenarioError(`balancer(): ${what}.`, next);
}
