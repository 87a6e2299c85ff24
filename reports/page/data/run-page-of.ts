/** Makes the data of the page of a run, of the run as it was recorded and what it violated. */
import type { Finding } from '../../../properties/finding.ts';
import { EntryAskers } from '../../../properties/run/entry-askers.ts';
import { EntryTimes } from '../../../properties/run/entry-times.ts';
import { hostSpans } from '../../../properties/run/host-states.ts';
import { askedOperations } from '../../../properties/run/operations.ts';
import { observationsOf, type RunRecord } from '../../../properties/run/run-record.ts';
import { transitionsOf } from '../../../properties/run/transitions.ts';
import { checkedIn, uncheckedGroups, uncheckedIn, type CountedRuns } from '../../result/unchecked.ts';
import type { Explanation } from '../../timeline/explanation.ts';
import type { Timeline } from '../../timeline/step.ts';
import { counted, exact } from '../../words/figures.ts';
import { assertionOf } from '../../words/heading.ts';
import { eventOfStep, openingMoment } from '../lanes/moment.ts';
import type {
  CodeExcerpt,
  PageVerdict,
  PlacedHistory,
  RunAbout,
  RunPage,
  Lanes,
  WhatIf,
} from '../run-page.ts';
import { runPageSchemaVersion } from '../run-page.ts';
import { barrierLanes } from './barrier-lanes.ts';
import { causalSlice } from './causal-slice.ts';
import { conflictPair, operationAbout, type PairSources } from './conflict-pair.ts';
import { drawnMax, drawnSteps, type Drawn, type DrawnMax } from './drawn-steps.ts';
import { eventTable, messageTable } from './event-table.ts';
import { faultSpans } from './fault-spans.ts';
import { keyLanes } from './key-lanes.ts';
import { lockLanes } from './lock-lanes.ts';
import { logTable } from './log-table.ts';
import { operationTable, wholeName } from './operation-table.ts';
import { replicaTable } from './replica-table.ts';
import { sourcesOf, type PageSources } from './page-sources.ts';
import { alsoViolatedSentence } from '../../words/about-words.ts';
import { verdictSentence } from './verdict-sentence.ts';
import { treatmentOf } from '../../layer.ts';
import { detailOf } from '../../../properties/finding.ts';

export interface RunPageInput {
  /** The run, recorded beyond the violation or up to it. */
  readonly record: RunRecord;
  readonly finding: Finding | null;
  /** A property that nothing could be concluded about, where none was violated. */
  readonly undecided?: { readonly property: string; readonly message: string } | null;
  /** How many properties the scenario has, and which of them its plan switched off; absent: not known. */
  readonly checked?: CountedRuns & { readonly properties: number; readonly switchedOff: readonly string[] };
  readonly timeline: Timeline;
  /** The code at the places of the finding. */
  readonly code?: readonly CodeExcerpt[];
  readonly explanation?: Explanation | undefined;
  readonly goOn?: string | null | undefined;
  readonly isolation?: string | undefined;
  readonly about: RunAbout;
  readonly rule: string | null;
  readonly linearizability: PlacedHistory | null;
  readonly whatIf: WhatIf | null;
}

/** The page of a run. @param max bounds of what is drawn of a long one */
export function runPageOf(input: RunPageInput, max: DrawnMax = drawnMax): RunPage {
  const sources = sourcesOf(input.record, input.finding, input.timeline);
  const slice = causalSlice(sources);
  const ends = slice.length > 0 ? slice : [lastStep(sources)];
  const drawn = drawnSteps(sources, [...ends, ...sources.timelineSteps], max);
  const stepEvents = sources.timelineSteps.map((step) => (step < 0 ? -1 : drawn.placeOf[step]!));
  const { timeline, known } = lanesOf(sources, drawn, slice, stepEvents);
  const { finding, about, timeline: steps, explanation, goOn, isolation, linearizability, whatIf } = input;
  const page: RunPage = {
    kind: 'run',
    schema: runPageSchemaVersion,
    about,
    verdict: verdictOf(input, known),
    // The two steps of a trial are not what was expected and what was observed.
    pair: finding === null || finding.subject !== undefined ? null : conflictPair(known, finding),
    steps,
    ...(explanation !== undefined && { explanation }),
    ...(explanation !== undefined && goOn != null && { goOn }),
    ...(isolation !== undefined && { isolation }),
    stepEvents,
    timeline,
    linearizability,
    whatIf,
  };
  if (input.record.states === undefined) return page;
  const stops = [...timeline.slice, ...steps.map((_, i) => eventOfStep(page, i + 1))];
  const focus = { steps: drawn.steps, stops, centre: openingMoment(page).event };
  return { ...page, replicas: replicaTable(input.record, focus) };
}

function lastStep({ record }: PageSources): number {
  return record.steps.seq.length - 1;
}

function verdictOf(
  { finding, undecided, rule, checked, code = [] }: RunPageInput,
  known: PairSources,
): PageVerdict {
  if (finding !== null) {
    const { property } = finding;
    // A finding that was made after the run is about what happened in it.
    const { steps } = known.sources.record;
    const step = known.sources.conflict.at(-1)?.step ?? -1;
    // The finding's last evidence may name an instant at which its host did nothing.
    const at = finding.evidence.at(-1)?.at ?? steps.at[step] ?? finding.at;
    const seq = steps.seq[step] ?? finding.seq;
    const assertion = assertionOf(finding);
    const { sentence, rest } = verdictSentence({ ...finding, message: assertion ?? finding.message });
    // The page has a table of its own for the fields of a wrong response.
    const lines = (finding.details ?? []).filter(
      (_, i) => detailOf(finding, 'history')?.detailRoles?.[i] !== 'field',
    );
    const details = [...rest, ...[alsoViolatedSentence(finding) ?? []].flat(), ...lines];
    const verdict = { state: 'violated', property, rule, sentence, atUs: at, seq, details } as const;
    const { detail, cause = '' } = finding;
    if (detail && treatmentOf(finding).wholeDetails) return { ...verdict, report: { detail, cause, code } };
    if (finding.subject !== undefined) return { ...verdict, showsDetails: true };
    return assertion === null ? verdict : { ...verdict, rule: null, isAssertion: true };
  }
  const none = { rule, atUs: 0, seq: 0, details: [] };
  if (undecided != null)
    return { ...none, state: 'undecided', property: undecided.property, sentence: undecided.message };
  const details =
    checked === undefined || checked.switchedOff.length === 0 ? [] : [formatOff(checked.switchedOff)];
  return {
    ...none,
    state: 'held',
    property: null,
    sentence: passedSentence(checked),
    details,
    ...(checked?.counters && {
      checked: checkedIn(checked),
      isUnchecked: uncheckedGroups(checked).length > 0,
    }),
  };
}

/** A property that was switched off, or checked nothing, never counts as held. */
function passedSentence(checked: RunPageInput['checked']): string {
  if (checked === undefined) return 'All properties passed.';
  const { properties, switchedOff } = checked;
  if (properties === 0) return 'No property was checked.';
  const off = switchedOff.length;
  const all = counted(properties, 'property', 'properties');
  const unchecked = uncheckedIn(checked).filter(({ property }) => !switchedOff.includes(property)).length;
  if (off + unchecked === 0) return properties === 1 ? 'The one property passed.' : `All ${all} passed.`;
  const were = (count: number, what: string): string =>
    count === 0 ? '' : `; ${exact(count)} ${count === 1 ? 'was' : 'were'} ${what}`;
  return `${exact(properties - off - unchecked)} of ${all} passed${were(unchecked, 'not checked')}${were(off, 'skipped')}.`;
}

function formatOff(properties: readonly string[]): string {
  return `Skipped, because this seed breaks what they assume: ${properties.join(', ')}.`;
}

function lanesOf(
  sources: PageSources,
  drawn: Drawn,
  slice: readonly number[],
  stepEvents: readonly number[],
): { readonly timeline: Lanes; readonly known: PairSources } {
  const { record, subject, roles } = sources;
  const places = slice.map((step) => drawn.placeOf[step]!);
  const times = new EntryTimes(record);
  const asked = askedOperations(record);
  const askers = new EntryAskers(record, asked, times);
  const transitions = transitionsOf(record);
  const violating = violatingEntry(sources);
  const names = new Set([...(subject?.names ?? [])].map(wholeName));
  const isViolating = (group: number, name: string): boolean => group === violating.group && names.has(name);
  const blamed = violatingOperations(sources, asked, askers, violating);
  const { window } = drawn;
  const locks = lockLanes(record, transitions, asked, askers, isViolating);
  const keys = keyLanes({ asked, transitions, times, askers, isViolating, violating, window });
  const timeline = {
    window,
    events: eventTable(sources, drawn, [...places, ...stepEvents.filter((event) => event >= 0)]),
    messages: messageTable(sources, drawn),
    slice: places,
    density: drawn.density,
    roles,
    hostSpans: hostSpans(record),
    operations: operationTable(record, asked, times, blamed),
    faults: faultSpans(record),
    locks,
    barriers: barrierLanes(transitions, record, isViolating),
    keys,
    log: logTable(record, drawn, { transitions, askers, violating }),
  };
  const known = { sources, asked, askers, times, roles, violating };
  return { timeline, known };
}

/**
 * The entry that the finding is about, else the one of the last observation that proves it; index 0 where
 * there is none.
 */
function violatingEntry({ record, conflict, finding }: PageSources): PairSources['violating'] {
  const last = conflict.findLast(
    ({ observation }) => typeof (observation as { index?: unknown } | null)?.index === 'number',
  );
  const { step, observation } = last ?? conflict.at(-1) ?? { step: -1, observation: null };
  const observed = observationsOf(record, step);
  const { group = 0 } = observed.find((one) => one.observation === observation) ?? observed[0] ?? {};
  const { index = 0 } = (last?.observation ?? {}) as { index?: number };
  return { group: finding?.about?.group ?? group, index: finding?.about?.entry ?? index };
}

/**
 * The operations that the finding is about; of one that does not say so, the operation that its last evidence
 * ended.
 */
function violatingOperations(
  { conflict, finding }: PageSources,
  asked: PairSources['asked'],
  askers: EntryAskers,
  violating: PairSources['violating'],
): ReadonlySet<number> {
  const named = finding === null ? null : operationAbout(finding, { asked, askers, violating });
  if (named !== null) return new Set([named.id]);
  const last = conflict.at(-1)?.observation as { kind?: unknown; id?: unknown } | null | undefined;
  return new Set(last?.kind === 'completed' && typeof last.id === 'number' ? [last.id] : []);
}
