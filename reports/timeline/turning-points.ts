/**
 * The last time that a replica has taken one of its rare paths, such as a snapshot or a change of members.
 * Mistakes are likelier there than in appending an entry, and their effect often shows much later, in an
 * entry that the rare step did not name.
 */
import type { ObservedStep } from '../../properties/run/run-record.ts';
import type { TimelineSources } from './conflict.ts';
import { weightMin } from './rules.ts';

const rareKinds: ReadonlySet<string> = new Set([
  'snapshotTaken',
  'snapshotRestored',
  'logTruncated',
  'membersChanged',
  'transferStarted',
  'transferGivenUp',
  'rejoined',
]);
/** The weights of such a step right before the violation. They fall with each second, to `weightMin`. */
const weights = { ofLastServer: 74, ofOthers: 56 };
const fadingPerSecond = 3;

/** @param shown the steps that the timeline has anyway. Only their hosts count */
export function turningPoints(
  { record, past, conflict }: TimelineSources,
  shown: readonly number[],
): (ObservedStep & { readonly weight: number })[] {
  const { steps, servers, observations } = record;
  const hosts = shown.toSorted((a, b) => a - b).map((step) => steps.host[step]!);
  const lastServer = hosts.findLast((host) => host < servers);
  const rare = observations.filter(
    ({ step, observation }) =>
      rareKinds.has(observation.kind) &&
      past[step] === 1 &&
      hosts.includes(steps.host[step]!) &&
      // The first members are no change.
      (observation as { since?: unknown }).since !== 0,
  );
  const lasts = new Map(rare.map((one) => [`${steps.host[one.step]} ${one.observation.kind}`, one]));
  return [...lasts.values()].map((one) => {
    const seconds = (steps.at[conflict.at(-1)!.step]! - steps.at[one.step]!) / 1_000_000;
    const fresh = steps.host[one.step] === lastServer ? weights.ofLastServer : weights.ofOthers;
    return { ...one, weight: Math.max(weightMin, fresh - fadingPerSecond * seconds) };
  });
}
