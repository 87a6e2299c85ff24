/** Proposes fixes for a race, such as a unique index or a row lock, from its statements and written rows. */
import { common } from '../../../../../properties/backends/atomic/areas.ts';
import type { Described } from '../../../../../properties/backends/atomic/findings.ts';
import {
  causedSteps,
  type Outcome,
  type OwnedStep,
} from '../../../../../properties/backends/atomic/outcome.ts';
import type { Race } from '../../../../../properties/backends/atomic/race.ts';
import { racingSteps } from '../../../../../properties/backends/atomic/racing-steps.ts';
import { areasIn, isInsert, isWrite, type Step } from '../../../../../properties/backends/atomic/steps.ts';
import { decidingLines } from '../../../../../properties/programs/requests/deciding-lines.ts';
import type { Fix, Fixes } from '../../../../../properties/programs/data/fixes.ts';
import { Plumbing } from '../../../../../properties/programs/requests/plumbing.ts';
import { firstOfEach } from '../../../../../properties/map-entries.ts';
import { serviceAt } from '../../../../../properties/programs/services/service-at.ts';
import {
  definitionOf,
  type IsConstant,
  type RowLock,
  type ServerFixes,
} from '../../../../../sim/programs/servers/index.ts';
import type { UniqueIndex } from '../../../../../sim/store.ts';
import type { TrialChecker } from '../../search/kind.ts';
import { isOutside, transactionOf } from './transactions.ts';
import { makesDuplicates, updatedField, type RaceChanges } from './written-rows.ts';
import { withTrialDetail } from '../../../../../properties/backends/details.ts';
import { detailOf } from '../../../../../properties/finding.ts';

/** The value of `Fix.change`. Without any field, it changes nothing. */
export interface Change {
  readonly index?: UniqueIndex & { readonly server: number };
  readonly locks?: readonly RowLock[];
}

interface RaceSteps {
  /** Those that the requests have caused while they overlapped. */
  readonly steps: readonly OwnedStep[];
  /** The two that decide the race. Null: no request was held. */
  readonly racing: readonly [OwnedStep, OwnedStep] | null;
  readonly changes: RaceChanges;
  readonly isConstant: IsConstant;
  fixesOf(server: number): ServerFixes | undefined;
}

/** A read, and a later write of the same request. */
type Pair = readonly [read: Step, write: Step];

/** Each candidate costs a world or two. */
const INDEXES_MAX = 3;
const LOCKS_MAX = 2;

const CONDITIONAL_WRITE =
  'The request checks data, and then changes it. The usual fix is a conditional write, which repeats the check, so that the request goes on only if the write has changed something. That needs a change of your code, so it was not tried.';

/** Adds the fixes to the finding of a race. @param constants as in `Operation` */
export function withFixes(
  described: Described,
  { orders }: Race,
  together: Outcome,
  constants: readonly string[],
  checker: TrialChecker,
): Described {
  const { violation } = described;
  const words =
    detailOf(violation, 'trial')?.trial?.requests.flatMap(({ text }) => text.split(/[^\w-]+/)) ?? [];
  const fixes = fixesFor({
    steps: causedSteps(together),
    racing: racingSteps(together, orders, checker.roles.queues),
    changes: { together: together.changes, orders: orders.map(({ changes }) => changes) },
    isConstant: (value) =>
      constants.includes(value) || (/^(true|false|t|f)$/.test(value) && !words.includes(value)),
    fixesOf: (server) => definitionOf(serviceAt(checker.hosts.services, server)?.kind ?? '')?.fixes,
  });
  return { ...described, violation: withTrialDetail(violation, { fixes }) };
}

/** @forTests */
export function fixesFor(race: RaceSteps): Fixes {
  const { steps, racing } = race;
  const held = racing?.[0].owner ?? 0;
  const own = steps.filter(({ owner }) => owner === held);
  const others = steps.filter(({ owner }) => owner !== held);
  const pair = racing?.[0].isLookup === true && isWrite(racing[1]) ? racing : null;
  const indexes = indexesOf(own, others, race);
  if (pair === null) return { facts: [], candidates: indexes };
  const locks = locksOf(pair, own, others, race);
  const [read] = pair;
  const facts = [...factsOf(pair, own, race), ...adviceForUpdate(read, own, race)];
  if (indexes.length === 0 || race.fixesOf(read.server)?.isCount(read) !== true)
    return { facts, candidates: [...indexes, ...locks] };
  // If every limit in the workload is 1, an index passes all trials, and still breaks a limit of 20.
  const caution =
    'The read counts rows, and a unique index allows only one. It fits only if your limit is 1.';
  return { facts: [caution, ...facts], candidates: [...locks, ...indexes] };
}

/** Empty: the request only adds rows, so there is no row whose write could have a condition. */
function adviceForUpdate(read: Step, own: readonly Step[], race: RaceSteps): readonly string[] {
  if (!changesWhatItFound(read, own)) return [];
  const fixes = race.fixesOf(read.server);
  const writes = own.filter((step) => common(step.writes, read.reads).length > 0);
  const words = writes.flatMap(({ text }) => text.match(/[\p{L}\d_]+/gu) ?? []);
  const isWritten = (field: string): boolean => words.includes(field.replace(/\..*/s, ''));
  const updated = updatedField(race.changes, common(areasIn(own, 'writes'), read.reads), isWritten);
  if (fixes === undefined || updated === null) return [CONDITIONAL_WRITE];
  const { table, field } = updated;
  return [
    `The request reads ${table} and later writes ${field} there, although the other request can change the data in between.`,
    ...fixes.lostUpdateAdvice(table, field),
  ];
}

/** Whether the request updates or removes what it has read, such as a token or a balance. */
function changesWhatItFound(read: Step, own: readonly Step[]): boolean {
  const changes = (step: Step): boolean =>
    (step.keys.length > 0 || !isInsert(step)) && common(step.writes, read.reads).length > 0;
  return read.to === 'database' && read.hasResult && own.slice(own.indexOf(read) + 1).some(changes);
}

function factsOf(pair: Pair, own: readonly Step[], race: RaceSteps): readonly string[] {
  const [read, write] = pair;
  const fixes = race.fixesOf(read.server);
  if (read.server !== write.server)
    return ['The read and the write go to different servers, so no transaction covers both.'];
  if (fixes?.rowLock === undefined) return [];
  const [readAt, writeAt] = placesOf(pair, race).map(at);
  const outside = [
    ...(isOutside(read, own) ? [`The read${readAt} runs outside the request's transaction.`] : []),
    ...(isOutside(write, own) ? [`The write${writeAt} runs outside the request's transaction.`] : []),
  ];
  const [ofRead, ofWrite] = pair.map((step) => transactionOf(step, own));
  if (ofRead === null) {
    const subject = ofWrite === null ? 'The read and the write are' : 'The read is';
    const lock = changesWhatItFound(read, own) ? 'FOR UPDATE alone' : 'FOR UPDATE';
    return [...outside, `${subject} in no transaction, so ${lock} cannot help.`];
  }
  if (ofRead !== ofWrite && outside.length === 0)
    return ['The transaction of the read does not include the write.'];
  if (fixes.rowLock(read, write) === null)
    return [...outside, `The read${readAt} returns no plain rows, so it cannot have FOR UPDATE.`];
  if (!read.hasResult) return [...outside, `The read${readAt} finds no row, so FOR UPDATE locks nothing.`];
  if (outside.length > 0 || read.facts.locks !== undefined) return outside;
  return ['The read and the write are in one transaction, but the read locks no row.'];
}

/** An index can only help if both requests write to its table, and have written one key into two rows. */
function indexesOf(own: readonly Step[], others: readonly Step[], race: RaceSteps): readonly Fix[] {
  const shared = common(areasIn(own, 'writes'), areasIn(others, 'writes'));
  const isDeciding = ([read]: Pair): number => Number(read === race.racing?.[0]);
  const indexes = [...pairsIn(own), ...pairsIn(others)]
    .filter(([read, write]) => common(common(write.writes, shared), read.reads).length > 0)
    .sort((a, b) => isDeciding(b) - isDeciding(a))
    .flatMap(([read, write]) => {
      const found = race.fixesOf(read.server)?.uniqueIndexes(read, write, race.isConstant) ?? [];
      return found
        .filter((index) => makesDuplicates(race.changes, index))
        .map((index) => ({ ...index, server: read.server }));
    });
  return firstOfEach(indexes, ({ label }) => label)
    .slice(0, INDEXES_MAX)
    .map((index) => ({
      kind: 'unique-index',
      name: `a unique index on ${index.label}`,
      rule: index.rule,
      statements: [{ text: index.statement }],
      verdict: 'untried',
      change: { index } satisfies Change,
    }));
}

/** An upsert is both a read and a write. */
function pairsIn(steps: readonly Step[]): readonly Pair[] {
  return steps.flatMap((read, i) => {
    const writes = read.isLookup ? steps.slice(i + 1).filter(isWrite) : read.canStop ? [read] : [];
    return writes.map((write): Pair => [read, write]);
  });
}

/**
 * Locks the deciding read, or an earlier one of its transaction, such as that of a parent row. A lock only
 * stops another lock, so the other request's first read of that table gets one, too.
 */
function locksOf(pair: Pair, own: readonly Step[], others: readonly Step[], race: RaceSteps): readonly Fix[] {
  const [deciding, write] = pair;
  const lockOf = ([read, later]: Pair, steps: readonly Step[]): RowLock | null =>
    read.isLookup && read.hasResult && read.facts.locks === undefined && transactionOf(read, steps) !== null
      ? (race.fixesOf(read.server)?.rowLock?.(read, later) ?? null)
      : null;
  const locked = (pairs: readonly Pair[], steps: readonly Step[]): { pair: Pair; lock: RowLock }[] =>
    pairs.flatMap((candidate) => {
      const lock = lockOf(candidate, steps);
      return lock === null ? [] : [{ pair: candidate, lock }];
    });
  const reads = own
    .slice(0, own.indexOf(deciding) + 1)
    .filter((read) => transactionOf(read, own) === transactionOf(deciding, own))
    .map((read): Pair => [read, write]);
  const tableOf = ([{ facts }]: Pair): string | undefined => facts.touches?.[0]?.name;
  const theirs = locked(pairsIn(others), others);
  return firstOfEach(locked(reads, own).toReversed(), ({ lock }) => lock.shape)
    .slice(0, LOCKS_MAX)
    .map((first) => {
      const second =
        theirs.find(({ lock }) => lock.shape === first.lock.shape) ??
        theirs.find((candidate) => tableOf(candidate.pair) === tableOf(first.pair));
      const both = second === undefined ? [first] : [first, second];
      const statements = firstOfEach(
        both.map((candidate) => ({
          text: candidate.lock.statement,
          place: placesOf(candidate.pair, race)[0] || undefined,
        })),
        ({ text, place }) => place ?? text,
      );
      const places = statements.flatMap(({ place }) => place ?? []).join(' and ');
      return {
        kind: 'row-lock',
        name: `FOR UPDATE on the ${statements.length === 1 ? 'read' : 'reads'}${at(places)}`,
        statements,
        verdict: 'untried',
        change: { locks: both.map(({ lock }) => lock) } satisfies Change,
      };
    });
}

function placesOf([read, write]: Pair, { steps }: RaceSteps): readonly [string, string] {
  const { first, check, second } = decidingLines(read, write, new Plumbing(steps), write.handler);
  return [check ?? (first || read.place), second || write.place];
}

function at(place: string): string {
  return place === '' ? '' : ` at ${place}`;
}
