/** An HTTP load balancer as a service. */
import { inspect } from 'node:util';
import type { BalancerSettings } from '../../../sim/programs/servers/balancer/settings.ts';
import { serverProgram } from '../../../sim/programs/servers/index.ts';
import { checkNames } from '../../engine/author/check-names.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { Service } from '../services/services.ts';

const DAY_MS = 86_400_000;

/** Where a balancer sends requests, and its limits. Times are whole ms, up to a day. */
export interface BalancerOptions {
  /** The service whose replicas get the requests. */
  readonly to: string;
  /** The port at which they listen (default 80). */
  readonly port?: number;
  /**
   * How long an idle connection to a replica is kept, whatever its `Keep-Alive` header says (default 60,000).
   * 0: each request gets a new connection.
   */
  readonly idleMs?: number;
  /** How long an idle connection of a client is kept (default 60,000). */
  readonly clientIdleMs?: number;
  /**
   * How long a request, a stream or a WebSocket may be silent (default 60,000). Then the client gets a 504,
   * or its connection is closed.
   */
  readonly timeoutMs?: number;
  /** A path that healthy replicas answer with a status below 400 (default: they only accept a connection). */
  readonly healthPath?: string;
  /** The time between health checks (default 5,000). A replica that fails two in a row gets no requests. */
  readonly healthEveryMs?: number;
  /**
   * If a replica closes the connection or is silent, the next one gets the request, unless it is a POST,
   * PATCH or LOCK (default true, as in nginx). An Application Load Balancer never sends a request twice.
   */
  readonly resend?: boolean;
  /** If no replica is healthy, all get requests, as in an Application Load Balancer (default: false). */
  readonly failOpen?: boolean;
  /**
   * How long a replica still gets new requests after SIGTERM, as in Kubernetes without a `preStop` hook. If
   * it refuses one, the client gets a 502. Default 0: it is drained before the signal.
   */
  readonly afterSigtermMs?: number;
}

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
  checkNames('options of balancer()', options, {
    to: true,
    port: true,
    idleMs: true,
    clientIdleMs: true,
    timeoutMs: true,
    healthPath: true,
    healthEveryMs: true,
    resend: true,
    failOpen: true,
    afterSigtermMs: true,
  });
  if (healthPath !== null && (typeof healthPath !== 'string' || !/^\/[!-~]*$/.test(healthPath)))
    refuse(`healthPath must be a path; got ${inspect(healthPath)}`, "Write healthPath: '/health'.");
  const whole = (name: keyof BalancerOptions, usual: number, least = 1, most = DAY_MS): number => {
    const value = options[name] ?? usual;
    if (typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most) return value;
    const what = `${name} must be a whole number from ${least} to ${most}; got ${inspect(value)}`;
    return refuse(what, `Write ${name}: ${usual}.`);
  };
  const flag = (name: 'resend' | 'failOpen', usual: boolean): boolean => {
    const value = options[name] ?? usual;
    if (typeof value === 'boolean') return value;
    return refuse(`${name} must be true or false; got ${inspect(value)}`, `Write ${name}: ${!usual}.`);
  };
  const settings: BalancerSettings = {
    to,
    port: whole('port', 80, 1, 65_535),
    idleMs: whole('idleMs', 60_000, 0),
    clientIdleMs: whole('clientIdleMs', 60_000),
    timeoutMs: whole('timeoutMs', 60_000),
    healthPath,
    healthEveryMs: whole('healthEveryMs', 5_000),
    resend: flag('resend', true),
    failOpen: flag('failOpen', false),
    afterSigtermMs: whole('afterSigtermMs', 0, 0),
  };
  return { run: serverProgram('balancer'), env: { BALANCER: JSON.stringify(settings) } };
}

function refuse(what: string, next: string): never {
  throw new ScenarioError(`balancer(): ${what}.`, next);
}
