/** Builds the world of a plan: its processes, the load of its clients, its faults and its listeners. */
import type { Envelope, Observation } from '../../../core/observe.ts';
import type { Process } from '../../../core/ports.ts';
import { isError } from '../../../core/text/realms.ts';
import { plainCodec } from '../../../sim/digest.ts';
import { selectorOf } from '../../../sim/faults/targets.ts';
import { tapped } from '../../../sim/message-tap.ts';
import { sentTo, type Observer } from '../../../sim/observer.ts';
import { hostName } from '../../../sim/plan.ts';
import { World } from '../../../sim/world.ts';
import type { WorldSpec } from '../../../sim/world-spec.ts';
import { awayLimits, knownFaults } from '../author/faults.ts';
import { kindOf, traitsOf } from '../author/system-kind.ts';
import { isHandWritten } from '../author/plan-parts.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import { Clients } from './clients.ts';
import { Revival } from './ignoring.ts';
import { leakDetector } from './leak-detector.ts';
import { ShownMessages } from './shown-messages.ts';
import type { Run } from './system-runtime.ts';
import { hears } from '../../../properties/property.ts';
import { trustingProcesses } from '../../../sim/world-spec.ts';

export type Observe = (observation: Observation, envelope: Envelope, kind: string) => void;

/** Gives the checkers an observation that the world has not made, so it is not in the hash. */
type Show = (observation: Observation, envelope: Envelope) => void;

/** A world, and the clients that work through the plan's operations in it. */
export interface Simulation {
  readonly world: World;
  readonly clients: Clients;
}

export function makeWorld(run: Run, observe: Observe): Simulation {
  const clients = new Clients(run, () => world);
  const revival = run.plan.ignore === undefined ? null : new Revival(() => world);
  const spec = worldSpecOf(run, clients, observe, revival);
  const observers = [...spec.observers, inspectorOf(run, observe, () => world)];
  const world: World = new World({ ...spec, observers });
  return { world, clients };
}

function inspectorOf({ scenario, plan, options }: Run, observe: Observe, world: () => World): Observer {
  const { system, properties } = scenario;
  if (system.inspector === undefined || !properties.some((one) => hears(one, 'self-checks'))) return {};
  return system.inspector({
    world,
    groups: plan.groups ?? [],
    process: (ports, groups) => system.process(ports, plan.configuration, groups),
    show: (observation, envelope) => observe(observation, envelope, observation.kind),
    checksAllFromUs: options.checksAllFromUs ?? Infinity,
  });
}

/** @param revival starts a process again that has thrown, if the run goes on past such a violation */
export function worldSpecOf(
  run: Run,
  clients: Clients,
  observe: Observe,
  revival: Revival | null,
): WorldSpec {
  const { scenario, plan, options } = run;
  const show: Show = (observation, envelope) => observe(observation, envelope, observation.kind);
  const { system } = scenario;
  const { recorder } = options;
  const groups = plan.groups ?? [];
  // Selectors find the target of a fault such as "crash the leader". They read every observation, which only
  // pays if an episode uses them.
  const isAimed =
    plan.world.episodes.some(({ target }) => selectorOf(target) !== null) ||
    scenario.faults.some(({ restartSelectors = [] }) => restartSelectors.length > 0);
  const selectors = isAimed ? system.selectors?.(groups) : undefined;
  const readsMessages = scenario.properties.some((property) => hears(property, 'messages'));
  const messages = readsMessages ? new ShownMessages(show) : null;
  return {
    plan: plan.world,
    factory(ports) {
      messages?.meet(ports);
      clients.meet(ports);
      const isServer = ports.node < plan.world.servers;
      return isServer ? system.process(ports, plan.configuration, groups) : clients.boot(ports);
    },
    codec: system.codec ?? plainCodec,
    ...(kindOf(system).isTrusted === true && trustingProcesses),
    faults: knownFaults(scenario),
    // The author of a written run means each of its faults.
    awayMax: isHandWritten(scenario)
      ? undefined
      : awayLimits(scenario.spec?.faults ?? [], plan.world.servers),
    runtime: leakDetector,
    scout: options.scout,
    selectors,
    decisions: [...(plan.decisions ?? []), ...(options.decisions ?? [])],
    heldBack: options.heldBack,
    resolutions: options.resolutions,
    reseedAt: options.reseedAt,
    observers: [
      { observe: selectors?.observe.bind(selectors) },
      { begins: revival?.look },
      ...listenersOf(run),
      { observe: revival?.observe.bind(revival) },
      { observe },
      tapsOf(run, show),
      messages?.observer ?? {},
      { stepped: statesShown(run, show) },
    ],
    detail: recorder,
    // Programs then keep what only a reader needs, such as the lines that made their requests.
    isRecorded: recorder !== undefined,
  };
}

/** A recorder keeps the run for its timeline. A scout watches it for `stormglass explore`. */
function listenersOf({ scenario, options }: Run): Observer[] {
  const { recorder, scout, onObservation, onEntering, onSend, onStep, onEvent } = options;
  const hasStates = traitsOf(scenario.system).showsStates === true;
  const keeper = recorder ?? scout;
  return [
    {
      observe: keeper?.observe.bind(keeper),
      note: recorder?.observe.bind(recorder),
      sent: sentTo(recorder?.sent.bind(recorder)),
      missed: recorder?.missed.bind(recorder),
      stepped: hasStates ? recorder?.stepped.bind(recorder) : undefined,
      ended: recorder?.event.bind(recorder),
    },
    {
      observe: onObservation,
      begins: onEntering,
      sent: sentTo(onSend),
      stepped: hasStates ? onStep : undefined,
      ended: onEvent,
    },
  ];
}

/** A tap turns the messages between hosts into observations, for the properties that check messages. */
function tapsOf({ scenario: { system, properties }, plan }: Run, show: Show): Observer {
  const { servers, phases } = plan.world;
  const ofRequests = system.tap?.(show, plan.configuration);
  const hearsProtocol = properties.some((property) => hears(property, 'core-messages'));
  const ofProtocol = hearsProtocol ? system.protocolTap?.(show, plan.configuration) : undefined;
  const hearsRequests = hearsProtocol || phases.quorumUs + phases.allUs > 0;
  return tapped(ofProtocol, hearsRequests ? ofRequests : undefined, ofRequests, servers);
}

/** After each step of a server of a user's protocol, the invariants get the state of its process. */
function statesShown({ scenario, plan: { world } }: Run, show: Show): Observer['stepped'] {
  const readsStates = scenario.properties.some((property) => hears(property, 'states'));
  if (!readsStates || !traitsOf(scenario.system).showsStates) return undefined;
  return (process, envelope) => {
    if (envelope.node < world.servers)
      show({ kind: 'stateShown', state: stateOf(process, hostName(envelope.node, world)) }, envelope);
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
