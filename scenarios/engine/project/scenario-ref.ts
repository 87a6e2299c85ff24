/** References to scenarios, for workers and files: functions can be neither sent nor stored. */
import type { Range } from '../author/scenario.ts';
import type { Traits } from '../../../properties/data/traits.ts';

/** `file`: an absolute path, or a path within the package for the catalogue. */
export interface ScenarioRef {
  readonly from: 'catalogue' | 'file';
  readonly name: string;
  readonly file: string;
  readonly exportName: string;
  /** Texts of findings that the runs of its seeds go on past. */
  readonly ignore?: readonly string[];
  /** Its seeds try only this part. An `Only` as bytes, because masks for secrets would change its names. */
  readonly only?: Uint8Array | undefined;
  /** The id of a bug to plant in it, for `stormglass bugs`. @internal */
  readonly bug?: string;
}

/** The catalogue has a scenario `planted/ID` for each planted bug. They run only if they are named. */
export const plantedPrefix = 'planted/';

/** The id of the bug in the name of such a scenario; undefined for other names. */
export function plantedId(name: string): string | undefined {
  return name.startsWith(plantedPrefix) ? name.slice(plantedPrefix.length) : undefined;
}

/** `names`: the scenarios that the user has asked for. */
export type Source =
  | { readonly from: 'catalogue'; readonly names?: readonly string[] }
  | { readonly from: 'file'; readonly file: string };

export function sourceOf({ from, name, file }: ScenarioRef): Source {
  return from === 'file' ? { from, file } : { from, names: [name] };
}

/** Facts about a scenario that need no run. */
export interface ScenarioDescription {
  readonly ref: ScenarioRef;
  readonly name: string;
  readonly summary: string;
  readonly minSeeds: number;
  readonly properties: readonly string[];
  /** Assumptions about plans, for properties that have any. */
  readonly assumptions: readonly { readonly property: string; readonly assumes: readonly string[] }[];
  /** Headings under which reports group properties, for properties that have one. */
  readonly families?: readonly { readonly property: string; readonly family: string }[];
  readonly traits: Traits;
  /** What the reports of its layer must know, such as the rows of a table. */
  readonly layout?: object;
  /** The real folders from which the places of its programs are named. */
  readonly folders?: readonly string[];
  /** The files of its state machines, which a real replica must be able to load. */
  readonly machineFiles?: readonly string[];
  readonly faults: readonly string[];
  readonly goals: readonly { readonly name: string; readonly sentence: string }[];
  /** Bound of the `progress` property; null if the scenario does not use it. */
  readonly progressBoundUs: number | null;
  /** For `list NAME`. Results do not keep them. */
  readonly details?: ScenarioDetails;
}

export interface ScenarioDetails {
  readonly nodes: Range;
  readonly clients: Range;
  readonly durationMs: number | undefined;
  readonly properties: readonly { readonly name: string; readonly sentence: string }[];
  readonly faults: readonly { readonly name: string; readonly sentence: string }[];
  /** The ids of the faults that some seeds add. */
  readonly addedFaults?: readonly string[];
}
