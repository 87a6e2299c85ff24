/**
 * Chooses the steps of a timeline if the processes of a user's protocol have `describe()`. The faulty step is
 * often long before the violation, and on another host, so all changes of all servers compete.
 */
import { countWhile } from '../../../core/text/count-while.ts';
import { valuesMax } from '../../../core/text/left-out.ts';
import type { Finding } from '../../../properties/finding.ts';
import { hostSpans } from '../../../properties/run/host-states.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { exact } from '../../words/figures.ts';
import { observationText } from '../../words/step-words.ts';
import type { TimelineSources } from '../conflict.ts';
import type { Candidate } from '../rules.ts';
import { timelineStepsMin, type ServerState } from '../step.ts';
import { ChangeWords, stateWords } from './change-words.ts';
import { changesIn, statesUntil } from './changes.ts';
import type { StateChange } from './differences.ts';
import { withoutRestless } from './restless.ts';
import { unanswered } from './unanswered.ts';
import { essential, weightsOf } from './weights.ts';

const stepsMax = 25;
/** Essential steps are shown even beyond `stepsMax`. Only a run that was not shrunk has more of them. */
const essentialMax = 24;
/** However many steps are essential, some must show how the state came about. */
const ordinaryMin = 8;
const outagesMax = 16;
const contextMax = 4;
const lostMax = 2;

/** A host's own observations of faults. A restart is a change of its state. */
const outageKinds = new Set(['crashed', 'threw', 'paused', 'resumed']);

/** The last step before the violation. A record may go on after it. */
export function lastStepOf({ record, conflict }: TimelineSources, finding: Finding): number {
  const { seq, at } = record.steps;
  const { step: last, observation } = conflict.at(-1)!;
  if (observation !== null && finding.lastsToEnd !== true && finding.evidence.length > 0) return last;
  return countWhile(seq.length, (step) => seq[step]! <= finding.seq && at[step]! <= finding.at) - 1;
}

/**
 * @param reported the steps that the finding rests on
 * @param found what the rules for protocols without states would choose from
 * @param faults the number of steps that faults add
 */
export function stateSteps(
  sources: TimelineSources,
  finding: Finding,
  reported: readonly Candidate[],
  found: readonly Candidate[],
  faults: number,
): Candidate[] {
  const { record } = sources;
  const until = lastStepOf(sources, finding);
  const changes = withoutRestless(record, changesIn(record, until), until).filter(
    ({ host }) => host < record.servers,
  );
  const weights = weightsOf(changes, finding);
  const ranked = changes
    .map((change, i) => ({ change, weight: weights[i]! }))
    .sort((a, b) => b.weight - a.weight);
  const isStuck = finding.property === 'progress' || finding.lastsToEnd === true;
  const waiting = isStuck ? unanswered(sources, changes, until) : [];
  const cited = reported.map((one) => (one.rule === 'message' ? withStateOfResponder(record, one) : one));
  const others = [...cited, ...outages(record, until), ...waiting, ...context(sources, found, changes)];
  const essentials = ranked.filter(({ weight }) => weight >= essential).slice(0, essentialMax);
  const room = Math.max(ordinaryMin, stepsMax - faults - others.length - essentials.length);
  const chosen = new Set([
    ...essentials,
    ...ranked.filter(({ weight }) => weight < essential).slice(0, room),
  ]);
  const byStep = new Map(others.toReversed().map((one) => [one.step, one]));
  const words = new ChangeWords(record);
  for (const one of ranked) {
    const { step, isRestart } = one.change;
    const other = byStep.get(step);
    if (!chosen.has(one) && other === undefined) continue;
    const weight = Math.max(one.weight, other?.weight ?? 0);
    const change = { step, weight, ...words.of(one.change) };
    // Other rules name the input of a step, which the change does, too.
    const saysMore = other !== undefined && other.namesInput !== true;
    const text = saysMore ? `${change.text}; ${other.text}` : change.text;
    byStep.set(step, { ...other, ...change, text, rule: other?.rule ?? (isRestart ? 'host' : 'object') });
  }
  const missing = Math.max(0, timelineStepsMin - byStep.size - faults);
  const filling = found.filter(({ step }) => !byStep.has(step)).sort((a, b) => b.weight - a.weight);
  return [...byStep.values(), ...filling.slice(0, missing)].map((one) => ({
    ...one,
    isMinor: one.weight < essential,
  }));
}

function outages(record: RunRecord, until: number): Candidate[] {
  return record.observations
    .filter(({ step, observation }) => step <= until && outageKinds.has(observation.kind))
    .slice(-outagesMax)
    .map(({ step, observation }) => ({
      step,
      rule: 'host',
      weight: essential,
      text: observationText(record, step, observation),
    }));
}

/** What no change shows: the operations of the conflict, who caused its steps, and lost messages. */
function context(
  { record, causes, conflict }: TimelineSources,
  found: readonly Candidate[],
  changes: readonly StateChange[],
): Candidate[] {
  // A change names its message itself.
  const unchanged = conflict.filter(({ step }) => !changes.some((change) => change.step === step));
  const senders = new Set(unchanged.map(({ step }) => causes.sender[step]));
  const best = found.toSorted((a, b) => b.weight - a.weight || b.step - a.step);
  const related = best.filter(
    ({ step, rule }) =>
      senders.has(step) || (rule === 'operation' && record.steps.host[step]! >= record.servers),
  );
  return [
    ...related.slice(0, contextMax).map((one) => withStateOfResponder(record, one)),
    ...best.filter(({ arrow }) => arrow?.kind === 'lost').slice(0, lostMax),
  ];
}

/** A stale read changes nothing. What was wrong is the state in which the server responded. */
function withStateOfResponder(record: RunRecord, one: Candidate): Candidate {
  if (one.arrow === undefined || one.arrow.to < record.servers) return one;
  if (one.step < (record.stateSpan?.from ?? 0)) return one;
  const state = statesUntil(record, one.step).findLast(({ host }) => host === record.steps.host[one.step]);
  return state === undefined || state.step === one.step
    ? one
    : { ...one, text: `${one.text}; its state: ${stateWords(state.fields)}` };
}

/** The state of each server after this step. One that is down has the last state that it had. */
export function serverStates(record: RunRecord, until: number): ServerState[] {
  const last = new Map(statesUntil(record, until).map((state) => [state.host, state]));
  const observations = record.observations.filter(({ step }) => step <= until);
  const open = hostSpans({ ...record, observations }).filter(({ toUs }) => toUs > record.untilUs);
  return Array.from({ length: record.servers }, (_, node) => {
    const { fields, isCut = false } = last.get(node) ?? {};
    const limit = isCut ? ` (only the last ${exact(valuesMax)} values of a field are recorded)` : '';
    const state = fields === undefined ? 'unknown' : stateWords(fields) + limit;
    const what = open.find(({ host }) => host === node)?.what;
    if (what === 'crashed') return { node, text: `down; its last state: ${state}` };
    return { node, text: what === 'paused' ? `paused; ${state}` : state };
  });
}
