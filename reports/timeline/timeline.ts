/**
 * The timeline of a violation: about twelve steps from the causal past of the observations that conflict,
 * each as a sentence, in the order of the run. Terminal, JUnit, Markdown and pages show the same steps with
 * the same numbers.
 *
 * All steps happened before the conflict in the sense of `causality.ts`, so they may have led to it. Faults
 * of the plan come from outside, and are added. `deciding-steps.ts` names the steps that it must have, and
 * `rules.ts` weighs the others. If the processes of a user's protocol have `describe()`, `states/` does.
 */
import { countWhile } from '../../core/text/count-while.ts';
import { ellipsized } from '../../core/text/cut-apart.ts';
import type { Observation } from '../../core/observe.ts';
import { causalPast, causesOf } from '../../properties/run/causality.ts';
import { firstOfEach } from '../../properties/map-entries.ts';
import { ofGroup } from '../../properties/run/of-group.ts';
import { hostName } from '../../properties/run/hosts.ts';
import { oneLine, formatObservation, responseWords } from '../words/observation-words.ts';
import { observationText } from '../words/step-words.ts';
import { observationsOf, type RunRecord } from '../../properties/run/run-record.ts';
import { commandSteps } from './command-steps.ts';
import { deciders } from './deciders.ts';
import { decidingSteps, type Deciding } from './deciding-steps.ts';
import { decidingCandidate, withRoles } from './deciding-words.ts';
import { conflictOf, subjectOf, type ConflictStep, type TimelineSources } from './conflict.ts';
import { followValue } from './follow-value.ts';
import { eventWords, heard, isRoutine, senderOf, sentInVain } from './messages.ts';
import { ignoredRequest } from './ignored.ts';
import { outOfOrder } from './out-of-order.ts';
import { hasRounds, roundsUntil } from './round-steps.ts';
import { faded, ruleMax, weigh, weightMin, type Candidate, type StepWords } from './rules.ts';
import { since } from './since.ts';
import { refusedCandidacy } from './standstill/refused-candidacy.ts';
import { standstill } from './standstill/standstill.ts';
import { lastStepOf, serverStates, stateSteps } from './states/state-steps.ts';
import {
  ownStepsMax,
  stepTextMax,
  timelineStepsMax,
  timelineStepsMin,
  type StepArrow,
  type Timeline,
  type TimelineRule,
} from './step.ts';
import { strikes, strikeText } from './strikes.ts';
import { timersBetween } from './timers.ts';
import { turningPoints } from './turning-points.ts';
import { describe, type Evidence, type Finding } from '../../properties/finding.ts';
import { faultOnHosts } from '../words/fault-words.ts';
import { instant } from '../words/figures.ts';

/** A fault that ended this long before the conflict still counts as in force. */
const faultLingersUs = 2_000_000;

const noneDeciding: Deciding = { steps: [], faults: new Set() };

/**
 * Tells the timeline of a finding of synchronous processes. It is empty only if nothing was recorded.
 * @param whole the run up to the violation, or beyond it
 */
export function buildTimeline(whole: RunRecord, finding: Finding): Timeline {
  const group = finding.about?.group;
  // A user's property may mean something else by a group.
  const isOfGroup = group !== undefined && whole.observations.some((one) => one.group !== 0);
  const record = isOfGroup ? ofGroup(whole, group) : whole;
  const conflict = conflictOf(record, finding);
  if (conflict.length === 0) return [];
  const causes = causesOf(record);
  const past = causalPast(causes, [
    ...conflict.map((one) => one.step),
    ...lastSteps(record, conflict, finding),
  ]);
  const subject = subjectOf(record, conflict, finding);
  const sources = { record, causes, past, conflict, subject };
  const commands = commandSteps(record, conflict);
  if (commands !== null)
    return inOrder(record, commands, faultsUntil(record, conflict.at(-1)!.step), noneDeciding);
  const inVain = standstill(sources, finding);
  const hasStates = record.states !== undefined;
  const conflicts = conflictCandidates(record, conflict, inVain.length > 0 || hasStates ? finding : null);
  const cited = [...didBefore(sources), ...conflicts, ...inVain];
  // Where all stand still, it does not matter what else clients do.
  const matters = ({ step }: Candidate): boolean =>
    inVain.length === 0 || record.steps.host[step]! < record.servers;
  // The messages of the built-in Raft have short words of their own, so its timelines need no more room.
  const isCore = record.log.step.length > 0;
  const isOwn = finding.detail?.kind === 'heard' && !isCore;
  const messages = heard(sources);
  // No rule knows the roles in a user's protocol. A crash of whoever sent a message may explain that message.
  const senders = isOwn ? [...conflict, ...messages].flatMap(({ step }) => senderOf(record, step) ?? []) : [];
  const deciding = decidingSteps(record, finding, conflict);
  const all = strongest([
    ...[...observed(sources, new Set(senders)), ...sentInVain(sources)].filter(matters),
    ...messages,
    ...followValue(sources, finding),
    ...(isOwn ? outOfOrder(sources) : []),
    ...since(sources),
    ...(isCore ? [...rareSteps(sources, [...cited, ...deciding.steps]), ...ignoredRequest(sources)] : []),
    ...timersBetween(sources),
    ...(isWaiting(conflict) && inVain.length === 0 ? refusedCandidacy(record, conflict.at(-1)!.step) : []),
  ]);
  const reported = [...cited, ...required(sources, deciding, cited, all)];
  const found = all.filter(({ step }) => !reported.some((one) => one.step === step));
  // Steps that belong to no host. They are always shown, and take their room from the others.
  const faults = faultSteps(sources, finding, deciding);
  if (hasStates) {
    const chosen = stateSteps(sources, finding, reported, found, faults.length);
    const timeline = inOrder(record, chosen, faults, deciding);
    const states = serverStates(record, lastStepOf(sources, finding));
    const from = record.stateSpan?.from ?? 0;
    const late = from > 0 && { statesFromUs: record.steps.at[from]! };
    return timeline.with(-1, { ...timeline.at(-1)!, states, ...late });
  }
  const before = reported.length + faults.length;
  const room = (isOwn ? ownStepsMax : timelineStepsMax) - before;
  const chosen = [...reported, ...choose(record, found, before, room)];
  const filled = [...chosen, ...near(sources, chosen)];
  return inOrder(record, filled, faults, deciding);
}

function rareSteps(sources: TimelineSources, shown: readonly { readonly step: number }[]): Candidate[] {
  const steps = shown.map(({ step }) => step);
  return turningPoints(sources, steps).map(({ step, observation, weight }) => ({
    step,
    weight,
    rule: 'entry',
    ...sentence(sources.record, step, observation, 'entry'),
  }));
}

/** The deciding steps that the evidence lacks. They keep the words that other rules have found for them. */
function required(
  { record, subject }: TimelineSources,
  { steps }: Deciding,
  cited: readonly Candidate[],
  found: readonly Candidate[],
): Candidate[] {
  return firstOfEach(steps, ({ step }) => step)
    .filter(({ step }) => !cited.some((one) => one.step === step))
    .map((one) =>
      decidingCandidate(
        record,
        subject,
        one,
        found.find(({ step }) => step === one.step),
      ),
    );
}

/**
 * The last steps of the servers of the conflict, if the run ended with the violation. Their state at that
 * time belongs to the conflict, even if no message had reported it.
 */
function lastSteps(record: RunRecord, conflict: readonly ConflictStep[], finding: Finding): number[] {
  const { steps, servers } = record;
  const last = conflict.at(-1)!.step;
  if (steps.seq[last] !== finding.seq) return [];
  const hosts = new Set(conflict.map(({ step }) => steps.host[step]!).filter((host) => host < servers));
  const found: number[] = [];
  for (let step = last; step >= 0 && hosts.size > 0; step -= 1)
    if (hosts.delete(steps.host[step]!)) found.push(step);
  return found;
}

/** Whether the conflict is about an operation without an answer. */
function isWaiting(conflict: readonly ConflictStep[]): boolean {
  const last = conflict.findLast(({ observation }) => observation !== null);
  const { kind, outcome } = (last?.observation ?? {}) as { kind?: unknown; outcome?: unknown };
  return kind === 'invoked' || (kind === 'completed' && outcome === 'info');
}

/**
 * Earlier transitions of the object in the last step of the conflict, for example the arrival that tripped
 * the barrier.
 */
function didBefore({ record, conflict, subject }: TimelineSources): Candidate[] {
  const { step, observation: reported } = conflict.at(-1)!;
  const observed = observationsOf(record, step).map(({ observation }) => observation);
  return observed
    .slice(0, Math.max(0, reported === null ? 0 : observed.indexOf(reported)))
    .flatMap((observation) => {
      const weighed = weigh(observation, true, subject);
      if (weighed?.rule !== 'object') return [];
      return [{ ...weighed, step, text: formatObservation(observation, record) }];
    })
    .slice(-didBeforeMax);
}

const didBeforeMax = 2;

/**
 * The steps of the conflict. If there are too many, the first one and the last ones.
 * @param stuck the finding, if it is about a group that made no more progress
 */
function conflictCandidates(
  record: RunRecord,
  conflict: readonly ConflictStep[],
  stuck: Finding | null,
): Candidate[] {
  const [first, ...rest] = conflict;
  const kept = first === undefined ? [] : [first, ...rest.slice(-(ruleMax.conflict - 1))];
  return kept.map((one) => ({
    step: one.step,
    rule: 'conflict',
    weight: 100,
    ...conflictWords(record, one, stuck),
  }));
}

/** The text of the finding if it has its own for this evidence, otherwise that of the observation. */
function conflictWords(
  record: RunRecord,
  { step, evidence, observation }: ConflictStep,
  stuck: Finding | null,
): StepWords {
  if (observation === null) {
    if (evidence?.at === record.steps.at[step]) return { text: evidence!.text };
    // The evidence of a standstill is later than the host's last step.
    return stuck === null || evidence === null ? eventWords(record, step) : { text: evidence.text };
  }
  const by = deciders(record, step, observation);
  if (evidence === null)
    return observationWords(record, step, observation, formatObservation(observation, record) + by);
  if (evidence.operation !== undefined && evidence.observation === undefined)
    return operationWords(record, step, observation, evidence);
  if (evidence.text !== describe(observation)) return { text: evidence.text + by };
  return observationWords(record, step, observation, formatObservation(observation, record) + by);
}

/** Adds the arrow of the response if the observation is the successful end of a client's operation. */
function observationWords(
  record: RunRecord,
  step: number,
  observation: Observation,
  text: string,
): StepWords {
  if (!isSuccess(observation)) return { text };
  return withResponse(record, step, text, responseWords((observation as { value?: unknown }).value));
}

function isSuccess(observation: Observation): boolean {
  return observation.kind === 'completed' && (observation as { outcome?: unknown }).outcome === 'ok';
}

function withResponse(record: RunRecord, step: number, text: string, response: string): StepWords {
  const from = senderOf(record, step);
  if (from === undefined) return { text };
  return { text, arrow: { from, to: record.steps.host[step]!, kind: 'response', text: response } };
}

/** A request or an answer of a client. The finding describes successful answers. */
function operationWords(
  record: RunRecord,
  step: number,
  observation: Observation,
  { text }: Evidence,
): StepWords {
  return isSuccess(observation)
    ? withResponse(record, step, `got the response: ${text}`, text)
    : { text: observationText(record, step, observation) };
}

/**
 * Applies the rules about observations. Every replica reports the same entries and transitions, and only
 * the first report counts, besides what the hosts of the evidence do with their logs.
 * @param senders further hosts that count as those of the conflict do
 */
function observed(
  { record, causes, past, conflict, subject }: TimelineSources,
  senders: ReadonlySet<number>,
): Candidate[] {
  const { steps, observations } = record;
  const from = steps.at[conflict[0]!.step]!;
  const last = steps.host[conflict.at(-1)!.step]!;
  const citedHosts = new Set(conflict.map(({ step }) => steps.host[step]!));
  const first = new Set<string>();
  const found: Candidate[] = [];
  const leaders = new Map<number, Candidate>();
  const changes: Candidate[] = [];
  let granted: Candidate | null = null;
  for (const { step, observation } of observations) {
    if (past[step] !== 1) continue;
    const mine = subject.hosts.has(steps.host[step]!) || senders.has(steps.host[step]!);
    const weighed = weigh(observation, mine, subject);
    // The first boot of a host does not matter.
    if (weighed === null || (observation.kind === 'started' && causes.previous[step]! < 0)) continue;
    if (weighed.rule === 'object' || weighed.rule === 'entry') {
      const same = JSON.stringify(observation);
      if (first.has(same) && (weighed.rule === 'object' || !citedHosts.has(steps.host[step]!))) continue;
      first.add(same);
    }
    const { rule } = weighed;
    const beforeUs = from - steps.at[step]!;
    const weight =
      weighed.weight - faded(observation, steps.host[step] === last ? beforeUs : Math.max(0, beforeUs));
    const candidate = { rule, weight, step, ...sentence(record, step, observation, rule) };
    if (observation.kind === 'leaderElected') {
      leaders.set(anybody, candidate);
      if (mine) leaders.set(steps.host[step]!, candidate);
    }
    if (changesOwner.test(observation.kind) && weighed.rule === 'object') changes.push(candidate);
    if (observation.kind === 'lockGranted' && weighed.rule === 'object') granted = candidate;
    found.push(candidate);
  }
  return [
    ...found,
    ...changes.slice(-changesMax).map((one, i) => raised(one, 78 + i)),
    // The last grant shows the holder.
    ...(granted === null ? [] : [raised(granted, 90)]),
    ...[...leaders].map(([host, one]) => raised(one, host === anybody ? 67 : 60)),
  ];
}

/**
 * Transitions that change the holder of a lock or the generation of a barrier. The last ones before the
 * conflict show the state that it is about.
 */
const changesOwner = /^(lock(Granted|Freed)|barrier(Tripped|Broken|Moved))$/;
/** Two, because the last one may belong to the conflict itself. */
const changesMax = 2;

/** The key for the last leader on any host, in a table by host. */
const anybody = -1;

function raised(candidate: Candidate, weight: number): Candidate {
  return { ...candidate, weight: Math.max(candidate.weight, weight) };
}

/** An observation in words, with the message that caused it. */
function sentence(record: RunRecord, step: number, observation: Observation, rule: TimelineRule): StepWords {
  const { steps, messages } = record;
  if (strikes.has(observation.kind)) return { text: strikeText(record, step) };
  const text = observationText(record, step, observation);
  if (observation.kind === 'started') return { text, namesInput: true };
  const message = steps.message[step]!;
  const leading = (observation as { leading?: unknown }).leading === true;
  if (message < 0 || leading || (rule !== 'entry' && rule !== 'election'))
    return observationWords(record, step, observation, text);
  const sender = hostName(steps.host[messages.step[message]!]!, record);
  return { text: `${text}, on ${messages.label[message]!} from ${sender}`, action: text };
}

function strongest(found: readonly Candidate[]): Candidate[] {
  const byStep = new Map<number, Candidate>();
  for (const one of found) {
    const known = byStep.get(one.step);
    if (known === undefined || one.weight > known.weight) byStep.set(one.step, one);
  }
  return [...byStep.values()];
}

/**
 * Chooses the steps with the greatest weights, and the latest of equal ones. Each rule has a maximum. Steps
 * that matter little only fill a timeline up to five.
 * @param reported the number of steps that the timeline has already
 */
function choose(
  record: RunRecord,
  candidates: readonly Candidate[],
  reported: number,
  room: number,
): Candidate[] {
  const chosen: Candidate[] = [];
  const used = new Map<TimelineRule, number>();
  const said = new Set<string>();
  for (const one of [...candidates].sort((a, b) => b.weight - a.weight || b.step - a.step)) {
    if (chosen.length >= room) break;
    if (one.weight < weightMin && reported + chosen.length >= timelineStepsMin) break;
    const before = used.get(one.rule) ?? 0;
    // A repeated text says nothing new, for example a write that was refused twenty times.
    const words = `${record.steps.host[one.step]!} ${one.text}`;
    if (before >= ruleMax[one.rule] || said.has(words)) continue;
    used.set(one.rule, before + 1);
    said.add(words);
    chosen.push(one);
  }
  return chosen;
}

/** The rule `near`: fills a timeline up to five steps. */
function near({ record, past, conflict }: TimelineSources, chosen: readonly Candidate[]): Candidate[] {
  const { steps, messages } = record;
  const missing = timelineStepsMin - chosen.length;
  if (missing <= 0) return [];
  const taken = new Set(chosen.map((one) => one.step));
  const found: Candidate[] = [];
  for (const quiet of [false, true]) {
    for (let step = conflict.at(-1)!.step; step >= 0 && found.length < missing; step -= 1) {
      if (past[step] !== 1 || taken.has(step)) continue;
      const message = steps.message[step]!;
      if (!quiet && (message < 0 || isRoutine(messages.label[message]!))) continue;
      taken.add(step);
      found.push({ rule: 'near', weight: 0, step, ...eventWords(record, step) });
    }
  }
  return found;
}

/** A scenario in rounds has no other faults. */
function faultSteps(
  sources: TimelineSources,
  finding: Finding,
  deciding: Deciding,
): readonly TimelineFault[] {
  const { record } = sources;
  const until = lastStepOf(sources, finding);
  if (hasRounds(record)) return roundsUntil(record, until);
  return record.states === undefined ? faultsInForce(sources, finding, deciding) : faultsUntil(record, until);
}

/**
 * The last faults in force around the conflict, if possible those that affect its hosts. Crashes are steps of
 * their hosts already.
 */
function faultsInForce(
  { record, conflict, subject }: TimelineSources,
  { lastsToEnd, at }: Finding,
  deciding: Deciding,
): TimelineFault[] {
  const { steps, faults } = record;
  const from = steps.at[conflict[0]!.step]!;
  const until = lastsToEnd === true ? at : steps.at[conflict.at(-1)!.step]!;
  const isStep = (seq: number): boolean =>
    steps.seq[countWhile(steps.seq.length, (step) => steps.seq[step]! < seq)] === seq;
  const around = faults.filter(
    (fault) => fault.fromUs <= until && fault.toUs >= Math.min(from, until - faultLingersUs),
  );
  // No step after the conflict is shown, so a later fault needs a step of its own.
  const outside = around.filter(({ seq }) => !isStep(seq) || seq > steps.seq[conflict.at(-1)!.step]!);
  const concerned = outside.filter((fault) => fault.hosts.some((one) => subject.hosts.has(one)));
  const last = (concerned.length > 0 ? concerned : outside).slice(-ruleMax.fault);
  return faults
    .filter((fault) => last.includes(fault) || (deciding.faults.has(fault.seq) && !isStep(fault.seq)))
    .map(({ fault, hosts, seq, fromUs }) => ({
      seq,
      at: fromUs,
      text: `A fault began: ${faultOnHosts(fault, hosts, record)}`,
    }));
}

/** A shrunk run has fewer, so it shows all its faults. */
const faultsMax = 12;

/** The faults that began before this step, however early, because a state remembers them. */
function faultsUntil(record: RunRecord, until: number): TimelineFault[] {
  const { steps, faults } = record;
  const ofSteps = new Set(steps.seq);
  return faults
    .filter(({ seq }) => seq < steps.seq[until]! && !ofSteps.has(seq))
    .slice(-faultsMax)
    .map(({ fault, hosts, seq, fromUs, toUs }) => {
      const end = toUs < steps.at[until]! ? `, until ${instant(toUs)}` : '';
      return { seq, at: fromUs, text: `A fault began: ${faultOnHosts(fault, hosts, record)}${end}` };
    });
}

interface TimelineFault {
  readonly seq: number;
  readonly at: number;
  readonly text: string;
}

function inOrder(
  record: RunRecord,
  chosen: readonly Candidate[],
  faults: readonly TimelineFault[],
  deciding: Deciding,
): Timeline {
  const { steps, messages } = record;
  const reported = chosen.map((one) => {
    // A step may have several sentences, and only its last one says what the step handled or sent.
    const isLast = chosen.findLast(({ step }) => step === one.step) === one;
    const candidate = isLast ? withRoles(record, one, deciding.steps) : one;
    const { step, text, rule } = candidate;
    const node = steps.host[step]!;
    const message = steps.message[step]!;
    const sent = messages.step[message];
    const arrow = arrowOf(record, candidate);
    return {
      seq: steps.seq[step]!,
      at: steps.at[step]!,
      node,
      text: plain(text),
      rule,
      ...(sent !== undefined && {
        message: { from: steps.host[sent]!, label: messages.label[message]!, seq: steps.seq[sent]! },
      }),
      ...(arrow !== undefined && { arrow }),
      ...(candidate.isRequired && { isRequired: true as const }),
      ...(candidate.isMinor === true && { isMinor: true as const }),
    };
  });
  const outside = faults.map((fault) => ({
    ...fault,
    text: plain(fault.text),
    node: null,
    rule: 'fault' as const,
    ...(deciding.faults.has(fault.seq) && { isRequired: true as const }),
  }));
  return [...reported, ...outside]
    .sort((a, b) => a.seq - b.seq || (a.node ?? -1) - (b.node ?? -1))
    .map((one, i) => ({ number: i + 1, ...one }));
}

/**
 * A step that describes no message still gets an arrow if a message caused it, which then reads
 * `append → appended entry 8`. Messages on a connection are steps of their own.
 */
function arrowOf(record: RunRecord, { step, text, arrow, action = text }: Candidate): StepArrow | undefined {
  if (arrow !== undefined) return { ...arrow, text: plain(arrow.text) };
  const from = senderOf(record, step);
  if (from === undefined || record.traits?.hasConnections === true) return undefined;
  const { steps, messages } = record;
  const label = messages.label[steps.message[step]!]!;
  return { from, to: steps.host[step]!, kind: 'request', text: `${label} → ${plain(action)}` };
}

function plain(text: string): string {
  return ellipsized(oneLine(text).replaceAll(/\s+/g, ' '), stepTextMax);
}
