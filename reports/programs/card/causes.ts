/**
 * Merges the mistakes that a report card has found in a lock, so that one bug is one finding, although it
 * fails many runs. Two mistakes have one cause if the same command has destroyed a holder's key, or if their
 * faults were injected at neighbouring steps of the library. `reports/programs/card/identity.ts`
 * gives such mistakes a common fingerprint.
 *
 * A `ViolationKind` is a group of equal violations. It is *clear* if its run points to a command or a step. A
 * *sample*, which is a run with random faults, often does not.
 */
import { namesItsCause, witnesses, type Witness } from '../../../properties/programs/data/card.ts';
import type { ScenarioTally, ViolationKind } from '../../result/tally.ts';
import { joinedIdentity } from '../../result/tally.ts';
import { detailOf } from '../../../properties/finding.ts';

/** Call it when the kinds have their identities. It may be called again, after shards were added up. */
export function mergeCauses(tally: ScenarioTally): void {
  tally.kinds = byCause(tally.kinds).map((kinds) => merged(kinds, tally));
  if (tally.known !== undefined) tally.known = byCause(tally.known).map((kinds) => merged(kinds, tally));
}

type Cause = readonly [lead: ViolationKind, ...others: ViolationKind[]];

/** Groups the kinds by cause. Each group begins with its *lead*, the kind whose run explains it best. */
function byCause(kinds: readonly ViolationKind[]): readonly Cause[] {
  if (kinds.every(({ example }) => detailOf(example.finding, 'card')?.card === undefined))
    return kinds.map((kind) => [kind]);
  const sorted = kinds.toSorted(bestFirst);
  let causes: Cause[] = [];
  for (const kind of sorted.filter(isClear)) {
    const neighbours = causes.filter((cause) => cause.some((one) => isMatch(kind, one)));
    const [lead = kind, ...others] = [...neighbours.flat(), kind].sort(bestFirst);
    causes = [...causes.filter((cause) => !neighbours.includes(cause)), [lead, ...others]];
  }
  causes.sort(([a], [b]) => bestFirst(a, b));
  // An unclear sample may match several causes. It joins just one, so that it does not merge them.
  for (const kind of sorted.filter((one) => !isClear(one))) {
    const fitting = causes.filter((cause) => cause.some((one) => isMatch(kind, one)));
    const own = fitting.find(needsNoFault) ?? fitting[0];
    causes =
      own === undefined ? [...causes, [kind]] : causes.map((one) => (one === own ? [...own, kind] : one));
  }
  return causes;
}

function isClear({ example: { finding } }: ViolationKind): boolean {
  return finding.detail?.kind !== 'card' || namesItsCause(finding.detail.card);
}

/** A sample without faults names no command or step, but it does rule out all faults. */
function clarityOf(kind: ViolationKind): Witness | 'clear' | undefined {
  return isClear(kind) ? 'clear' : detailOf(kind.example.finding, 'card')?.card?.witness;
}

function needsNoFault(cause: Cause): boolean {
  return cause.some(
    ({ example: { finding } }) => detailOf(finding, 'card')?.card?.witness.startsWith('calm-') === true,
  );
}

function isMatch({ identity }: ViolationKind, other: ViolationKind): boolean {
  return identity?.matches.some((one) => other.identity?.fingerprints.includes(one)) === true;
}

function bestFirst({ example: a }: ViolationKind, { example: b }: ViolationKind): number {
  const [rankA = 0, rankB = 0] = [a, b].map(({ finding }) =>
    witnesses.indexOf(detailOf(finding, 'card')?.card?.witness ?? 'sample'),
  );
  return rankA - rankB || a.seed - b.seed;
}

/** The violations of the others get the id of the lead, because reports find a kind by that. */
function merged(kinds: Cause, tally: ScenarioTally): ViolationKind {
  const [lead] = kinds;
  if (kinds.length === 1) return lead;
  const ids = kinds.map(({ example }) => example.finding.id);
  const { id } = lead.example.finding;
  tally.violations = tally.violations.map((one) => (ids.includes(one.id) ? { ...one, id } : one));
  // The fingerprints of kinds that say less than the lead are left out. They match many causes, so another
  // finding, or a known one, would otherwise swallow this one.
  const naming = kinds.filter((one) => clarityOf(one) === clarityOf(lead));
  const seeds = [...new Set(kinds.flatMap((one) => one.seeds))].sort((a, b) => a - b);
  return { ...lead, seeds, identity: joinedIdentity(lead, naming) };
}
