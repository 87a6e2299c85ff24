/**
 * Makes the list of all that a scenario tries, the most promising first, and cuts it into parts for the
 * seeds.
 */
import { common, isAmong } from '../../../../properties/atomic/areas.ts';
import { nameOfPair, nameOfSingle } from '../../../../properties/atomic/findings.ts';
import type { Baseline, Kind, Sample } from '../requests/kinds.ts';
import { isSafe } from '../requests/kinds.ts';
import type { Settings } from '../options.ts';
import { mayShare, partnersOfOtherKind, partnersOfSameKind } from '../requests/partners.ts';
import { linksOf } from '../world/starts.ts';
import type { Case, Request, Subject } from '../trial.ts';

/** A seed starts the programs and makes the walk once, so it should have some hundred trials. */
const TRIALS_PER_SEED = 400;
/** A trial in a fresh world costs as much as so many cheap ones. */
const FRESH_COST = 12;
/** Two such requests race less often than two that add something. */
const IDEMPOTENT = /^(PUT|PATCH|DELETE) /;

/**
 * Most rules that a database does not enforce are about unique values and references (Bailis et al., Feral
 * Concurrency Control, SIGMOD 2015). So a route with itself goes first, and then these, in this order:
 * - `reference`: one removes the thing to which the body of the other refers.
 * - `removal`, `mutual`: each looks up what the other writes; one of them removes something, or none does.
 * - `check`: one looks up what the other writes.
 * - `update`: both only change the same area.
 */
type Conflict = 'reference' | 'removal' | 'mutual' | 'check' | 'update';

export function subjectsOf(baseline: Baseline, settings: Settings): readonly Subject[] {
  const kinds = baseline.kinds.filter(
    ({ name, instances }) => !settings.exceptsRoute(name, instances[0]!.request.call),
  );
  const tried = kinds.filter(({ samples }) => samples.length > 0);
  const partners = kinds.filter(
    ({ samples, instances }) => samples.length > 0 || !isSafe(instances[0]!.request),
  );
  const pairs = partners.flatMap((one, i) =>
    partners.slice(i + 1).flatMap((other) => {
      const conflict =
        one.samples.length + other.samples.length === 0 ? null : conflictOf(one, other, baseline);
      return conflict === null ? [] : [{ conflict, kinds: [one, other] as const }];
    }),
  );
  const pairsWith = (wanted: Conflict): readonly Subject[] =>
    pairs
      .filter(({ conflict }) => conflict === wanted)
      .flatMap(({ kinds: [one, other] }) => pairOf(one, other, baseline, settings));
  const twice = (some: readonly Kind[]): readonly Subject[] =>
    some.flatMap((kind) => pairOf(kind, kind, baseline, settings));
  const all = [
    ...twice(tried.filter(({ name }) => !IDEMPOTENT.test(name))),
    ...pairsWith('reference'),
    ...twice(tried.filter(({ name }) => IDEMPOTENT.test(name))),
    ...pairsWith('removal'),
    ...pairsWith('mutual'),
    ...tried.flatMap((kind) => singleOf(kind, baseline, settings)),
    ...pairsWith('check'),
    ...pairsWith('update'),
  ];
  return [...all.filter(({ usesMemory }) => !usesMemory), ...all.filter(({ usesMemory }) => usesMemory)];
}

/** Null: the order of the two cannot matter. */
function conflictOf(
  one: Kind,
  other: Kind,
  { roles: { read, incidental, queues }, kinds }: Baseline,
): Conflict | null {
  const meet = (used: readonly string[], { writes }: Kind): boolean =>
    common(writes, used).some(
      (area) => !incidental.includes(area) && !queues.includes(area) && isAmong(area, read),
    );
  const checks = [meet(one.lookups, other), meet(other.lookups, one)];
  const isReference = removesTargetOf(one, other, kinds) || removesTargetOf(other, one, kinds);
  if (checks.some(Boolean) && isReference) return 'reference';
  if (checks.every(Boolean)) return [one, other].some(removes) ? 'removal' : 'mutual';
  if (checks.some(Boolean)) return 'check';
  const sharesMemory = one.usesMemory && other.usesMemory;
  return sharesMemory || meet([...one.reads, ...one.writes], other) || meet(other.reads, one)
    ? 'update'
    : null;
}

function removes({ name }: Kind): boolean {
  return /delete|remove|archive|cancel|leave/i.test(name);
}

function removesTargetOf(remover: Kind, other: Kind, all: readonly Kind[]): boolean {
  const fieldsIn = ({ instances }: Kind, place: string): readonly string[] =>
    [...new Set(instances.flatMap(({ fields }) => [...fields.keys()]))].filter((name) =>
      name.startsWith(place),
    );
  const target = fieldsIn(remover, 'path').at(-1);
  return (
    removes(remover) &&
    target !== undefined &&
    fieldsIn(other, 'body').some(
      (name) => !other.unique.includes(name) && mayShare(remover, target, other, name, all),
    )
  );
}

function pairOf(one: Kind, other: Kind, baseline: Baseline, settings: Settings): readonly Subject[] {
  if (settings.exceptsPair(one.name, other.name)) return [];
  const { kinds } = baseline;
  const casesOf = (own: Kind, partner: Kind): readonly (readonly Case[])[] =>
    own.samples.map((sample) => {
      const partners =
        own === partner
          ? partnersOfSameKind(sample, own, kinds)
          : partnersOfOtherKind(sample, own, partner, kinds);
      return partners.map((request) => caseOf(sample, [request], [own, partner], baseline));
    });
  const bySample = one === other ? casesOf(one, one) : [...casesOf(one, other), ...casesOf(other, one)];
  // The first partner of each sample is the most promising one.
  const cases = bySample
    .flatMap((some) => some.map((one, rank) => ({ one, rank })))
    .sort((a, b) => a.rank - b.rank);
  return [
    {
      name: nameOfPair(one.name, other.name),
      cases: cases.map(({ one }) => one),
      usesMemory: one.usesMemory || other.usesMemory,
    },
  ];
}

/** A request with one write cannot be half done. */
function singleOf(kind: Kind, baseline: Baseline, settings: Settings): readonly Subject[] {
  const { name, samples, usual, usesMemory, writingSteps } = kind;
  if (writingSteps < 2 || settings.exceptsSingle(name, kind.instances[0]!.request.call, usual)) return [];
  // The client's own call must make the request, so that its retries count.
  const walked = samples.filter(({ start, request }) =>
    kind.instances.some(
      ({ position, request: own }) =>
        position.call === start.call && position.request === start.request && own.http === request.http,
    ),
  );
  const cases = walked
    .filter(({ refused }) => refused === undefined)
    .slice(0, 1)
    .map((sample) => caseOf(sample, [], [kind], baseline));
  // Without a case, the summary names it as unfinished.
  return [{ name: nameOfSingle(name), cases, usesMemory, usual }];
}

function caseOf(
  { start, request, expected }: Sample,
  others: readonly Request[],
  kinds: readonly Kind[],
  { ids }: Baseline,
): Case {
  const requests = [request, ...others];
  return {
    start,
    requests,
    expected,
    quietUs: Math.max(...kinds.map(({ quietUs }) => quietUs)),
    hasJobs: kinds.some(({ hasJobs }) => hasJobs),
    links: linksOf([...start.then, ...requests], ids, start.call + 1),
  };
}

/** The subjects of each seed. There is always one part, so that a seed shows what the walk does. */
export function partsOf(subjects: readonly Subject[]): readonly (readonly Subject[])[] {
  const parts: Subject[][] = [[]];
  let trials = 0;
  for (const subject of subjects) {
    const cost = costOf(subject);
    if (trials > 0 && trials + cost > TRIALS_PER_SEED) {
      parts.push([]);
      trials = 0;
    }
    parts.at(-1)!.push(subject);
    trials += cost;
  }
  return parts;
}

/** A case has two orders, and a few holds on one replica and on two. */
function costOf({ cases, usesMemory }: Subject): number {
  const TRIALS_PER_CASE = 6;
  return cases.length * TRIALS_PER_CASE * (usesMemory ? FRESH_COST : 1);
}
