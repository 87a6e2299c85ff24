/**
 * Finds what led to a violation by repeating the run with a recorder. Recording costs more than running, and
 * most runs have no violation. The repetition is exact, because the plan and the seed decide everything.
 */
import type { Finding } from '../../../properties/finding.ts';
import type { Timeline, TimelineCalls } from '../../../reports/timeline/step.ts';
import { buildTimeline } from '../../../reports/timeline/timeline.ts';
import { plainCodec } from '../../../sim/digest.ts';
import { linksCut } from '../../../sim/faults/nemesis/partitions.ts';
import { knownFaults } from '../author/faults.ts';
import { traitsOf } from '../author/system-kind.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { SourceFiles } from '../sources/source-files.ts';
import { makeWorld } from './make-world.ts';
import type { TracedEvent } from './run-contract.ts';
import { RunRecorder } from './run-recorder.ts';
import { stepWhile } from './run-to-end.ts';
import { allStates, statesAround, type StateFocus } from './state-focus.ts';
import type { Run } from './system-runtime.ts';

/** Number of last events shown for each host involved. */
const LAST_EVENTS = 6;

export interface LedTo {
  /** The last events of each host involved. */
  readonly lastEvents: readonly TracedEvent[];
  readonly timeline: Timeline;
  /** The timeline of a run of programs is about these operations of clients. */
  readonly calls?: TimelineCalls | undefined;
  /** Advice, if transactions that overlap are the cause. */
  readonly isolation?: string;
}

export function whatLedTo(run: Run, finding: Finding): LedTo {
  const { scenario, plan, options } = run;
  const recorder = recorderOf(scenario, plan, statesAround(focusOf(finding)));
  const last = new LastEvents(plan, finding);
  const { world } = makeWorld({ ...run, options: { ...options, recorder, onEvent: last.hear } }, () => {});
  stepWhile(world, () => !last.isAtFinding, options.onProgress);
  const record = recorder.record(scenario.name, plan.world.seed, plan.world);
  options.onTimelineRecord?.(record);
  return { lastEvents: last.events, timeline: buildTimeline(record, finding) };
}

/** Keeps the last events of the hosts that a finding names, up to the finding. */
export class LastEvents {
  isAtFinding = false;
  readonly #finding: Finding;
  readonly #byHost: ReadonlyMap<number, TracedEvent[]>;

  constructor({ world }: ScenarioPlan, finding: Finding) {
    const involved = finding.nodes.length > 0 ? finding.nodes : [...Array(world.servers).keys()];
    this.#finding = finding;
    this.#byHost = new Map(involved.map((host) => [host, []]));
  }

  readonly hear = (event: TracedEvent): void => {
    const { seq } = this.#finding;
    const isLater = event.seq > seq || event.at > happenedAtUs(this.#finding);
    this.isAtFinding ||= isLater || event.seq === seq;
    const kept = this.#byHost.get(event.host);
    if (kept === undefined || isLater) return;
    kept.push(event);
    if (kept.length > LAST_EVENTS) kept.shift();
  };

  get events(): readonly TracedEvent[] {
    return [...this.#byHost.values()].flat().sort((a, b) => a.seq - b.seq);
  }
}

export function recorderOf(
  scenario: Scenario,
  { world }: ScenarioPlan,
  affordsStates = allStates,
): RunRecorder {
  const codec = scenario.system.codec ?? plainCodec;
  const hosts = world.servers + world.clients;
  const episodes = new Map(world.episodes.map((episode) => [episode.id, episode]));
  const faults = new Map(knownFaults(scenario).map((fault) => [fault.id, fault]));
  const traits = traitsOf(scenario.system);
  const recorder = new RunRecorder(
    hosts,
    codec,
    (id, targets) => {
      const episode = episodes.get(id);
      const fault = faults.get(episode?.fault ?? '');
      return episode === undefined || fault === undefined ? null : linksCut(fault, targets, episode, hosts);
    },
    traits,
    (id) => episodes.get(id)?.args,
  );
  recorder.affordsStates = affordsStates;
  recorder.plannedFaults = episodes.size;
  recorder.keepsMessages = traits.showsStates === true && codec === plainCodec;
  const sources = new SourceFiles(scenario.system.folders);
  if (traits.tracesRequests) recorder.inSource = (place) => sources.inSource(place);
  return recorder;
}

/** Where in a run the states matter to its finding. */
export function focusOf(finding: Finding): StateFocus {
  const atUs = happenedAtUs(finding);
  return { seq: finding.seq, ...(atUs < finding.at && { atUs }) };
}

/** When the finding happened. For one that is made after the run, that is usually its last evidence. */
export function happenedAtUs(finding: Finding): number {
  return finding.lastsToEnd === true ? finding.at : (finding.evidence.at(-1)?.at ?? finding.at);
}
