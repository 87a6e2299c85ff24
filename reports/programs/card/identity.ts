/**
 * Names the mistakes of a report card by their causes. `reports/programs/card/causes.ts` makes one finding of
 * those that match each other.
 *
 * A scripted run tries one fault at one command, so it knows the cause of its mistake. A *sample* is a run
 * with random callers, and with random faults unless it is *calm*. It may not know the cause, so its mistake
 * is matched with one that a script has found, and the same bug is not reported twice.
 */
import { cardProperties, type CardCause } from '../../../properties/programs/data/card.ts';
import type { Finding } from '../../../properties/finding.ts';
import type { Identity } from '../../result/tally.ts';
import type { Naming } from '../../migrations/fingerprints.ts';

export function namesOfCardMistake(
  finding: Finding,
  cause: CardCause,
  { scenario, digestOf, idOf }: Naming,
): Pick<Identity, 'fingerprints' | 'matches'> {
  const { property, rule = '', id = idOf(finding) } = finding;
  const named = (...parts: readonly string[]): string =>
    digestOf([scenario, property, rule, 'card', ...parts]);
  const { witness, harm, suspect, blocker, steps, isLate } = cause;
  if (harm !== undefined) {
    const own = [id, named('harm', harm)];
    return { fingerprints: own, matches: own };
  }
  // A sample with faults cannot tell its cause, so it matches any finding in which no command did harm.
  // The rules of progress differ in degree: once all permits have stayed taken, everybody waits.
  const ofAnyRule = (...parts: readonly string[]): string =>
    digestOf([scenario, property, property === cardProperties.progress ? '' : rule, 'card', ...parts]);
  const ofSamples = ofAnyRule('any');
  // Only a pause leaves all else as it is. So only its mistake can also be that of a sample without faults.
  const ofCalmSamples = named('calm', String(isLate));
  const own = [id, ...(steps ?? []).map((step) => named('step', step))];
  if (blocker !== undefined) {
    const traced = [...own, ofAnyRule('blocker', blocker)];
    return {
      fingerprints: [...traced, ofSamples, ofCalmSamples],
      matches: traced,
    };
  }
  const suspected = suspect === undefined ? [] : [named('harm', suspect)];
  const asSample = { sample: [ofSamples, ...suspected], 'calm-sample': [ofCalmSamples, ...suspected] };
  const isOfTiming = witness !== 'sample' && witness !== 'other-fault';
  // A stall that is traced to one of these steps has the same cause, even if this run could not trace it.
  const mayBlock =
    property === cardProperties.progress ? (steps ?? []).map((step) => ofAnyRule('blocker', step)) : [];
  return {
    fingerprints: [...own, ...mayBlock, ofSamples, ...(isOfTiming ? [ofCalmSamples] : [])],
    matches: [...own, ...(witness === 'sample' || witness === 'calm-sample' ? asSample[witness] : [])],
  };
}
