/**
 * What a lower layer adds to the package, the command line and the workers. All of it is loaded on demand, so
 * a command that needs only the testbed loads no simulated Node. A layer's kinds of system have their own
 * contract (`engine/author/system-kind.ts`), and so have its reports (`reports/layer.ts`).
 */
import type { Property } from '../properties/property.ts';
import type { Read } from '../sim/platform/real-reads.ts';
import type { PlantedBug } from './bugs/bug.ts';
import type { CommandParts } from './cli/parts.ts';
import type { Scenario } from './engine/author/scenario.ts';
import type { Request } from './engine/campaign/worker-messages.ts';
import type { Work, WorkerTools } from './engine/campaign/worker-service.ts';
import type { ScenarioRef } from './engine/project/scenario-ref.ts';

export interface Layer {
  /**
   * The entries of the package that it extends, each with the source that takes its place. That source
   * exports all that the entry has so far, and the layer's own names.
   */
  readonly entries: { readonly [entry: string]: string };
  /** Loads the module that registers its reports. */
  reports(): Promise<unknown>;
  /** What its workers can do. They include the jobs of the layers before it. */
  jobs?(): Promise<LayerJobs>;
  readonly scenarios?: readonly BuiltInScenario[];
  readonly bugs?: { readonly ids: readonly string[]; load(): Promise<LayerBugs> };
  readonly commands: { readonly [Name in keyof CommandParts]?: () => Promise<CommandParts[Name]> };
}

export interface LayerJobs {
  /** A worker calls it once, before a scenario loads. @param reads all that the thread has read */
  setUpWorker(reads: () => readonly Read[]): void;
  /** Undefined: it does not know the request. */
  job(
    request: Exclude<Request, { type: 'describe' }>,
    load: (ref: ScenarioRef) => Promise<Scenario>,
    worker: WorkerTools,
  ): Promise<Work | undefined>;
}

/** A scenario that the layer adds to the catalogue. */
export interface BuiltInScenario {
  readonly name: string;
  /** Whether it runs with the whole catalogue. Otherwise it must be named. */
  readonly isDefault: boolean;
  /** Repros and results store this text. It only names the scenario, so it stays when the file moves. */
  readonly file: string;
  /** The exported function that makes it in a test, and whether that takes the name. */
  readonly maker: { readonly name: string; readonly takesName: boolean };
  load(): Promise<Scenario>;
}

/** The bugs that can be planted in the layer's scenarios. */
export interface LayerBugs {
  readonly all: readonly Omit<PlantedBug, 'parts'>[];
  /** The checkers that find them. */
  readonly properties: readonly Property[];
  /** @param bug its id. Default: none */
  scenario(name: string, bug?: string): Scenario;
  /** The scenario `planted/ID`. */
  planted(id: string): Scenario;
}

export const layers: Layer[] = [];

export async function loadReports(): Promise<void> {
  for (const layer of layers) await layer.reports();
}

/** The source of an entry of the package, such as `scenarios/index`. */
export function sourceOfEntry(entry: string): string {
  return layers.reduce((source, { entries }) => entries[entry] ?? source, entry);
}

export function scenariosOfLayers(): readonly BuiltInScenario[] {
  // Bun runs only the testbed.
  return process.versions['bun'] === undefined ? layers.flatMap(({ scenarios = [] }) => scenarios) : [];
}

export function scenarioOfLayer(name: string): BuiltInScenario | undefined {
  return layers.flatMap(({ scenarios = [] }) => scenarios).find((one) => one.name === name);
}

/** Undefined unless a lower layer has the planted bug with this id. */
export function bugsWith(id: string | undefined): Layer['bugs'] {
  return layers.find(({ bugs }) => id !== undefined && bugs?.ids.includes(id))?.bugs;
}

export function loadBugs(): Promise<readonly LayerBugs[]> {
  return Promise.all(layers.flatMap(({ bugs }) => bugs?.load() ?? []));
}
