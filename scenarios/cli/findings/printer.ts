/** Prints a campaign for `run` and `report`: in a short form, or in the long one. */
import { findingsOf, newFindingsOf } from '../../../reports/result/findings.ts';
import {
  shownRun,
  type CampaignTally,
  type ScenarioTally,
  type ViolationKind,
} from '../../../reports/result/tally.ts';
import { verdictOf } from '../../../reports/result/verdict.ts';
import { formatProtocolEnd } from '../../../reports/terminal/protocol-end.ts';
import { formatFindingList, formatUnseen } from '../../../reports/terminal/short/finding-list.ts';
import { formatShortFailure } from '../../../reports/terminal/short/short-failure.ts';
import { formatShortEnd, formatUntried } from '../../../reports/terminal/short/short-summary.ts';
import { formatEnd, formatScenario, formatViolations } from '../../../reports/terminal/terminal.ts';
import { formatSearch, type Search } from '../../../reports/terminal/smaller-run.ts';
import { formatViolation } from '../../../reports/terminal/why.ts';
import { counted, duration } from '../../../reports/words/figures.ts';
import { isWhole, SHRUNK_NOTE } from '../../../reports/words/shrunk-words.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { SourceFiles } from '../../engine/sources/source-files.ts';
import type { Traits } from '../../../properties/data/traits.ts';
import { adviceOn, sections } from '../../../reports/layer.ts';

interface Asked {
  readonly verbose?: boolean | undefined;
  readonly debug: boolean;
  readonly 'until-covered'?: boolean | undefined;
}

export interface ShrinkBudget {
  /** For the search for smaller runs. */
  readonly cpuMs: number;
  /** For all work after a violation. */
  readonly totalCpuMs: number;
  /** Undefined: as many as the time allows. */
  readonly experiments: number | undefined;
}

/** @forTests */
export function formatShrinkBudget({ cpuMs, totalCpuMs, experiments }: ShrinkBudget): string {
  const shrinking = `Looking for the smallest failing run (up to ${duration(cpuMs * 1_000)} of CPU time`;
  if (experiments === 0) return `${shrinking}; --no-shrink skips this)`;
  const count = experiments === undefined ? '' : `${counted(experiments, 'experiment')} for each finding, `;
  const total = `up to ${duration(totalCpuMs * 1_000)} in all`;
  return `${shrinking}), then for its cause (${count}${total}; --no-shrink skips both)`;
}

interface Described {
  readonly name: string;
  readonly traits?: Traits | undefined;
  readonly folders?: readonly string[];
}

/**
 * Both short forms print a violation once, after shrinking. One lists the bugs and shows the worst, which
 * needs findings with ids. The other shows each broken rule.
 */
type Form = 'by-bug' | 'by-rule' | 'long';

function formOf({ verbose }: Asked, scenarios: readonly Described[]): Form {
  if (verbose === true) return 'long';
  if (scenarios.every(({ traits }) => traits?.hasFindingIds === true)) return 'by-bug';
  return scenarios.some(({ traits }) => traits?.isLarge) ? 'long' : 'by-rule';
}

export class Printer {
  readonly #form: Form;
  readonly outlet: Outlet;
  readonly #asked: Asked;
  readonly #scenarios: readonly Described[];
  /** Whether the long form is printed while the campaign runs. */
  readonly #isLive: boolean;
  #printedFirst: ViolationKind | undefined;

  /** @param mayPrintAtOnce false if only the end of the campaign tells whether a violation is known */
  constructor(outlet: Outlet, asked: Asked, scenarios: readonly Described[], mayPrintAtOnce = false) {
    this.#form = formOf(asked, scenarios);
    this.outlet = outlet;
    this.#asked = asked;
    this.#scenarios = scenarios;
    this.#isLive = mayPrintAtOnce && this.#form !== 'by-bug';
  }

  scenarioEnded(tally: ScenarioTally): void {
    if (this.#isLive) this.outlet.say(formatScenario(tally, this.outlet.style));
  }

  firstViolation(kind: ViolationKind): void {
    if (!this.#isLive || this.#form === 'by-rule') return;
    this.#printedFirst = kind;
    this.outlet.say([...formatViolation(kind.example, this.outlet.style), '']);
  }

  /** A line for each scenario. In the short form, the summary says all of a single one. */
  #scenarioLines({ scenarios }: CampaignTally): void {
    const lines = scenarios.map((tally) => formatScenario(tally, this.outlet.style));
    if (this.#form !== 'by-bug') this.outlet.say(lines.flat());
    else if (lines.length > 1) this.outlet.say([...lines.map(([head]) => head!), '']);
  }

  /** Prints the findings before they are shrunk. */
  found(campaign: CampaignTally): void {
    if (!this.#isLive) this.#scenarioLines(campaign);
    const { style } = this.outlet;
    this.outlet.say(sections.flatMap((section) => section.terminal?.(campaign.scenarios, style) ?? []));
    const all = findingsOf(campaign);
    const isAlone = all.length === 1 && all[0]!.status === 'new';
    const needsList =
      !isAlone &&
      all.some(({ status, scenario }) => status === 'known' || scenario.about.traits?.hasFindingIds === true);
    const list = needsList ? formatFindingList(campaign, style) : [];
    if (this.#form === 'by-bug') this.outlet.say(list);
    else if (this.#form === 'by-rule') this.outlet.say(['', ...list]);
    else this.outlet.say(['', ...list, ...formatViolations(campaign, style, this.#printedFirst)]);
  }

  shrinks(budget: ShrinkBudget): void {
    const line = formatShrinkBudget(budget);
    if (this.#form !== 'long' && this.outlet.live) this.outlet.redraw(line);
    else this.outlet.say(this.#form === 'by-rule' ? [line] : [line, '']);
  }

  shrunk(searches: ReadonlyMap<ViolationKind, Search>): void {
    if (this.#form === 'by-bug') return;
    for (const [kind, search] of searches) {
      // A violation that does not occur again is worth a sentence in the short form, too.
      if (this.#form === 'by-rule' && search.ended !== 'not-shown') continue;
      this.outlet.say([...formatSearch(kind, search, this.outlet.style), '']);
    }
  }

  /** @param results the paths from which `report` can read this campaign */
  end(campaign: CampaignTally, results: readonly string[]): void {
    const { style } = this.outlet;
    const { debug: traces, 'until-covered': listsUntried = false } = this.#asked;
    const unseen = formatUnseen(campaign, style);
    if (this.#form === 'by-rule' && verdictOf(campaign) === 'violated') {
      this.outlet.say([...unseen, ...formatProtocolEnd(campaign, style, traces, results)]);
      return;
    }
    // An interrupted campaign may have violations, too.
    if (this.#form === 'by-rule') this.outlet.say(formatViolations(campaign, style));
    this.outlet.say(
      this.#form === 'by-bug'
        ? [...this.#worst(campaign), ...unseen, ...formatShortEnd(campaign, style, { traces, listsUntried })]
        : [
            ...this.#advice(campaign),
            ...unseen,
            ...(listsUntried ? formatUntried(campaign) : []),
            ...formatEnd(campaign, style, traces),
          ],
    );
  }

  #worst(campaign: CampaignTally): readonly string[] {
    const [worst] = newFindingsOf(campaign);
    if (worst === undefined) return [];
    const { folders } = this.#scenarios.find(({ name }) => name === worst.scenario.about.name)!;
    const run = shownRun(worst.kind);
    const failure = formatShortFailure(run, new SourceFiles(folders), this.outlet.style);
    // The lines that were printed before shrinking quote the original run.
    const note = run.shrunkFrom === undefined || isWhole(run.shrunkFrom) ? [] : [SHRUNK_NOTE];
    return [...note, ...failure, '', ...this.#advice(campaign)];
  }

  /** That on the worst finding, if there is anything to say. */
  #advice(campaign: CampaignTally): readonly string[] {
    const [worst] = newFindingsOf(campaign);
    const advice = worst === undefined ? [] : adviceOn(worst.finding, 1, this.outlet.style);
    if (advice.length === 0) return [];
    const heading = this.#form === 'by-bug' ? [] : ['Finding 1:'];
    return [...heading, ...advice, ''];
  }
}
