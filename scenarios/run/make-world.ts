/** Builds the world of a plan: its processes, the load of its clients, its faults and its listeners. */
import type { Envelope, Observation } from '../../core/observe.ts';
import type { Ports, Process } from '../../core/ports.ts';
import { plainCodec } from '../../sim/digest.ts';
import { selectorOf } from '../../sim/targets.ts';
import { World } from '../../sim/world.ts';
import type { ClientProcess, Scenario, ScenarioPlan } from '../author/scenario.ts';
import { settlesFromUs } from '../author/settle-plan.ts';
import { leakDetector } from '../runtimes/leak-detector.ts';
import { runtimeOf } from '../runtimes/runtime-of.ts';
import { FinalCalls } from './final-calls.ts';
import { Load } from './load-driver.ts';
import { isLoadOver } from './load-end.ts';
import { requestTriggers } from './request-triggers.ts';
import type { RunOptions } from './run-contract.ts';
import type { RunRecorder } from './run-recorder.ts';

type Observe = (observation: Observation, envelope: Envelope, kind: string) => void;

/** A world, and how far its clients are. */
export interface MadeWorld {
  readonly world: World;
  readonly finalCalls: FinalCalls | null;
  /** Never in a plan that does not settle. */
  readonly loadIsOver: () => boolean;
}

export function makeWorld(...parts: Parameters<typeof makeWorldAndLoad>): World {
  return makeWorldAndLoad(...parts).world;
}

export function makeWorldAndLoad(
  scenario: Scenario,
  plan: ScenarioPlan,
  options: RunOptions,
  observe: Observe,
  recorder: RunRecorder | undefined = options.recorder,
  onEvent: RunOptions['onEvent'] = options.onEvent,
): MadeWorld {
  const { system } = scenario;
  const { servers, clients } = plan.world;
  const groups = plan.groups ?? [];
  const closedAtUs = settlesFromUs(plan);
  const isClosed = (): boolean => closedAtUs !== null && world.nowUs >= closedAtUs;
  const loads = plan.clients.map((client, i) => new Load(client, i, clients, isClosed));
  const loadIsOver = (): boolean => closedAtUs !== null && isLoadOver(loads, closedAtUs, world.nowUs);
  const finalCalls =
    plan.atEnd === undefined
      ? null
      : new FinalCalls(plan.atEnd, plan, loads, (): World => world, closedAtUs === null ? null : loadIsOver);
  const factory = (ports: Ports): Process => {
    if (ports.node < servers) return system.process(ports, plan.configuration, groups);
    const load = loads[ports.node - servers];
    if (load === undefined) throw new Error(`the plan has no load for host ${ports.node}`);
    let client!: ClientProcess;
    const driven = load.boot(ports, (done, waits, ask) => {
      if (system.client === undefined) throw new Error(`the system "${system.name}" has no client`);
      return (client = system.client(ports, plan.configuration, done, waits, ask, groups));
    });
    return finalCalls !== null && ports.node === servers
      ? finalCalls.drivenBy(ports, client, driven)
      : driven;
  };
  // Selectors read every observation, which only pays if an episode uses them.
  const selectors = plan.world.episodes.some((episode) => selectorOf(episode.target) !== null)
    ? system.selectors?.(groups)
    : undefined;
  const listener = recorder ?? options.scout;
  const { onObservation } = options;
  const watch: Observe =
    listener === undefined && onObservation === undefined
      ? observe
      : (observation, envelope, kind) => {
          listener?.observe(observation, envelope);
          onObservation?.(observation, envelope);
          observe(observation, envelope, kind);
        };
  const { observer } = runtimeOf(system);
  const onSend = options.onSend && observer(options.onSend);
  const hearsNotes = scenario.properties.some((property) => property.hearsNotes === true);
  const triggers = requestTriggers(system, plan, (request) => world.answered(request));
  const world: World = new World({
    plan: plan.world,
    factory,
    codec: system.codec ?? plainCodec,
    faults: scenario.faults,
    runtime: leakDetector,
    scout: options.scout,
    onBegin: options.onEntering,
    ...(selectors === undefined ? {} : { selectors }),
    observe: observer(
      selectors === undefined
        ? watch
        : (observation, envelope, kind) => {
            selectors.observe(observation, envelope, kind);
            watch(observation, envelope, kind);
          },
    ),
    decisions: [...(plan.decisions ?? []), ...(options.decisions ?? [])],
    heldBack: options.heldBack,
    ...(options.resolutions === undefined ? {} : { resolutions: options.resolutions }),
    ...(options.reseedAt === undefined ? {} : { reseedAt: options.reseedAt }),
    ...(recorder === undefined
      ? { onEvent, onSend }
      : {
          onEvent: (event, delivered) => {
            recorder.event(event, delivered);
            onEvent?.(event, delivered);
          },
          onSend: (sent) => {
            recorder.sent(sent);
            onSend?.(sent);
          },
        }),
    isTold: recorder !== undefined,
    ...((recorder !== undefined || hearsNotes || triggers !== null) && {
      onNote: observer((observation, envelope) => {
        recorder?.observe(observation, envelope);
        triggers?.(observation, envelope);
        if (hearsNotes) observe(observation, envelope, observation.kind);
      }),
    }),
  });
  return { world, finalCalls, loadIsOver };
}
