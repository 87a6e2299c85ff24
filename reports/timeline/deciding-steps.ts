/**
 * The steps that every timeline has, whichever system has run and however much else is left out:
 *
 * - the input that the violating step handled, and the step that sent it;
 * - whatever has replaced the state of the hosts involved: since the first evidence, a crash with its
 *   restart, or a snapshot or a truncation with the message that caused it; and the message that brought
 *   the term of the violating step;
 * - each fault of a shrunk run.
 *
 * The rule reads only the record and the typed fields of the finding. `deciding-words.ts` has the words for
 * these steps, and `../programs/required-lines.ts` finds their lines in the log of programs.
 */
import type { KnownObservation, Observation } from '../../core/observe.ts';
import { countWhile } from '../../core/text/count-while.ts';
import type { Finding } from '../../properties/finding.ts';
import { firstOfEach } from '../../properties/map-entries.ts';
import { numberOf } from '../../properties/run/fields.ts';
import { protocolNoteIn } from '../../properties/run/protocol-notes.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import type { ConflictStep } from './conflict.ts';
import { handledBy, type Moment } from './handled-by.ts';
import { strikes } from './strikes.ts';
import { treatmentOf } from '../layer.ts';
import { breachOf } from '../../properties/finding.ts';

/** More faults than these would leave a timeline no room for what they have caused. */
const fewFaults = 4;

/** The kinds of observation with which a process ends. */
const endings: ReadonlySet<string> = new Set(['crashed', 'threw', 'exited', 'workerDied', 'childKilled']);

export type DecidingStep = Moment &
  (
    | { readonly role: 'violation' | 'input' | 'outage' | 'reset' }
    /** `receiver`: the step that got the input. */
    | { readonly role: 'sender'; readonly receiver: number }
  );

export interface Deciding {
  /** A step may have several roles. */
  readonly steps: readonly DecidingStep[];
  /** The events in which the faults began. Most faults are no step of a host. */
  readonly faults: ReadonlySet<number>;
}

/** @param conflict the steps of the finding's evidence, in order */
export function decidingSteps(
  record: RunRecord,
  finding: Finding,
  conflict: readonly ConflictStep[],
): Deciding {
  const { steps, observations } = record;
  if (conflict.length === 0) return { steps: [], faults: new Set() };
  const violations = violatingSteps(record, finding, conflict);
  const causes = violations.flatMap((one) => withCauses(record, one));
  const untilByHost = involvedHosts(record, finding, [...conflict, ...causes]);
  const fromUs = treatmentOf(finding).pending?.fromUs ?? steps.at[conflict[0]!.step]!;
  // A replica that has broken a rule of Raft may go on for long, so we also look back from that step.
  const ends = [...violations.map(({ step }) => [steps.host[step]!, step] as const), ...untilByHost];
  const replaced = ends.flatMap(([host, until]) => replacedState(record, host, fromUs, until));
  const faults = neededFaults(record, steps.seq[Math.max(...untilByHost.values())]!);
  // A fault such as a crash or a pause is a step of the hosts that it hits. One of them stands for it.
  const struck = observations
    .filter(({ step, observation }) => faults.has(steps.seq[step]!) && strikes.has(observation.kind))
    .map(({ step, observation }): DecidingStep => ({ step, observation, role: 'outage' }));
  const hits = firstOfEach(struck, ({ step }) => steps.seq[step]).filter(
    (hit) => !replaced.some(({ step }) => steps.seq[step] === steps.seq[hit.step]),
  );
  return { steps: [...causes, ...replaced, ...hits], faults };
}

/**
 * The last step of the evidence, and the message of Raft that broke a rule before it. Evidence such as "still
 * waited" is about what has not happened, so no step has violated anything then.
 */
function violatingSteps(record: RunRecord, finding: Finding, conflict: readonly ConflictStep[]): Moment[] {
  const breach = breachOf(finding);
  const broken = record.observations.filter(
    ({ observation }) =>
      breach !== undefined && observation.kind === 'raftSent' && observation.number === breach.number,
  );
  const { step, evidence, observation } = conflict.at(-1)!;
  const isAtStep = evidence === null || evidence.at === record.steps.at[step];
  const hasActed = observation !== null || (isAtStep && finding.property !== 'progress');
  const last = hasActed ? [{ step, observation: observation ?? undefined }] : [];
  return firstOfEach<Moment>([...broken, ...last], (one) => one.step);
}

function withCauses(record: RunRecord, { step, observation }: Moment): DecidingStep[] {
  const { input, sender } = handledBy(record, { step, observation });
  const inputs = [input, sourceOfTerm(record, { step, observation })].filter((one) => one !== undefined);
  return [
    { step, observation, role: 'violation' },
    ...inputs.map((one): DecidingStep => ({ ...one, role: 'input' })),
    ...(sender === undefined ? [] : [{ ...sender, role: 'sender', receiver: input?.step ?? step } as const]),
  ];
}

/** The message from which a replica has learnt the term in which it acts. Undefined if it began that term. */
function sourceOfTerm({ steps, observations }: RunRecord, acted: Moment): Moment | undefined {
  const term = acted.observation && termOf(acted.observation);
  if (term === undefined) return undefined;
  const first = observations.find(
    ({ step, observation }) =>
      step <= acted.step && steps.host[step] === steps.host[acted.step] && termOf(observation) === term,
  );
  if (first === undefined) return undefined;
  const { step, observation } = first;
  const isHeard =
    observation.kind === 'raftGot' || (observation.kind === 'termChanged' && steps.message[step]! >= 0);
  return isHeard ? { step, observation } : undefined;
}

/** The term of an election or of a message of Raft. */
function termOf(observation: Observation): number | undefined {
  const one = observation as KnownObservation;
  // A user's protocol may emit a kind of the same name, without a message.
  if (one.kind === 'raftSent' || one.kind === 'raftGot') return numberOf(one.message, 'term');
  return one.kind === 'termChanged' || one.kind === 'voted' || one.kind === 'leaderElected'
    ? one.term
    : undefined;
}

/**
 * By host: its last part in the violation. What happens to it later cannot have led there, unless the finding
 * is about how things stood at the end of the run.
 */
function involvedHosts(
  { steps }: RunRecord,
  finding: Finding,
  parts: readonly { readonly step: number }[],
): ReadonlyMap<number, number> {
  const { lastsToEnd, nodes, seq } = finding;
  const { pending } = treatmentOf(finding);
  const inOrder = parts.toSorted((a, b) => a.step - b.step);
  const untilByHost = new Map(inOrder.map(({ step }) => [steps.host[step]!, step]));
  const end = countWhile(steps.seq.length, (step) => steps.seq[step]! <= seq) - 1;
  if (lastsToEnd === true || pending !== undefined)
    for (const host of [...nodes, ...(pending?.hosts ?? [])]) untilByHost.set(host, end);
  return untilByHost;
}

/** The last restart, installed snapshot and truncation of a host, from an instant up to a step. */
function replacedState(record: RunRecord, host: number, fromUs: number, until: number): DecidingStep[] {
  const { steps } = record;
  const own = record.observations.filter(({ step }) => step <= until && steps.host[step] === host);
  const down = own.findLast(({ observation }) => endings.has(observation.kind));
  const up = down && own.find(({ step, observation }) => step > down.step && observation.kind === 'started');
  const isRecent = (one: Moment | undefined): boolean => one !== undefined && steps.at[one.step]! >= fromUs;
  // A restart belongs to its crash, even if that came before the first evidence.
  const outage = isRecent(up ?? down) ? [down, up].filter((one) => one !== undefined) : [];
  const resets = [installsSnapshot, truncatesLog]
    .flatMap((does) => own.findLast(({ observation }) => does(observation)) ?? [])
    .filter(isRecent);
  return [
    ...outage.map((one): DecidingStep => ({ ...one, role: 'outage' })),
    ...resets.map((one): DecidingStep => ({ ...one, role: 'reset' })),
    ...resets
      .flatMap((one) => handledBy(record, one).input ?? [])
      .map((one): DecidingStep => ({ ...one, role: 'input' })),
  ];
}

function installsSnapshot(observation: Observation): boolean {
  return observation.kind === 'snapshotRestored' && observation.from === 'leader';
}

function truncatesLog(observation: Observation): boolean {
  return observation.kind === 'logTruncated' || protocolNoteIn(observation)?.name === 'raft.truncated';
}

/**
 * The finding of a shrunk run names all its faults as needed. A record does not say whether its run was
 * shrunk, so a plan with few faults counts as such. In a run with many, most are no cause of anything.
 */
function neededFaults(
  { faults, plannedFaults = Infinity }: RunRecord,
  untilSeq: number,
): ReadonlySet<number> {
  return new Set(
    plannedFaults <= fewFaults ? faults.map(({ seq }) => seq).filter((seq) => seq <= untilSeq) : [],
  );
}
