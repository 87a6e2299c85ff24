/**
 * The shards of a campaign added up: the same hash and counts as of one run. What does not belong together is
 * refused by the names of its files, since a sum over half of the seeds, or over two versions of the code,
 * would be a verdict on nothing.
 */
import { exact } from '../words/figures.ts';
import { ignoredIn } from './counts/counters.ts';
import { dropRepeatedWarnings } from './findings.ts';
import { fromRunDocument } from './json.ts';
import type { RunDocument } from './result.ts';
import { skippedSeedsOf } from './selection.ts';
import {
  addSkippedSeeds,
  addTally,
  campaignHash,
  emptyTally,
  type CampaignTally,
  type ScenarioTally,
} from './tally.ts';
import { verdictOf, type Verdict } from './verdict.ts';
import { sections } from '../layer.ts';

/** A result document, and what it is called in what is said of it: the path of its file. */
export interface NamedResult {
  readonly name: string;
  readonly document: RunDocument;
}

export type ShardErrorCode =
  | 'BAD_RESULT'
  | 'SHARD_OTHER_COMMIT'
  | 'SHARD_OTHER_CONFIGURATION'
  | 'SHARD_OVERLAP'
  | 'SHARD_MISSING';

/** Thrown for results that cannot be added up; `next` is what to do about it. */
export class ShardError extends Error {
  readonly code: ShardErrorCode;
  readonly next: string;
  constructor(code: ShardErrorCode, message: string, next: string) {
    super(message);
    this.name = 'ShardError';
    this.code = code;
    this.next = next;
  }
}

interface Part {
  readonly name: string;
  readonly document: RunDocument;
  readonly campaign: CampaignTally;
}

/**
 * Adds up all shards of a campaign; of one that was not sharded, the single result. Order does not matter.
 * Virtual time, events, seeds, violations and hash are those of one run; wall time is that of the longest
 * shard, workers are summed.
 * @throws ShardError BAD_RESULT: none, or a document that contradicts itself; SHARD_OTHER_COMMIT,
 *   SHARD_OTHER_CONFIGURATION: not from one campaign; SHARD_OVERLAP: a shard is there twice; SHARD_MISSING:
 *   one is not there.
 */
export function mergeShards(results: readonly NamedResult[]): CampaignTally {
  const [first] = results;
  if (first === undefined) throw new ShardError('BAD_RESULT', 'there is no result to add up.', tryShards(2));
  const parts = results.map(open);
  for (const other of results) assertSameCampaign(first, other);
  assertEachOnce(parts);
  parts.sort((a, b) => a.document.shard.index - b.document.shard.index);
  return add(parts.map((part) => part.campaign));
}

const tryShards = (of: number, first = 1): string =>
  `npx stormglass run … --shard ${first}/${of} --out DIR, and so on; then npx stormglass report DIR…`;

/** The campaign of a document, once its parts were found to add up to what it says of itself. */
function open({ name, document }: NamedResult): Part {
  const again = 'run that shard again; a result is not to be edited';
  const bad = (what: string): ShardError =>
    new ShardError('BAD_RESULT', `${name} contradicts itself: ${what}.`, again);
  let campaign: CampaignTally;
  try {
    campaign = fromRunDocument(document);
  } catch (error) {
    throw bad((error as Error).message);
  }
  const { shard, first, seeds } = document;
  if (shard.index > shard.of) throw bad(`it is shard ${shard.index} of ${shard.of}`);
  const planned = Math.ceil((seeds - (shard.index - 1)) / shard.of);
  // If one scenario takes as many seeds as it needs, the others keep their number.
  const hasOwnCounts = campaign.scenarios.some(({ about }) => about.traits?.hasOwnSeedCount);
  for (const tally of campaign.scenarios) {
    // A test says for itself which seeds it runs.
    if (tally.about.test !== undefined) continue;
    const dealt = tally.planned + skippedSeedsOf(tally);
    if (
      (hasOwnCounts ? dealt > planned : dealt !== planned) ||
      tally.firstSeed !== first + shard.index - 1 ||
      tally.seeds > planned
    ) {
      throw bad(`the seeds of ${tally.about.name} are not those of its shard`);
    }
  }
  const hash = campaignHash(campaign);
  if (hash !== document.hash) throw bad(`its hash is ${document.hash}, its scenarios add up to ${hash}`);
  const verdict = verdictOf(campaign);
  // Whether the runs have tested enough is decided anew, so only a failure must agree.
  const withoutFailure: readonly Verdict[] = ['held', 'coverage-not-met', 'undecided'];
  if (
    verdict !== document.verdict &&
    ![verdict, document.verdict].every((one) => withoutFailure.includes(one))
  )
    throw bad(`its verdict is ${document.verdict}, its scenarios say ${verdict}`);
  return { name, document, campaign };
}

function assertSameCampaign(one: NamedResult, other: NamedResult): void {
  const [a, b] = [one.document, other.document];
  const from = (document: RunDocument): string => `commit ${document.commit} of version ${document.version}`;
  if (a.commit !== b.commit || a.version !== b.version) {
    throw new ShardError(
      'SHARD_OTHER_COMMIT',
      `${one.name} was run at ${from(a)}, ${other.name} at ${from(b)}.`,
      'run all shards at one commit, and give each run a folder of its own',
    );
  }
  const difference = configurationDifference(a, b);
  if (difference === null) return;
  throw new ShardError(
    'SHARD_OTHER_CONFIGURATION',
    `${one.name} and ${other.name} are not of one campaign: ${difference}.`,
    'run all shards with the same scenarios, --seeds, --first and files; only the i of --shard i/n differs',
  );
}

/** The difference between two documents that should be of one campaign, in words; `null`: none. */
function configurationDifference(a: RunDocument, b: RunDocument): string | null {
  const range = ({ first, seeds, shard }: RunDocument): string =>
    `seeds ${first}–${first + seeds - 1} in ${exact(shard.of)} ${shard.of === 1 ? 'part' : 'parts'}`;
  if (range(a) !== range(b)) return `${range(a)}, and ${range(b)}`;
  const names = ({ scenarios }: RunDocument): string[] => scenarios.map((scenario) => scenario.name);
  const [ours, theirs] = [names(a), names(b)];
  const lone = ours.find((name) => !theirs.includes(name)) ?? theirs.find((name) => !ours.includes(name));
  if (lone !== undefined) return `only one of them ran ${lone}`;
  if (JSON.stringify(ours) !== JSON.stringify(theirs)) return 'their scenarios stand in another order';
  for (const [i, mine] of a.scenarios.entries()) {
    const other = b.scenarios[i]!;
    if (mine.digest !== other.digest)
      return `the code of ${mine.name} differs (${mine.digest}, ${other.digest})`;
    const [ignores, othersIgnore] = [mine, other].map(({ counters }) => JSON.stringify(ignoredIn(counters)));
    if (mine.seeds > 0 && other.seeds > 0 && ignores !== othersIgnore)
      return 'they ignore different findings';
    if (selected(mine) !== selected(other)) return `--changed has selected different tests of ${mine.name}`;
    if (demands(mine) !== demands(other))
      return `${mine.name} has different properties or coverage goals in them`;
  }
  return null;
}

function selected({ changed }: RunDocument['scenarios'][number]): string {
  return JSON.stringify(changed?.isAll === false ? changed.reasons : null);
}

function demands(scenario: RunDocument['scenarios'][number]): string {
  const { minSeeds, properties, assumptions, faults, optionalFaults = [] } = scenario;
  const goals = scenario.goalHits;
  // A fault that only the variation adds is listed only by the shards in which it occurred.
  const required = Object.keys(faults).filter((name) => !optionalFaults.includes(name));
  return JSON.stringify([minSeeds, properties, assumptions, required, optionalFaults, Object.keys(goals)]);
}

const namedMax = 8;

function assertEachOnce(parts: readonly Part[]): void {
  const of = parts[0]!.document.shard.of;
  const byIndex = new Map<number, string>();
  for (const { name, document } of parts) {
    const { index } = document.shard;
    const before = byIndex.get(index);
    if (before !== undefined) {
      throw new ShardError(
        'SHARD_OVERLAP',
        of === 1
          ? `${before} and ${name} are results of the same seeds.`
          : `${before} and ${name} are both shard ${index}/${of}.`,
        'give each result once',
      );
    }
    byIndex.set(index, name);
  }
  const missing = of - byIndex.size;
  if (missing === 0) return;
  // No list of all of them: how many there are is anybody's word.
  const first: number[] = [];
  for (let index = 1; index <= of && first.length < Math.min(missing, namedMax); index += 1)
    if (!byIndex.has(index)) first.push(index);
  const named = first.map((index) => `${index}/${of}`).join(', ');
  throw new ShardError(
    'SHARD_MISSING',
    `${missing === 1 ? 'shard' : 'shards'} ${named}${missing > namedMax ? ', …' : ''} ${missing === 1 ? 'is' : 'are'} missing; found ${[...byIndex.values()].join(', ')}.`,
    tryShards(of, first[0]),
  );
}

function add(campaigns: readonly CampaignTally[]): CampaignTally {
  const first = campaigns[0]!;
  const sum = (of: (campaign: CampaignTally) => number): number =>
    campaigns.reduce((total, campaign) => total + of(campaign), 0);
  return {
    ...first,
    node: [...new Set(campaigns.map((campaign) => campaign.node))].join(', '),
    workers: sum((campaign) => campaign.workers),
    shard: { index: 1, of: 1 },
    scenarios: first.scenarios.map(({ about }, i) =>
      addScenario(
        emptyTally(
          about,
          first.first,
          Math.min(
            first.seeds,
            sum(({ scenarios }) => dealtIn(scenarios[i]!)),
          ),
        ),
        campaigns.map((campaign) => campaign.scenarios[i]!),
      ),
    ),
    complete: campaigns.every((campaign) => campaign.complete),
    interrupted: campaigns.some((campaign) => campaign.interrupted),
    nondeterminism: campaigns.flatMap((campaign) => campaign.nondeterminism),
    failures: campaigns.flatMap((campaign) => campaign.failures),
    reproLost: campaigns.find((campaign) => campaign.reproLost !== null)?.reproLost ?? null,
    wallMs: Math.max(...campaigns.map((campaign) => campaign.wallMs)),
    // Only the first shard runs their repros.
    unseen: first.unseen?.filter(({ fingerprint }) =>
      campaigns.every(({ unseen }) => unseen?.some((one) => one.fingerprint === fingerprint)),
    ),
  };
}

function dealtIn(tally: ScenarioTally): number {
  // A test says for itself which seeds it runs.
  return tally.about.test === undefined ? tally.planned + skippedSeedsOf(tally) : Infinity;
}

function addScenario(into: ScenarioTally, tallies: readonly ScenarioTally[]): ScenarioTally {
  const part = tallies[0]?.part;
  if (part !== undefined && part !== 'shard') into.part = part;
  const changed = tallies[0]?.changed;
  if (changed !== undefined) into.changed = { ...changed, skippedSeeds: 0 };
  for (const tally of tallies) {
    addTally(into, tally);
    addSkippedSeeds(into, skippedSeedsOf(tally));
  }
  dropRepeatedWarnings(into);
  for (const section of sections) section.joinFindings?.(into);
  for (const seen of [into.violations, into.undecided]) seen.sort((a, b) => a.seed - b.seed);
  for (const { seeds } of into.kinds) seeds.sort((a, b) => a - b);
  return into;
}
