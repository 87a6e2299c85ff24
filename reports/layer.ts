/**
 * What a lower layer adds to the reports: the details of its findings, its counters and its sections. The
 * reports call what is registered here. This half of a layer's contract
 * needs no simulator, so `stormglass report` can print any result without loading its scenario.
 */
import type { ZodRawShape } from 'zod';
import type { Detail, Finding } from '../properties/finding.ts';
import type { Naming } from './migrations/fingerprints.ts';
import type { Html } from './page/html/html.ts';
import type { CodeExcerpt, RunPage } from './page/run-page.ts';
import type { Counters, Counts } from './result/counts/counters.ts';
import type { Identity, Limit, ScenarioAbout, ScenarioTally } from './result/tally.ts';
import type { Style } from './words/style.ts';
import { addWords } from './words/observation-words.ts';

export interface ReportLayer {
  readonly details?: readonly DetailKind[];
  /** In the order of their lines in a summary. */
  readonly counters?: readonly Counter[];
  readonly sections?: readonly Section[];
  /** Puts its own kinds of observation into words, as the rest of a sentence that begins with the host. */
  readonly observations?: Parameters<typeof addWords>[0];
}

/** One kind of `Violation.detail`. */
export interface DetailKind<D extends Detail = Detail> {
  readonly kind: D['kind'];
  /** Its fields. A result stores them beside those of the finding, so no two kinds have the same. */
  readonly keys: readonly string[];
  /** Checks those of the stored fields that the manual shows. */
  readonly schema?: ZodRawShape;
  treatment?(detail: D, finding: Finding): Treatment;
  /** Recognises the bug in other seeds. Default: by its lines of code. */
  names?(detail: D, finding: Finding, naming: Naming): Pick<Identity, 'fingerprints' | 'matches'>;
  /** The fingerprints that earlier releases gave it. */
  earlierNames?(detail: D, finding: Finding, naming: Naming): readonly string[];
  /** What follows its report in a terminal. @param number of the finding in the list */
  advice?(detail: D, number: number, style: Style): readonly string[];
  /** Further fields of its entry in the `findings` of a result. */
  listed?(detail: D): object;
  /** Takes the place of the `details` on its page, if it has `wholeDetails`. */
  html?(detail: D, cause: string, code: readonly CodeExcerpt[]): Html;
}

/** The ways in which a finding is treated unlike others. */
export interface Treatment {
  /** A short report shows its `details`, and may be this long. */
  readonly room?: Room | undefined;
  /** The message without an opening that all findings of the property share, for lists. */
  readonly shortMessage?: string | undefined;
  /** The long form of its `details`. It lists the calls that led to its line, so a report adds no stack. */
  readonly wholeDetails?: readonly string[] | undefined;
  /** A further line of code, inside the function that `place` calls. */
  readonly innerPlace?: string | undefined;
  /** The table or the group of keys. One line of code that writes two tables gets two findings. */
  readonly data?: string | undefined;
  /** Something has not reached these hosts by the end of the run, so its timeline follows them there. */
  readonly pending?: { readonly hosts: readonly number[]; readonly fromUs?: number | undefined };
  /** Only its timeline tells it from other findings. */
  readonly needsTimeline?: boolean;
  /** Its run has only what it needs, so it is not shrunk. */
  readonly isSmallest?: boolean;
  /** Its row in a table of results. The finding stands for all violations of that row with its cause. */
  readonly row?: string;
  /** Set if its scenario excuses it. */
  readonly limit?: Limit;
  /** What it may hide once it is accepted, and what to do, as the rest of a sentence. */
  readonly hides?: string | undefined;
}

/** The most lines and steps of a short report. */
export interface Room {
  readonly lines: number;
  readonly messageLines: number;
  readonly steps: number;
  readonly stepLines: number;
}

/**
 * A label of at most 11 characters, and a text of any length. A warning that introduces a list also has a
 * text for summaries that leave the list out.
 */
export type SummaryLine = readonly [label: string, text: string, withoutList?: string];

/** One section of the counters, with its sum and its words. A section without this is only added up. */
export interface Counter {
  readonly section: string;
  /** @param most how many examples it may show of each thing */
  lines?(counts: Counts, tally: ScenarioTally, most: number): readonly SummaryLine[];
  /** A short summary begins with its lines. Of other counters, it shows only the warnings. */
  readonly leadsSummary?: boolean;
  /** Changes the counters of one run before they are added. */
  ofSeed?(counters: Counters, seed: number): Counters;
  /** Keeps a sum from growing with its seeds. Their order must not show in the result. */
  trim?(sum: Counters): Counters;
  /** The runs that did none of their scenario's work, and why. */
  idleRuns?(counters: Counters): { readonly why: string; readonly runs: number };
}

export interface Caveat {
  /** What was not shown, as the name of a skipped test. */
  readonly check: string;
  readonly sentence: string;
}

type Tallies = readonly ScenarioTally[];

/** A part of the reports, such as a report card. Each method returns nothing for the runs of others. */
export interface Section {
  /** Its keys in each scenario of a result. */
  readonly stored?: {
    readonly schema: ZodRawShape;
    write(tally: ScenarioTally): object;
    read(document: never): Pick<ScenarioAbout, 'traits' | 'layout'> & Pick<ScenarioTally, 'limits'>;
  };
  /** Joins the findings that have one cause. It is called again when shards were added up. */
  joinFindings?(tally: ScenarioTally): void;

  /** Whether runs without a failure have left something unchecked that their scenario asks for. */
  isPartlyChecked?(tally: ScenarioTally): boolean;
  /** Whether further seeds have something to try that these have not. */
  lacksSeeds?(tally: ScenarioTally): boolean;
  /** The first words of a verdict without a failure. @param usual those that it would have otherwise */
  title?(scenarios: Tallies, usual: string): string;
  /** What such a verdict must admit. */
  caveat?(scenarios: Tallies, title: string): Caveat | null;
  /** Why seeds have left out properties, if not for their assumptions. */
  whySkipped?(scenarios: Tallies): string | null;

  /** It comes before the findings. */
  terminal?(scenarios: Tallies, style: Style): readonly string[];
  /** Lines of the short summary. */
  summary?(scenarios: Tallies, isViolated: boolean): readonly SummaryLine[];
  /** Sentences for a replay that passes. */
  replay?(counters: Counters | undefined): readonly string[];
  markdown?(scenarios: Tallies): readonly string[];
  campaignPage?(scenarios: Tallies): readonly Html[];
  runPage?(page: RunPage): Html | null;
}

export const detailKinds = new Map<string, DetailKind>();
export const counterKinds: Counter[] = [];
export const sections: Section[] = [];

export function registerReports(layer: ReportLayer): void {
  for (const one of layer.details ?? []) detailKinds.set(one.kind, one);
  // The lines of a later layer say more about the user's own system, so they come first.
  counterKinds.unshift(...(layer.counters ?? []));
  sections.push(...(layer.sections ?? []));
  addWords(layer.observations ?? {});
}

/** Types the methods of a kind by its name. */
export function detailKind<K extends Detail['kind']>(
  kind: K,
  rest: Omit<DetailKind<Extract<Detail, { kind: K }>>, 'kind'>,
): DetailKind {
  return { kind, ...rest } as DetailKind;
}

export function kindOfDetail({ detail }: Pick<Finding, 'detail'>): DetailKind | undefined {
  return detail && detailKinds.get(detail.kind);
}

export function treatmentOf(finding: Finding): Treatment {
  return (finding.detail && kindOfDetail(finding)?.treatment?.(finding.detail, finding)) ?? {};
}

export function adviceOn(finding: Finding, number: number, style: Style): readonly string[] {
  return (finding.detail && kindOfDetail(finding)?.advice?.(finding.detail, number, style)) ?? [];
}
