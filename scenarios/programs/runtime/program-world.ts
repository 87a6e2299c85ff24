/**
 * Builds a world whose hosts run programs: that of the engine, with the notes of requests and with scripts.
 */
import type { Envelope, Observation } from '../../../core/observe.ts';
import type { Ports, Process } from '../../../core/ports.ts';
import { allOf } from '../../../sim/observer.ts';
import { realStack } from '../../../sim/programs/index.ts';
import { World } from '../../../sim/world.ts';
import { settlesFromUs } from '../../engine/author/settle-plan.ts';
import { Clients, type Caller } from '../../engine/run/clients.ts';
import { BOOT_US } from '../../engine/run/final-calls.ts';
import { Revival } from '../../engine/run/ignoring.ts';
import { worldSpecOf, type Observe, type Simulation } from '../../engine/run/make-world.ts';
import { AfterwardsDriver } from '../load/afterwards.ts';
import { LoadStages } from '../load/load-stages.ts';
import { Pauses } from '../load/pauses.ts';
import { installationOf } from './around-plan.ts';
import { propertyFor } from './plan-reader.ts';
import { listenToRaft } from './raft-messages.ts';
import { requestTriggers } from './request-triggers.ts';
import { steererOf, type SteeredWorld } from './steerer.ts';
import { hears } from '../../../properties/property.ts';
import type { Run } from '../types.ts';

export function makeProgramWorld(run: Run, observe: Observe): Simulation {
  const { scenario, plan, options } = run;
  const { recorder, onSend } = options;
  const { observer } = installationOf(scenario.system);
  const world = (): World => made;
  // A steered world has no load: a script decides between its events which calls the clients make.
  const steered = plan.trials === undefined ? null : steererOf(scenario)!.steer(scenario, plan, world);
  if (steered !== null) {
    steered.isRecorded = recorder !== undefined;
    options.onSteered?.(steered);
  }
  const stages = plan.stages === undefined ? null : new LoadStages(plan.stages, plan, world);
  const pauses = plan.world.phases.pausesUs === undefined ? null : new Pauses(world);
  const clients = new ProgramClients(run, world, stages, steered);
  const { afterwards } = clients;
  const mayGoOn = plan.ignore !== undefined || plan.seeks !== undefined || options.goesOn === true;
  const hear = (observation: Observation, envelope: Envelope): void => {
    afterwards?.observe(observation, envelope);
    stages?.observe(observation, envelope);
    steered?.hear(observation, envelope);
  };
  const spec = worldSpecOf(
    { ...run, options: { ...options, ...(onSend && { onSend: observer(onSend) }) } },
    clients,
    (observation, envelope, kind) => {
      hear(observation, envelope);
      pauses?.observe(observation, envelope);
      observe(observation, envelope, kind);
    },
    mayGoOn ? new Revival(world) : null,
  );
  const hearsNotes = scenario.properties.some(
    (one) => hears(one, 'requests') || hears(one, 'calls') || hears(propertyFor(plan, one), 'requests'),
  );
  const triggers = requestTriggers(scenario.system, plan, world);
  const onNote = (observation: Observation, envelope: Envelope): void => {
    triggers?.(observation, envelope);
    hear(observation, envelope);
    if (hearsNotes) observe(observation, envelope, observation.kind);
  };
  // Following requests costs time, so programs do it only if something listens.
  const needsNotes = hearsNotes || [recorder, triggers, afterwards, stages, steered].some(Boolean);
  const all = allOf([...spec.observers, { note: needsNotes ? onNote : undefined }]);
  // Programs emit in the middle of their code, and an observer must not be taken for a part of it.
  const outside = { observe: all.observe && observer(all.observe), note: all.note && observer(all.note) };
  const made: World = new World({
    ...spec,
    observers: [{ ...all, ...outside }],
    ...(steered && {
      probe: steered.probe,
      detail: steered.probe,
      isRecorded: steered.isRecorded || steered.needsLines,
    }),
  });
  listenToRaft(made, scenario);
  // A script that has nothing to do ends its world before any program starts.
  steered?.probe.look();
  return { world: made, clients };
}

/** Besides their load, these clients make the calls of a script, or those that follow the healing. */
class ProgramClients extends Clients {
  readonly afterwards: AfterwardsDriver | null;
  readonly #steered: SteeredWorld | null;
  readonly #isCard: boolean;

  constructor(run: Run, world: () => World, stages: LoadStages | null, steered: SteeredWorld | null) {
    super(run, world, (client) => stages?.gateOf(client));
    const closedAtUs = settlesFromUs(run.plan);
    this.#steered = steered;
    this.#isCard = run.scenario.layout !== undefined;
    this.afterwards =
      closedAtUs === null
        ? null
        : AfterwardsDriver.of(run.scenario.system, run.plan, closedAtUs + BOOT_US, () => world().nowUs);
  }

  override get loadIsOver(): boolean {
    // The checkers of a card know which open calls can still end, and keep the run going for those.
    if (this.#isCard) return this.isClosed;
    return this.afterwards?.isOver !== false && super.loadIsOver;
  }

  override meet(ports: Ports): void {
    super.meet(ports);
    this.afterwards?.include(ports);
  }

  protected override drive(caller: Caller, process: Process): Process {
    return this.#steered?.drive(caller, process) ?? this.afterwards?.drivenBy(caller, process) ?? process;
  }

  protected override framesOf(error: unknown): readonly string[] {
    return super.framesOf(error).map(realStack);
  }
}
