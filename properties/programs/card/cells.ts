/**
 * Turns the verdicts of one run into findings, and into the counts from which a report card is drawn. A
 * *cell* of the card is one row (a kind of fault) and one column (a promise of the lock, with a property of
 * its own). A run counts at most once for each outcome of a cell: checked, mistake or limit.
 */
import {
  CARD_SECTION,
  cardProperties,
  cellKey,
  limitWords,
  rowKey,
  ruleKey,
  safetyColumns,
  scriptKey,
  SCRIPTS_SECTION,
  type CardColumn,
  type LimitCause,
} from '../data/card.ts';
import type { Violation } from '../../finding.ts';
import type { WatchContext } from '../../property.ts';
import type { Blocker } from './blockers.ts';
import type { Hold } from './calls.ts';
import type { CardRow, CardRun } from './run-facts.ts';

/**
 * A broken promise. It is a *mistake* of the library, unless `excuse` names a reason why a correct lock could
 * have broken it, too. Then it is a *limit*.
 */
export interface Verdict extends Violation {
  readonly column: CardColumn;
  readonly excuse: LimitCause | null;
  readonly traces?: Traces;
}

/** What a run shows of the cause of a mistake. */
export interface Traces {
  /** The holders that overlap. */
  readonly holds?: readonly Hold[];
  /** For callers that wait while nobody works: the key or the transaction that keeps them out. */
  readonly blocker?: Blocker | undefined;
  /** Whether those callers were only asleep: one woke up by itself, and got the lock at once. */
  readonly haveOverslept?: boolean;
}

/** Adds the cause to a mistake. */
type Explain = (violation: Violation, traces: Traces) => Violation;

/**
 * Whether this limit belongs to the row "long work", and not to the run's own row. Random runs with faults
 * also have work that outlasts the lease, so that faults can hit renewals. If the resulting overlaps counted
 * there, every row would show that limit, whatever its fault does.
 */
export function isOfOtherRow(cause: LimitCause | null, { needs }: CardRow): boolean {
  return (cause === 'long-work' || cause === 'late-start') && needs === 'fault';
}

export class Cells {
  /** The contexts of the card's properties. */
  readonly reporters = new Map<CardColumn | 'limits', WatchContext>();
  readonly #run: CardRun;
  readonly #context: WatchContext;
  readonly #explain: Explain;
  readonly #counted = new Set<string>();
  /** The rules that the run has broken. Only the first breach of each is reported. */
  readonly #broken = new Set<string>();
  /**
   * Set after a mistake such as two holders. The library's stored state is wrong from then on, so later
   * failures may be mere consequences, and are not reported.
   */
  #isUnsafe = false;
  /** The columns in which something went wrong that this run does not report. It has not passed them. */
  readonly #inDoubt = new Set<CardColumn>();

  constructor(run: CardRun, context: WatchContext, explain: Explain) {
    this.#run = run;
    this.#context = context;
    this.#explain = explain;
    this.#countOnce(CARD_SECTION, rowKey(run.row.id));
    if (run.aim !== undefined) this.#countOnce(SCRIPTS_SECTION, scriptKey(run.row.id, run.aim.name, 'runs'));
  }

  mistake({ column, excuse: _, traces = {}, ...violation }: Verdict): void {
    const rule = `${column} ${violation.rule}`;
    if (this.#broken.has(rule)) return;
    if (this.#isUnsafe && this.#run.sought !== cardProperties[column]) {
      this.#inDoubt.add(column);
      return;
    }
    this.#broken.add(rule);
    // An abort signal that fails to fire corrupts no stored state, so later failures are still reported.
    this.#isUnsafe ||= safetyColumns.includes(column) && violation.rule !== 'silent-signal';
    this.#count(column, 'mistake');
    this.#countOnce(CARD_SECTION, ruleKey(this.#run.row.id, column, violation.rule ?? ''));
    this.reporters.get(column)?.fail(this.#explain(violation, traces));
  }

  limit({ column, excuse: _, traces: __, ...violation }: Verdict, cause: LimitCause): void {
    const { id: row } = this.#run.row;
    if (isOfOtherRow(cause, this.#run.row)) {
      if (this.#run.aim !== undefined) this.#inDoubt.add(column);
      return;
    }
    if (!this.#countOnce(CARD_SECTION, cellKey(row, column, cause))) return;
    this.#count(column, 'limit');
    const place = this.#context.programs?.services.at(-1)?.entry;
    this.reporters.get('limits')?.fail({
      ...(place !== undefined && { place }),
      ...violation,
      rule: cause,
      topic: column,
      message: `${violation.message} This is a limit of this kind of lock, not a mistake. ${limitWords[cause]}`,
      detail: { kind: 'limit', limit: { row, column, cause } },
    });
  }

  /** The run has tried this column with the fault of its row. */
  checked(column: CardColumn): void {
    if (!this.#inDoubt.has(column)) this.#count(column, 'checked');
  }

  #count(column: CardColumn, outcome: 'checked' | 'mistake' | 'limit'): void {
    const { row, aim } = this.#run;
    this.#countOnce(CARD_SECTION, cellKey(row.id, column, outcome));
    if (aim !== undefined)
      this.#countOnce(SCRIPTS_SECTION, scriptKey(row.id, aim.name, `${column} ${outcome}`));
  }

  /** @returns whether this was the first time in the run */
  #countOnce(section: string, key: string): boolean {
    if (this.#counted.has(key)) return false;
    this.#counted.add(key);
    this.#context.count(section, key);
    return true;
  }
}
