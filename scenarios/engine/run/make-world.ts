/** Builds the world of a plan: its processes, the load of its clients, its faults and its listeners. */
import type { Envelope, Observation } from '../../../core/observe.ts';
import type { Ports, Process } from '../../../core/ports.ts';
import { plainCodec } from '../../../sim/digest.ts';
import { selectorOf } from '../../../sim/targets.ts';
import { World } from '../../../sim/world.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { leakDetector } from '../runtimes/leak-detector.ts';
import { runtimeOf } from '../runtimes/runtime-of.ts';
import { Clients } from './clients.ts';
import { Revival } from './ignoring.ts';
import { requestTriggers } from './request-triggers.ts';
import type { RunOptions } from './run-contract.ts';
import type { RunRecorder } from './run-recorder.ts';
import { steererOf } from './steerer.ts';

type Observe = (observation: Observation, envelope: Envelope, kind: string) => void;

/** A world, and how far its clients are. */
export interface MadeWorld {
  readonly world: World;
  readonly clients: Clients;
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
  const groups = plan.groups ?? [];
  const steered = plan.trials === undefined ? null : steererOf(scenario)!.steer(scenario, plan, () => world);
  if (steered !== null) {
    steered.isRecorded = recorder !== undefined;
    options.onSteered?.(steered);
  }
  const clients = new Clients(system, plan, () => world, steered);
  const { afterwards, stages } = clients;
  const mayGoOn = plan.ignore !== undefined || plan.seeks !== undefined || options.goesOn === true;
  const revival = mayGoOn ? new Revival() : null;
  const factory = (ports: Ports): Process => {
    clients.meet(ports);
    return ports.node < plan.world.servers
      ? system.process(ports, plan.configuration, groups)
      : clients.boot(ports);
  };
  // Selectors read every observation, which only pays if an episode uses them.
  const selectors = plan.world.episodes.some((episode) => selectorOf(episode.target) !== null)
    ? system.selectors?.(groups)
    : undefined;
  const listener = recorder ?? options.scout;
  const { onObservation } = options;
  const watch: Observe =
    listener === undefined &&
    onObservation === undefined &&
    afterwards === null &&
    stages === null &&
    revival === null &&
    steered === null
      ? observe
      : (observation, envelope, kind) => {
          listener?.observe(observation, envelope);
          onObservation?.(observation, envelope);
          afterwards?.observe(observation, envelope);
          stages?.observe(observation, envelope);
          revival?.observe(observation, envelope);
          steered?.hear(observation, envelope);
          observe(observation, envelope, kind);
        };
  const { observer } = runtimeOf(system);
  const onSend = options.onSend && observer(options.onSend);
  const hearsNotes = scenario.properties.some((property) => property.hearsNotes === true);
  const triggers = requestTriggers(system, plan, () => world);
  const world: World = new World({
    plan: plan.world,
    factory,
    codec: system.codec ?? plainCodec,
    faults: scenario.faults,
    runtime: leakDetector,
    scout: options.scout,
    onBegin:
      revival === null
        ? options.onEntering
        : (...event) => {
            revival.look(world);
            options.onEntering?.(...event);
          },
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
    probe: steered?.probe,
    detail: steered?.probe ?? recorder,
    isTold: recorder !== undefined || steered?.isTold === true,
    ...((recorder !== undefined ||
      hearsNotes ||
      triggers !== null ||
      afterwards !== null ||
      stages !== null ||
      steered !== null) && {
      onNote: observer((observation, envelope) => {
        recorder?.observe(observation, envelope);
        triggers?.(observation, envelope);
        afterwards?.observe(observation, envelope);
        stages?.observe(observation, envelope);
        steered?.hear(observation, envelope);
        if (hearsNotes) observe(observation, envelope, observation.kind);
      }),
    }),
  });
  // A script that has nothing to do ends its world before any program starts.
  steered?.probe.look();
  return { world, clients };
}
