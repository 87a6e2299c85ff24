/**
 * Fault model: a platform replaces the replicas of a service, one after another. It takes a replica out of
 * service, sends SIGTERM, and SIGKILL if the program still runs after its grace time. Then it starts the
 * program again. It goes on when that one listens, if the one before did.
 *
 * Mistakes in a shutdown need a request in flight. Some also need that further requests come, and others
 * that none does. So most signals wait for a request, and clients are quiet during half of the deployments.
 */
import { oneOf } from '../../random/distributions.ts';
import type { DrawContext, EpisodeDraft, Fault, Nemesis, ServiceFacts } from '../faults.ts';
import type { WorldPlan } from '../../plan.ts';
import { hosts } from '../targets.ts';
import type { Only } from './only.ts';
import { serversNamed } from './only.ts';
import { BadFaultError, drawUs, withDefaults } from './storm.ts';
import type { Span } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

/** Time for a replica besides drain and grace: to wait for a request, and to start. */
const START_US = 10_000_000;
/** Time between the end of a grace time and that of the run. It covers the drift of clocks. */
const SLACK_US = 1_000_000;
/** One in this many deployments does not wait to meet a request. */
const UNAIMED_EVERY = 4;
/** Kubernetes waits this long after SIGTERM by default. */
const USUAL_GRACE_US = 30_000_000;

export const deployment: Fault = {
  id: 'deployment',
  excuses: 'restarts',
  sentence: 'The replicas of a service get SIGTERM and are replaced, one after another.',
  start(control, targets, { args }) {
    control.deploy?.(targets, {
      drainUs: Number(args['drainUs'] ?? 0),
      graceUs: Number(args['graceUs'] ?? USUAL_GRACE_US),
      version: args['version'] === undefined ? null : Number(args['version']),
      meetsRequest: args['meetsRequest'] === 1,
      isQuiet: args['quiet'] === 1,
    });
  },
  stop: (control) => control.stopDeploying?.(),
};

const deploymentOptions = {
  /** The services or replicas that it may hit. Default: all that run your own programs. */
  only: optional<Only>(),
  /** The time from the start of one deployment to that of the next (default 3–8 s). */
  everyMs: withDefault<Span>([3_000, 8_000]),
  /** The time from SIGTERM to SIGKILL (default 30 s). Without it, the `graceMs` of the service counts. */
  graceMs: withDefault<Span>(30_000),
  /** How long before SIGTERM `balancer()` stops sending requests to a replica (default 500 ms). */
  drainMs: withDefault<Span>(500),
  /**
   * The path of the file to deploy, as the service gives it in `run` or in `versions`. Default: each
   * deployment brings the next of its `versions`, and the last one stays.
   */
  to: optional<string>(),
};

/** Options of `deployments()`. */
export interface DeploymentOptions extends OptionsOf<typeof deploymentOptions> {}

/**
 * Deploys services: SIGTERM, a grace time, then SIGKILL, replica after replica. The run is made long enough
 * for the last grace time.
 * @throws BadFaultError for an unknown option, service or version, or a wrong time
 */
export function deployments(options: DeploymentOptions = {}): Nemesis {
  const { everyMs } = withDefaults('deployments()', options, deploymentOptions);
  const nemesis = {
    faults: [deployment],
    drawEpisodes(context: DrawContext) {
      const { random } = context;
      const { faultPhaseUs } = context;
      const services = deployable(context, options).map((service) => ({ service, deployments: 0 }));
      const drafts = [];
      const nextUs = (): number => Math.max(1_000, drawUs(everyMs, random));
      for (let atUs = nextUs(); atUs < faultPhaseUs && services.length > 0; atUs += nextUs()) {
        const drawn = oneOf(services, random);
        drawn.deployments += 1;
        const draft = draftDeployment(context, atUs, drawn.service, options, drawn.deployments);
        drafts.push({ ...draft, fault: deployment.id });
      }
      return drafts;
    },
    amendPlan: withTimeForGrace,
  };
  return nemesis;
}

/** The services that a deployment may hit, each with those of its hosts that `only` names. */
function deployable(context: DrawContext, { only, to }: DeploymentOptions): ServiceFacts[] {
  if (context.services === undefined) {
    throw new BadFaultError(
      'deployments() sends signals to programs, but the system has no services.',
      'process: services({ … })',
    );
  }
  const named = serversNamed(context, only);
  const services = context.services
    .filter(({ kind }) => only !== undefined || kind === 'program')
    .map((service) => ({ ...service, hosts: service.hosts.filter((host) => named.includes(host)) }))
    .filter((service) => service.hosts.length > 0);
  if (to === undefined) return services;
  const having = services.filter(({ versions }) => versions?.includes(to) === true);
  if (having.length > 0) return having;
  throw new BadFaultError(
    `deployments() goes to ${JSON.stringify(to)}, but no service that it may hit has this version.`,
    `versions: [${JSON.stringify(to)}] in the service`,
  );
}

/**
 * One deployment. Its duration is a limit: it ends as soon as the last replica is ready.
 * @param nth counts the deployments of this service, from 1
 */
function draftDeployment(
  { random }: DrawContext,
  atUs: number,
  service: ServiceFacts,
  {
    graceMs = service.graceMs ?? deploymentOptions.graceMs.usual,
    drainMs = deploymentOptions.drainMs.usual,
    to,
  }: DeploymentOptions,
  nth: number,
): EpisodeDraft {
  const { versions = [] } = service;
  const [graceUs, drainUs] = [drawUs(graceMs, random), drawUs(drainMs, random)];
  const version = to === undefined ? Math.min(nth, versions.length - 1) : versions.indexOf(to);
  return {
    when: { atUs },
    durationUs: service.hosts.length * (drainUs + graceUs + START_US),
    target: hosts(...service.hosts),
    args: {
      graceUs,
      drainUs,
      meetsRequest: random.below(UNAIMED_EVERY) === 0 ? 0 : 1,
      quiet: random.below(2),
      ...(versions.length > 1 && { version }),
    },
  };
}

/** Lengthens the last phase, so that a grace time from just before the healing ends within the run. */
export function withTimeForGrace<P extends { readonly world: WorldPlan }>(plan: P): P {
  const { episodes, phases } = plan.world;
  const neededUs = episodes
    .filter(({ fault }) => fault === deployment.id)
    .map(({ args }) => Number(args['graceUs']) + SLACK_US - phases.quorumUs);
  return {
    ...plan,
    world: { ...plan.world, phases: { ...phases, allUs: Math.max(phases.allUs, ...neededUs) } },
  };
}
