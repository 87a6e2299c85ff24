/** Finds the beginning of an observation that a host repeats, and the message before it. */
import type { Observation } from '../../core/observe.ts';
import type { Causes } from '../../properties/run/causality.ts';
import { formatObservation } from '../words/observation-words.ts';
import { observationsOf, type RunRecord } from '../../properties/run/run-record.ts';
import type { TimelineSources } from './conflict.ts';
import { eventWords, isRoutine } from './messages.ts';
import type { Candidate } from './rules.ts';

/** A gap that is this many times longer than the usual one separates two series. */
const pauseMax = 5;
const lookBackMax = 20_000;

/** For each observation of the conflict that its host made several times in a row: the first time. */
export function since({ record, causes, conflict }: TimelineSources): Candidate[] {
  return conflict.flatMap(({ step, observation }) =>
    observation === null ? [] : beginning(record, causes, step, observation),
  );
}

function beginning(record: RunRecord, causes: Causes, of: number, observation: Observation): Candidate[] {
  const { steps, messages } = record;
  const same = JSON.stringify(observation);
  let first = of;
  let times = 1;
  let usual = Infinity;
  for (
    let step = causes.previous[of]!, looked = 0;
    step >= 0 && looked < lookBackMax;
    step = causes.previous[step]!
  ) {
    looked += 1;
    if (!observationsOf(record, step).some((one) => JSON.stringify(one.observation) === same)) {
      if (steps.at[first]! - steps.at[step]! > pauseMax * usual) break;
      continue;
    }
    const pause = steps.at[first]! - steps.at[step]!;
    if (pause > pauseMax * usual) break;
    usual = Math.min(usual, pause);
    first = step;
    times += 1;
  }
  if (times < 3) return [];
  const text = `${formatObservation(observation, record)}, and ${times - 1} times more since`;
  const found: Candidate[] = [{ rule: 'operation', weight: 78, step: first, text }];
  for (let step = causes.previous[first]!; step >= 0; step = causes.previous[step]!) {
    const message = steps.message[step]!;
    if (message < 0 || isRoutine(messages.label[message]!)) continue;
    found.push({ rule: 'message', weight: 74, step, ...eventWords(record, step) });
    break;
  }
  return found;
}
