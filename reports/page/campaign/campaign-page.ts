/**
 * All that the page of a campaign draws: plain data, made of a tally by `campaign-page-of.ts`. The page
 * itself decides nothing: what is counted, grouped, sorted or left out is decided when this is made. Times
 * are virtual microseconds unless they say "wall".
 */
import type { Measure } from '../../result/counts/measures.ts';
import type { CampaignTally, SlowSeed, Trouble } from '../../result/tally.ts';
import type { Verdict } from '../../result/verdict.ts';
import type { Html } from '../html/html.ts';

export interface CampaignPage {
  readonly about: Pick<CampaignTally, 'commit' | 'version' | 'node'> & { readonly hash: string };
  readonly verdict: CampaignVerdict;
  /** For each scenario that lacks notes: a text with lines of code. */
  readonly advice: readonly string[];
  readonly command: string;
  readonly counts: readonly CampaignCount[];
  /** Operations, and what the faults did. */
  readonly totals: readonly CampaignCount[];
  readonly troubles: readonly ShownTrouble[];
  readonly troublesLeft: number;
  /** Those of the layers. */
  readonly sections: readonly Html[];
  /** They say what was checked and with which faults, so the page leaves out its other tables. */
  readonly hasOwnTables: boolean;
  readonly matrix: CampaignMatrix;
  readonly checked: readonly CheckedTotal[];
  readonly violations: readonly ShownKind[];
  readonly undecided: readonly ShownKind[];
  readonly kindsLeft: number;
  readonly distributions: readonly Distribution[];
  readonly faults: readonly FaultTotal[];
  readonly goals: readonly GoalTotal[];
  readonly slowest: readonly SlowRun[];
}

export interface CampaignVerdict {
  /** `empty`: nothing was run at all. */
  readonly state: Verdict | 'empty';
  /** In a word or two: `Violated`. */
  readonly label: string;
  readonly sentence: string;
  readonly notes: readonly string[];
}

/** A count under the verdict: `12,000 runs, complete`. */
export interface CampaignCount {
  readonly value: string;
  readonly words: string;
  readonly tone: 'plain' | 'violation' | 'undecided';
}

/** A seed whose run could not be checked. */
export interface ShownTrouble extends Pick<Trouble, 'scenario' | 'seed' | 'message'> {
  /** `is not deterministic`, `could not be run`. */
  readonly what: string;
  readonly command: string;
}

export interface CheckedTotal {
  readonly property: string;
  readonly isChecked: boolean;
  readonly text: string;
}

/** The page of a run, relative to that of the campaign. */
export interface RunLink {
  readonly scenario: string;
  readonly seed: number;
  readonly href: string;
}

export interface CampaignMatrix {
  readonly families: readonly MatrixFamily[];
  readonly rows: readonly MatrixRow[];
  /** Violating runs by column, and over all. */
  readonly violating: readonly number[];
  readonly runs: number;
  readonly violatingRuns: number;
}

/** Properties that stand together. */
export interface MatrixFamily {
  readonly name: string;
  readonly columns: readonly MatrixColumn[];
}

/** A property; or several of one family, where there are too many properties. */
export interface MatrixColumn {
  readonly name: string;
  /** More than one where it is folded. */
  readonly properties: readonly string[];
  readonly violated: boolean;
}

export interface MatrixRow {
  readonly scenario: string;
  readonly link?: RunLink | undefined;
  /** By column, of all families. */
  readonly cells: readonly MatrixCell[];
  readonly runs: number;
  readonly violatingRuns: number;
}

/**
 * The result of a property in a scenario. `count`: violating runs, undecided searches, or runs in which it
 * was switched off.
 */
export interface MatrixCell {
  readonly state:
    | 'held'
    | 'violated'
    | 'undecided'
    | 'known'
    | 'switched-off'
    | 'unchecked'
    | 'not-run'
    | 'not-checked';
  readonly count: number;
  /** How much a property that passed has checked, if that is known. */
  readonly checked?: number | undefined;
  /** Only in a folded column, where `state` is the worst of its properties. */
  readonly folded?: FoldedCounts;
  readonly tip: string;
  /** Place in `violations` or `undecided` of the page; -1 where there is none. */
  readonly kind: number;
}

/** The properties of a folded column that one scenario has. */
export interface FoldedCounts {
  readonly all: number;
  /** Those with a verdict: passed, violated, or with known findings. */
  readonly checked: number;
  /** Those that had nothing to check. The rest was skipped, or is undecided. */
  readonly unchecked: number;
}

/**
 * Violations, or open searches, of one property and one shape: the sentence without its numbers. The one of
 * the lowest seed is reported.
 */
export interface ShownKind {
  readonly property: string;
  /** Tells kinds of one property and rule apart. */
  readonly subject?: string;
  readonly count: number;
  readonly scenarios: readonly { readonly scenario: string; readonly count: number }[];
  readonly scenario: string;
  readonly seed: number;
  readonly message: string;
  /** The message of a failed assertion, which heads it instead of the property. */
  readonly heading?: string;
  /** The condition that experiments have shown, in a sentence. */
  readonly condition?: string;
  readonly command: string;
  /** If the violation was shrunk: how much of the whole run is left, in a sentence. */
  readonly shrunk?: string;
  /** The page of the run, relative to this one; null where there is none. */
  readonly href: string | null;
}

export interface Distribution {
  readonly measure: Measure;
  readonly title: string;
  readonly count: number;
  /** The measured thing: `elections`. */
  readonly of: string;
  readonly sentence: string;
  readonly plot: DistributionPlot | null;
}

/** Bars of equal width on a log scale, and the figures. `x` runs from 0 to 1. */
export interface DistributionPlot {
  readonly bars: readonly { readonly fromUs: number; readonly toUs: number; readonly count: number }[];
  readonly highest: number;
  readonly ticks: readonly { readonly us: number; readonly x: number }[];
  readonly quantiles: readonly { readonly name: string; readonly us: number; readonly x: number }[];
  readonly maxUs: number;
  /** A length of time to compare with; null where there is none, or it lies far outside. */
  readonly bound: { readonly us: number; readonly name: string; readonly x: number } | null;
}

/**
 * How often a fault class fired, over all scenarios that enable it. `missed`: in one that ran enough seeds it
 * never did.
 */
export interface FaultTotal {
  readonly name: string;
  readonly fired: number;
  readonly missed: boolean;
  /** From 0 to 1, on a log scale. */
  readonly length: number;
}

/** How often something was reached. `missedIn`: scenarios that name it, ran enough seeds, and never did. */
export interface GoalTotal {
  readonly name: string;
  readonly sentence: string | null;
  readonly hits: number;
  readonly missedIn: readonly string[];
}

export interface SlowRun extends SlowSeed {
  readonly scenario: string;
}
