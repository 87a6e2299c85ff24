/** Builds the world of a plan: its processes, the load of its clients, its faults and its listeners. */
import type { Envelope, Observation } from '../../../core/observe.ts';
import type { Process } from '../../../core/ports.ts';
import { isError } from '../../../core/text/realms.ts';
import { plainCodec } from '../../../sim/digest.ts';
import { selectorOf } from '../../../sim/faults/targets.ts';
import { hostName } from '../../../sim/plan.ts';
import { World, type WorldSpec } from '../../../sim/world.ts';
import { awayLimits, knownFaults } from '../author/faults.ts';
import { isOwnProtocol } from '../author/own-protocol.ts';
import { isHandWritten } from '../author/plan-parts.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import { Clients } from './clients.ts';
import { Revival } from './ignoring.ts';
import { leakDetector } from './leak-detector.ts';
import type { Run } from './system-runtime.ts';

export type Observe = (observation: Observation, envelope: Envelope, kind: string) => void;

/** A world, and the clients that work through the plan's operations in it. */
export interface Simulation {
  readonly world: World;
  readonly clients: Clients;
}

export function makeWorld(run: Run, observe: Observe): Simulation {
  const clients = new Clients(run, () => world);
  const revival = run.plan.ignore === undefined ? null : new Revival(() => world);
  const world: World = new World(worldSpecOf(run, clients, observe, revival));
  return { world, clients };
}

/** @param revival starts a process again that has thrown, if the run goes on past such a violation */
export function worldSpecOf(
  { scenario, plan, options }: Run,
  clients: Clients,
  observe: Observe,
  revival: Revival | null,
): WorldSpec {
  const { system } = scenario;
  const { recorder } = options;
  const groups = plan.groups ?? [];
  // Selectors find the target of a fault such as "crash the leader". They read every observation, which only
  // pays if an episode uses them.
  const isAimed =
    plan.world.episodes.some(({ target }) => selectorOf(target) !== null) ||
    scenario.faults.some(({ restartSelectors = [] }) => restartSelectors.length > 0);
  const selectors = isAimed ? system.selectors?.(groups) : undefined;
  // A recorder keeps the run for its timeline. A scout watches it for `stormglass explore`.
  const listener = recorder ?? options.scout;
  const hasListeners = [selectors, listener, options.onObservation, revival].some(Boolean);
  const hearsProtocol = scenario.properties.some((property) => property.hearsProtocol === true);
  const show = (observation: Observation, envelope: Envelope): void =>
    observe(observation, envelope, observation.kind);
  // After each step of a user's protocol, the recorder and the invariants get the state of its process.
  const showsSteps = callingBoth(recorder?.stepped.bind(recorder), options.onStep);
  const showsStates = !scenario.properties.some((property) => property.readsStates === true)
    ? undefined
    : (process: Process, envelope: Envelope): void => {
        if (envelope.node < plan.world.servers)
          show(
            { kind: 'stateShown', state: stateOf(process, hostName(envelope.node, plan.world)) },
            envelope,
          );
      };
  return {
    plan: plan.world,
    factory(ports) {
      clients.meet(ports);
      const isServer = ports.node < plan.world.servers;
      return isServer ? system.process(ports, plan.configuration, groups) : clients.boot(ports);
    },
    codec: system.codec ?? plainCodec,
    hasBuiltInProcesses: !isOwnProtocol(system),
    faults: knownFaults(scenario),
    // The author of a written run means each of its faults.
    awayMax: isHandWritten(scenario)
      ? undefined
      : awayLimits(scenario.spec?.faults ?? [], plan.world.servers),
    runtime: leakDetector,
    scout: options.scout,
    selectors,
    // A tap turns the messages between hosts into observations, for the properties that check messages.
    tap: system.tap?.(show),
    tapFromStart: hearsProtocol ? system.protocolTap?.(show, plan.configuration) : undefined,
    decisions: [...(plan.decisions ?? []), ...(options.decisions ?? [])],
    heldBack: options.heldBack,
    resolutions: options.resolutions,
    reseedAt: options.reseedAt,
    observe: !hasListeners
      ? observe
      : (observation, envelope, kind) => {
          selectors?.observe(observation, envelope, kind);
          listener?.observe(observation, envelope);
          options.onObservation?.(observation, envelope);
          revival?.observe(observation, envelope);
          observe(observation, envelope, kind);
        },
    onBegin: callingBoth<[seq: number, atUs: number, host: number]>(revival?.look, options.onEntering),
    onEvent: callingBoth(recorder?.event.bind(recorder), options.onEvent),
    onSend: callingBoth(recorder?.sent.bind(recorder), options.onSend),
    onStep: isOwnProtocol(system) ? callingBoth(showsSteps, showsStates) : undefined,
    detail: recorder,
    // Programs then keep what only a reader needs, such as the lines that made their requests.
    isTold: recorder !== undefined,
    onNote: recorder?.observe.bind(recorder),
  };
}

/** A `describe()` that throws is a mistake in the test, and no violation of the protocol. */
function stateOf(process: Process, host: string): unknown {
  try {
    return process.describe?.();
  } catch (error) {
    throw new ScenarioError(
      `describe() of ${host} threw when an invariant needed its state: ${isError(error) ? error.message : String(error)}`,
      'Let describe() return a state after every step.',
    );
  }
}

/** Joins two listeners. Without any, it returns undefined, so that the world need not make the arguments. */
function callingBoth<A extends unknown[]>(
  first: ((...args: A) => void) | undefined,
  second: ((...args: A) => void) | undefined,
): ((...args: A) => void) | undefined {
  if (first === undefined || second === undefined) return first ?? second;
  return (...args) => {
    first(...args);
    second(...args);
  };
}
